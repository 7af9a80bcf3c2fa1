// Each request that only jobs make meets each fault of the matrix. Nothing is lost or done twice.
import { expect, it } from "vitest";
import { checking, checksAll, push } from "../../../flows/checking.ts";
import { faults, injector } from "../../../flows/matrix/faults.ts";
import { ofPushes, operationIn, operationsInSource } from "../../../flows/matrix/operations.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { jobStage, quickStage, schedule } from "./stage.ts";

const ofStatuses = "action/commit-statuses.ts";
const ofReactions = "GET /repos/{owner}/{repo}/issues/comments/{comment_id}/reactions";
const operations = operationsInSource(
  (file) => (file.startsWith("action/") && file !== ofStatuses) || file === ofPushes,
).filter((one) => one !== ofReactions);

/** Only the wanted operations meet the fault. */
const meeting =
  (faulty: ReturnType<typeof injector>, wanted: readonly string[]) =>
  (send: typeof fetch): typeof fetch => {
    const failing = faulty.wrap(send);
    return (url, init) => {
      const { pathname } = new URL(url instanceof Request ? url.url : url);
      const body = typeof init?.body === "string" ? init.body : "";
      const isWanted = wanted.includes(operationIn(init?.method ?? "GET", pathname, body));
      return (isWanted ? failing : send)(url, init);
    };
  };

// A final refusal ends a job, which says so; the next test has that.
const passing = Object.entries(faults).filter(([, fault]) => !fault.named);

it.each(passing)("a job's requests meet %s", async (_, fault) => {
  const s = await jobStage({ readLagMs: fault.readLagMs ?? 0 });
  const faulty = injector(fault);
  const wrap = meeting(faulty, operations);
  await s.pass(minute);
  const issue = await s.labelled();
  await s.pass(5000);
  await s.admin.comment(name, "ann", issue, "/quorum help");
  await s.pass(minute);
  const first = s.start(schedule, { wrap, callMs: 30 * minute });
  await s.within(
    13 * minute,
    async () => s.calls.length > 0 && (await s.comments(issue)).length > 2,
  );
  first.expire();
  expect(await first.ended(20 * minute)).toBe("continued");
  expect(await s.job(schedule, { wrap })).toBe("idle");
  // The test's own reads lag too.
  await s.pass(minute);

  expect([...new Set(faulty.fired)].toSorted()).toEqual(operations);
  expect([...faulty.unlimited]).toEqual([]);
  expect(s.events.filter(({ kind }) => kind === "started")).toHaveLength(1);
  expect(await s.comments(issue)).toHaveLength(4);
  expect((await s.status(issue))?.body).toContain("/quorum approve");
});

it.each(passing)("a command with a person's thumb is answered after %s", async (_, fault) => {
  const s = await quickStage({ readLagMs: fault.readLagMs ?? 0 });
  const faulty = injector(fault);
  await s.pass(minute);
  const issue = await s.labelled();
  await s.pass(5000);
  await s.admin.react(name, "ann", await s.admin.comment(name, "ann", issue, "/quorum help"), "+1");
  await s.pass(minute);
  expect(await s.job(schedule, { wrap: meeting(faulty, [ofReactions]) })).toBe("idle");
  await s.pass(minute);
  expect([...new Set(faulty.fired)]).toEqual([ofReactions]);
  expect([...faulty.unlimited]).toEqual([]);
  expect(await s.comments(issue)).toHaveLength(4);
});

it.each(passing)("a check's commit status meets %s", async (_, fault) => {
  const s = await quickStage({ ...checking(checksAll).scene, readLagMs: fault.readLagMs ?? 0 });
  const [faulty, wanted] = [injector(fault), operationsInSource((file) => file === ofStatuses)];
  const head = await push(s.admin, "passed");
  await s.pass(minute);
  await s.admin.openPull(name, "ann", { title: "Tidy", body: "", head: "feature", base: "main" });
  await s.pass(minute);
  expect(await s.job(schedule, { wrap: meeting(faulty, wanted) })).toBe("idle");
  await s.pass(minute);
  expect([...new Set(faulty.fired)]).toEqual(wanted);
  expect((await s.commitStatus(head, "quorum/check"))?.state).toBe("success");
  expect((await s.check(head, "quorum/check"))?.conclusion).toBe("success");
});

it.each(["git-receive-pack", "/issues/comments?", "/issues/events?"])(
  "a job that is refused %s names the cause, and the next one does its work",
  async (path) => {
    const s = await jobStage();
    const issue = await s.labelled();
    const message = "Resource not accessible by integration";
    const ending = await s.job(s.last(), {
      wrap: (send) => async (url, init) =>
        typeof url === "string" && url.includes(path)
          ? Response.json({ message }, { status: 403 })
          : await send(url, init),
    });
    expect(String(ending)).toContain(message);
    expect(s.calls).toEqual([]);
    expect(await s.job(schedule)).toBe("idle");
    expect((await s.status(issue))?.body).toContain("/quorum approve");
  },
);
