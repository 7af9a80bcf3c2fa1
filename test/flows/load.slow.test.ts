// The requests of an hour with 30 open units and 1,000 events, under a virtual clock.
import { afterEach, expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { planOf } from "../core/run/facts.ts";
import { otherCi } from "./other-ci.ts";
import { name, settings, tearDown } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const hour = 60 * minute;

/** 10 runs of 3 units. In each, two have passed CI and wait for a review, and one waits for CI. */
async function busyRepository() {
  const s = await virtualStage({
    plan: planOf(unit("u1"), unit("u2"), unit("u3")),
    trustsForge: true,
    files: {
      // Without jobs, so that the test decides when checks start and end.
      ".github/workflows/ci.yml": "on: pull_request\njobs: {}\n",
      ".github/quorum.yml": `${settings}limits: {ciMinutes: 1440}\n`,
    },
  });
  const ci = await otherCi(s);
  const { admin } = s.forge;
  await admin.setPolicy(name, { rulesets: [{ branches: ["main"], checks: ["quorum/gate"] }] });
  for (let n = 0; n < 10; n += 1) await s.labelled();
  const units: { pull: number; sha: string }[] = [];
  const inRun = new Map<string, number>();
  await s.within(hour, async () => {
    for (const { number: pull, head, base } of (await s.pulls()).slice(units.length)) {
      units.push({ pull, sha: head.sha });
      inRun.set(base.ref, (inRun.get(base.ref) ?? 0) + 1);
      if (inRun.get(base.ref) === 3) await ci.check(head.sha, "slow");
      else {
        await admin.review(name, "ann", pull, "REQUEST_CHANGES", "Not yet.");
        await ci.check(head.sha, "test", "success");
      }
    }
    return units.length === 30;
  });
  await s.pass(minute);

  /** Causes 1,000 events, evenly spread over an hour. @returns the number of requests. */
  async function hourOf(what: string, cause: (n: number) => Promise<unknown>): Promise<number> {
    const [events, requests] = [admin.deliveries().length, s.sent().length];
    const heard = (): number => admin.deliveries().length - events;
    const start = Date.now();
    for (let n = 0; heard() < 1000 && s.sent().length - requests < 5000; n += 1) {
      await cause(n);
      await s.pass(Math.max(0, start + (hour * heard()) / 1000 - Date.now()));
    }
    const sent = s.sent().length - requests;
    const minutes = Math.round((Date.now() - start) / minute);
    console.log(`${what}: ${heard()} events and ${sent} requests in ${minutes} minutes`);
    return sent;
  }
  /** The units in turn, and how often each was taken before. */
  const nth = (n: number) => ({ pull: 0, sha: "", ...units[n % 30], round: Math.floor(n / 30) });
  return { s, ci, admin, hourOf, nth };
}

it("30 open units and 1,000 events cost fewer than 1,500 requests an hour", async () => {
  const { s, ci, admin, hourOf, nth } = await busyRepository();

  // Only a read shows that these reviews do not count, so each of them asks for a poll.
  const worst = await hourOf("every event asks for a poll", (n) =>
    admin.review(name, "eve", nth(n).pull, "APPROVE"),
  );
  expect(worst).toBeLessThan(1500);

  const onUnit = (n: number): Promise<unknown> => {
    const { pull, sha, round } = nth(n);
    const job = `job ${Math.floor(round / 5)}`;
    const steps = [
      () => ci.check(sha, job),
      () => ci.status(sha, job, "pending"),
      () => ci.check(sha, job, "success"),
      () => ci.status(sha, job, "success"),
      () => admin.review(name, "ann", pull, "COMMENT", "Hm."),
    ];
    return steps[round % 5]?.() ?? Promise.resolve();
  };
  expect(await hourOf("every event concerns a unit", onUnit)).toBeLessThan(1500);

  const talk = await admin.createIssue(name, "eve", { title: "Talk" });
  let head = "";
  const mixed = await hourOf("a mix with other people's work", async (n) => {
    const [step, push] = [n % 20, Math.floor(n / 20)];
    if (step === 0) {
      const branch = `feature-${Math.floor(push / 4)}`;
      head = await admin.pushCommit(name, "ann", { branch, message: "Work" }, { a: `${n}` });
      if (push % 4 > 0) return;
      await admin.openPull(name, "ann", { title: "Work", head: branch, base: "main" });
    } else if (step <= 6) await ci.check(head, `job ${step}`);
    else if (step <= 12) await ci.check(head, `job ${step - 6}`, "success");
    else if (step <= 15) await admin.comment(name, "eve", talk, "Any news?");
    else await onUnit(push * 4 + step - 16);
  });
  expect(mixed).toBeLessThan(1500);

  expect((await s.pulls()).filter((one) => one.user.login !== "ann")).toMatchObject(
    Array.from({ length: 30 }, () => ({ state: "open" })),
  );
  expect(s.engine.live().map((run) => run.phase.kind)).toEqual(Array(10).fill("units"));
  expect(s.logged).toEqual([]);
  // However often CI ran again, people were asked once for each unit that waits for them.
  const asked = (await admin.comments(name, 1)).filter((text) => text.includes("quorum:ask"));
  expect(asked).toHaveLength(2);

  // The fast path still works.
  await admin.closePull(name, "ann", nth(0).pull);
  await s.within(10_000, () => s.events.some((event) => event.kind === "displaced"));
});
