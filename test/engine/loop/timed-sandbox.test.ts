// A run records where its time goes, and says what is running, in virtual time.
import { describe, expect, it } from "vitest";
import { statusReply } from "../../../src/core/report/status-comment.ts";
import { explainRun } from "../../../src/core/report/why.ts";
import { planOf, unit } from "../../core/run/facts.ts";
import { backlogStage } from "../../features/backlog/backlog.ts";
import { reportingMs } from "../reporting-ms.ts";
import { minute, stage, type Play, type Stage } from "../stage.ts";

const plan = planOf(unit("u1"));
const never = new Promise<never>(() => {});
const eventsOf = (one: Stage) => [...one.journal.read(one.started.run)].flat();

/** The answers to `/quorum status` and `/quorum why`, and the terminal's lines. */
function repliesOf(one: Stage): readonly string[] {
  const { run, wait } = one.engine().status(one.started.run) ?? { run: one.run(), wait: null };
  const lines = one
    .engine()
    .working()
    .flatMap(({ activities }) => activities);
  return [statusReply(run, wait), explainRun(run, one.time.now(), wait), lines.join("\n")];
}

const commentOf = (one: Stage): string => one.github.comments[0]?.body ?? "";

describe("the journal", () => {
  it("has the start and the end of every call and job, and who asked for it", async () => {
    const seen: { call: number[][]; job: number[][] } = { call: [], job: [] };
    async function watch<T>(spans: number[][], work: () => Promise<T>): Promise<T> {
      const from = one.time.now();
      return await work().finally(() => spans.push([from, one.time.now()]));
    }
    const one: Stage = stage({
      plan,
      model: (usual) => ({
        ...usual,
        sample: (...all) => watch(seen.call, () => usual.sample(...all)),
      }),
      sandbox: (usual) => ({ run: (job) => watch(seen.job, () => usual.run(job)) }),
    });
    await one.play();
    const calls = eventsOf(one).filter((event) => event.kind === "called");
    const jobs = eventsOf(one).filter((event) => event.kind === "jobEnded");
    expect(calls.map(({ startedAt, at }) => [startedAt, at])).toEqual(seen.call);
    expect(jobs.map(({ startedAt, at }) => [startedAt, at])).toEqual(seen.job);
    expect(calls.map(({ action }) => action)).toContain("sample/0/1/examine.0/0");
    expect(jobs[0]).toMatchObject({ job: "baseTests", action: "testBase", code: 0, ranMs: 1 });
    expect(jobs.map(({ job }) => job)).toContain("suite");
  });

  it("is never appended to for a job alone", async () => {
    const one = stage({ plan });
    await one.play();
    const appends = one.calls.filter((call) => call.includes("jobEnded"));
    expect(appends).not.toEqual([]);
    expect(appends.filter((call) => call.endsWith("jobEnded"))).toEqual([]);
  });
});

it("names no short job in the status comment", async () => {
  const one = stage({ plan, sandbox: () => ({ run: () => never }) });
  await one.play(minute / 2);
  expect(commentOf(one)).toContain("Running the tests on the base branch.");
  expect(commentOf(one)).not.toContain("In the sandbox");
  await one.play(3 * minute);
  expect(commentOf(one)).toContain("In the sandbox: the tests on the base branch");
});

/** Every examiner answers at once, and the check of its answer runs a suite that never ends. */
function checkingForEver(ms = 90_000, open = (play: Play): Stage => stage({ ...play, plan })) {
  const examiners = { haveAnswered: true, areInCheck: false };
  const one = open({
    sandbox: (usual) => ({
      run: (job) => (examiners.areInCheck ? never : reportingMs(ms)(usual).run(job)),
    }),
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        if (action.task.role !== "examine") return await usual.sample(action, place, call);
        if (!examiners.haveAnswered) return await never;
        place.onStep?.("has its answer tested", true);
        examiners.areInCheck = true;
        await place.sandbox?.tests(place.tree, 9, "change");
        return await never;
      },
    }),
  });
  return { one, examiners };
}

describe("while an answer is checked", () => {
  it("all texts name the suite and its time on the base, and no agent at work", async () => {
    const { one } = checkingForEver();
    await one.play(10 * minute);
    const [status, why, terminal] = repliesOf(one);
    for (const text of [commentOf(one), status, why, terminal])
      expect(text).toMatch(/the whole test suite \([^)]+ so far, usually 1 min 30 s\)/u);
    for (const text of [commentOf(one), status, why]) {
      expect(text).toContain("Quorum is checking the examiner's answer.");
      expect(text).not.toContain("is examining");
    }
  });

  it("no time is called usual that was not measured", async () => {
    const { one } = checkingForEver(1);
    await one.play(10 * minute);
    for (const text of repliesOf(one)) expect(text).toMatch(/test suite \([^,)]+ so far\)/u);
  });

  it("a reply names even a job that has just begun", async () => {
    const { one, examiners } = checkingForEver(1);
    while (!examiners.areInCheck) await one.play(1000);
    await one.play(1000);
    expect(repliesOf(one)[1]).toContain("the whole test suite");
  });

  it("a backlog says so of its issue", async () => {
    const { one } = checkingForEver(90_000, backlogStage);
    await one.play(20 * minute);
    expect(commentOf(one)).toContain("is in progress: Quorum is checking the examiner's answer");
    expect(commentOf(one)).toContain("In the sandbox: the whole test suite");
  });

  it("a crash leaves nothing shown as running", async () => {
    const { one, examiners } = checkingForEver();
    await one.play(10 * minute);
    examiners.haveAnswered = false;
    one.die();
    await one.play(5000);
    for (const text of repliesOf(one)) expect(text).not.toMatch(/sandbox:|is checking/u);
    await one.play(3 * minute);
    expect(commentOf(one)).toContain("is examining");
    expect(commentOf(one)).not.toContain("sandbox:");
  });
});
