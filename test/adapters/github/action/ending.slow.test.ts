// When a job ends: not while no event would start the next one, and not never.
import { expect, it } from "vitest";
import { unit } from "../../../../lab/simulate/plans.ts";
import { planOf } from "../../../core/run/facts.ts";
import { childPart } from "../../../features/child-runs/parted.ts";
import { name, settings } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage, schedule, type JobStage } from "./stage.ts";

const refusing =
  (isHit: (url: string, method?: string) => boolean, status: number, message: string) =>
  (send: typeof fetch): typeof fetch =>
  async (url, init) =>
    typeof url === "string" && isHit(url, init?.method)
      ? Response.json({ message }, { status })
      : await send(url, init);

it("ends, and starts no successor, when a run has given up on a request", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  const wrap = refusing((url) => url.includes(`/issues/${issue}/comments`), 502, "Bad gateway");
  const first = s.start(s.last(), { callMs: 5000 });
  await s.within(minute, () => s.calls.length > 0);
  first.cancel();
  await first.ended();
  expect(await s.start(schedule, { wrap, minutes: 15 }).ended(16 * minute)).toBe("idle");
  await s.pass(5 * minute);
  expect(await s.job(schedule)).toBe("idle");
  expect((await s.status(issue))?.body).toContain("gave up after");
});

it("fails, with the cause, when it could not handle a label", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  const message = "Resource not accessible by integration";
  const wrap = refusing((url) => url.includes("/collaborators/"), 403, message);
  const ending = String(await s.job(s.last(), { wrap }));
  expect(ending).toContain(`#${issue}`);
  expect(ending).toContain(message);
  expect(await s.job(schedule)).toBe("idle");
});

/** A run whose only unit has passed CI, and that the next job merges into main. */
async function passed(mergeQueue: boolean): Promise<{ s: JobStage; issue: number }> {
  const s = await quickStage({
    plan: planOf(unit("u1")),
    policy: { rulesets: mergeQueue ? [{ branches: ["main"], mergeQueue }] : [] },
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\nlimits: {ciMinutes: 5}\n` },
  });
  const issue = await s.labelled();
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.job();
  await s.approveCi();
  return { s, issue };
}

it("merges a unit whose mergeability GitHub was still working out", async () => {
  const { s, issue } = await passed(false);
  const unknown = { closed: false, isInMergeQueue: false, mergeStateStatus: "UNKNOWN" };
  let knownAt: number | undefined;
  const ending = await s.job(s.last(), {
    wrap: (send) => async (url, init) => {
      const isMerge = init?.method === "PUT";
      if (isMerge) knownAt ??= s.clock.now() + 20_000;
      if (s.clock.now() >= (knownAt ?? 0)) return await send(url, init);
      if (isMerge) return Response.json({ message: "Not mergeable" }, { status: 405 });
      return typeof init?.body === "string" && init.body.includes("mergeStateStatus")
        ? Response.json({ data: { repository: { pullRequest: unknown } } })
        : await send(url, init);
    },
  });
  expect(ending).toBe("idle");
  expect(s.events.map(({ kind }) => kind)).toContain("mergeDeferred");
  expect((await s.status(issue))?.body).toContain("done ·");
});

it("stays for the merge queue, whose merge starts no job", async () => {
  const { s, issue } = await passed(true);
  const job = s.start(s.last());
  await s.within(minute, () => s.events.some(({ kind }) => kind === "mergeDeferred"));
  await s.pass(minute);
  expect(await s.admin.advanceQueue(name, 2)).toBe("merged");
  expect(await job.ended()).toBe("idle");
  expect((await s.status(issue))?.body).toContain("done ·");
});

it("leaves a merge queue that takes longer than `limits.ciMinutes` to a later job", async () => {
  const { s } = await passed(true);
  expect(await s.start(s.last()).ended(6 * minute)).toBe("idle");
  expect(await s.admin.mergeGroup(name, 2)).not.toBeNull();
});

it("shows a parent at once what a command between two jobs did to its child run", async () => {
  const plan = planOf(childPart("u1"), unit("u2", ["u1"]));
  const s = await quickStage({ plan, inner: planOf(unit("u1"), unit("u2", ["u1"])) });
  await s.labelled("quorum:auto");
  expect(await s.job()).toBe("idle");
  const child = s.events.find((event) => event.kind === "childNamed")?.issue ?? 0;
  // The parent has just polled its child.
  await s.pass(3 * minute);
  await s.job(schedule);
  await s.admin.comment(name, "ann", child, "/quorum stop");
  expect(await s.job()).toBe("idle");
  const seen = s.events.findLast((event) => event.kind === "childSeen");
  expect(seen?.view.because).toContain("stopped");
});
