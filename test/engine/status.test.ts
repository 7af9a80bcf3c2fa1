// The status comment follows a long election, in virtual time.
import { expect, it } from "vitest";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { statusReply } from "../../src/core/report/status-comment.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { readerTaskFor } from "../../src/engine/requests/message-reader.ts";
import { maintainer, planOf, unit } from "../core/run/facts.ts";
import { minute, stage, type Stage } from "./stage.ts";

/** Each agent of the unit works ten times as long as usual, with a call a minute. */
function slowRun(isShortOfWrites = () => false) {
  const written: string[] = [];
  const one: Stage = stage({
    plan: planOf(unit("u1")),
    agents: (usual) => ({
      ...usual,
      async sample(action, ...rest) {
        for (let turn = 0; action.unit !== null && turn < 9; turn += 1) {
          await usual.sample(action, ...rest);
          await new Promise<void>((resolve) => one.time.at(one.time.now() + minute, resolve));
        }
        return await usual.sample(action, ...rest);
      },
    }),
    repository: (usual) => ({
      ...usual,
      isShortOfWrites,
      comment(issue, marker, body) {
        written.push(body);
        return usual.comment(issue, marker, body);
      },
    }),
  });
  const shownCalls = () => Number(/(\d+) model call/u.exec(written.at(-1) ?? "")?.[1]);
  return { one, written, shownCalls };
}

it("shows each step, and the calls of unfinished samples, within three minutes", async () => {
  const { one, written, shownCalls } = slowRun();
  await one.play(minute);
  for (let step = 0; step < 12; step += 1) {
    const { calls } = one.run().spend;
    await one.play(3 * minute);
    expect(shownCalls()).toBeGreaterThanOrEqual(calls);
  }
  expect(written.length).toBeLessThan(21);
  expect([...new Set(written.map((body) => body.split("\n\n")[2]))]).toMatchInlineSnapshot(`
    [
      "Running the tests on the base branch.",
      "2 agents are writing independent solutions.",
      "An agent is examining 1 solution.",
      "An agent is trying the change, in vote 1.",
      "An agent is trying the change, in vote 2.",
      "The change is being tested.",
      "Pull request #&#8203;100 passed the gate and is ready to merge.",
    ]
  `);
});

it("leaves scarce writes to other work, and catches up afterwards", async () => {
  let isShort = true;
  const { one, written, shownCalls } = slowRun(() => isShort);
  await one.play(2 * minute);
  const { length } = written;
  await one.play(6 * minute);
  expect(written).toHaveLength(length);
  const { calls } = one.run().spend;
  isShort = false;
  await one.play(3 * minute);
  expect(shownCalls()).toBeGreaterThanOrEqual(calls);
});

it("writes nothing while the run is idle", async () => {
  const one = stage({ config: { approval: "always" } });
  await one.play(minute);
  const { published } = one.run().status;
  await one.play(60 * minute);
  expect(one.run()).toMatchObject({ phase: { kind: "approval" }, status: { published } });
});

const never = new Promise<never>(() => {});

/** The base's tests, or a command of the examiner, never end. */
function stuckRun(on: "tests" | "command", { isShort = false, fails = false } = {}) {
  const written: string[] = [];
  const shownToReader: string[] = [];
  const one = stage({
    plan: planOf(unit("u1")),
    sandbox: (usual) => (on === "tests" ? { run: () => never } : usual),
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        if (action.task.role !== "examine") return usual.sample(action, place, call);
        if (on === "command") place.onStep?.("runs make @all");
        return never;
      },
      async interpret(message, _place, _call, status) {
        shownToReader.push(readerTaskFor(message, status).asked.sections.join("\n"));
        return { ok: true, value: {} };
      },
    }),
    repository: (usual) => ({
      ...usual,
      isShortOfWrites: () => isShort,
      async comment(issue, marker, body) {
        written.push(body);
        if (fails && written.length === 4) throw new OutsideError("502", { outcome: "none" });
        return await usual.comment(issue, marker, body);
      },
    }),
  });
  return { one, written, shownToReader };
}

it.each([
  ["tests", "for the installation and the tests on the base branch."],
  ["command", "for an agent that runs make @"],
] as const)("goes on during long %s, and says what it waits for", async (on, words) => {
  const { one, written } = stuckRun(on, { fails: true });
  await one.play(3 * minute);
  for (let step = 0; step < 5; step += 1) {
    const [line] = written.at(-1)?.split("\n\n").slice(1) ?? [];
    await one.play(3 * minute);
    expect(written.at(-1)).not.toContain(line);
    expect(written.at(-1)).toContain(words);
  }
  expect(written.at(-1)).not.toContain("@all");
  expect(written.length).toBeLessThan(13);
});

it("names the base's tests while a finished plan waits for them", async () => {
  const one = stage({
    plan: planOf(unit("u1")),
    config: { vote: defaultConfig.vote },
    sandbox: () => ({ run: () => never }),
  });
  await one.play(10 * minute);
  expect(one.run().phase.kind).toBe("units");
  expect(one.github.comments[0]?.body).toContain("Running the tests on the base branch.");
});

it("answers `/quorum status` with what takes so long", async () => {
  const { one } = stuckRun("command");
  await one.play(10 * minute);
  const status = one.engine().status(one.started.run);
  expect(status && statusReply(status.run, status.wait)).toContain("for an agent that runs make");
});

it("tells the reader of a question what takes so long", async () => {
  const { one, shownToReader } = stuckRun("command");
  await one.play(10 * minute);
  const words = {
    text: "@quorum why is this so slow?",
    on: one.started.issue.number,
    isAddressed: true,
  } as const;
  const sent = { at: one.time.now(), by: maintainer, key: "question" };
  void one.engine().tell(one.started.run, { kind: "messageHeard", ...sent, words });
  await one.play(minute);
  expect(shownToReader).toEqual([expect.stringContaining("for an agent that runs make")]);
});

it.each([
  ["drops a failure once the model replies again", true],
  ["keeps a failure while the next call has no reply", false],
])("%s", async (_, replies) => {
  const busy = { kind: "failed", because: "429", retryAfterMs: 5 * minute } as const;
  let calls = 0;
  const one = stage({
    model: (usual) => ({
      ...usual,
      async sample(...all) {
        calls += 1;
        if (calls === 1) return busy;
        return await (replies ? usual.sample(...all) : never);
      },
    }),
    agents: (usual) => ({ ...usual, sample: (...all) => usual.sample(...all).then(() => never) }),
  });
  const isShown = () => one.github.comments[0]?.body.includes("**Retrying after:** 429");
  await one.play(4 * minute);
  expect(isShown()).toBe(true);
  await one.play(5 * minute);
  expect(calls).toBeGreaterThan(1);
  expect(isShown()).toBe(!replies);
  expect(one.engine().status(one.started.run)?.run.retries.size).toBe(replies ? 0 : 1);
});

it.each([
  ["says nothing of requests that were adjusted and sent again", 0, false],
  ["names a server's error that recurs", null, true],
])("%s", async (_, retryAfterMs, isShown) => {
  const refusal = { kind: "failed", because: "400", retryAfterMs } as const;
  let calls = 0;
  const one = stage({
    model: (usual) => ({
      ...usual,
      sample: async () => ((calls += 1) <= 2 ? refusal : await never),
    }),
  });
  await one.play(5 * minute);
  expect(calls).toBe(3);
  expect(one.github.comments[0]?.body.includes("**Retrying after:** 400")).toBe(isShown);
});

it("spends no scarce write on a long command", async () => {
  const { one, written } = stuckRun("command", { isShort: true });
  await one.play(3 * minute);
  const { length } = written;
  await one.play(15 * minute);
  expect(written).toHaveLength(length);
});

it("says how long it waits for a CI system that never reports", async () => {
  const one = stage({ plan: planOf(unit("u1")), terms: { otherCi: ["Travis CI"] } });
  await one.play(3 * minute);
  expect(one.github.comments[0]?.body).toContain("Travis CI; Quorum goes on without it after");
});

it("says what the red flag means for which it asks for a review", async () => {
  const one = stage({
    plan: planOf(unit("u1")),
    terms: { notifies: true },
    agents: (usual) => ({
      ...usual,
      async sample(...all) {
        const answer = await usual.sample(...all);
        return answer.kind === "code" ? { ...answer, flags: ["build-file"] } : answer;
      },
    }),
  });
  await one.play(10 * minute);
  expect(one.github.comments.at(-1)?.body).toMatch(/The change is waiting .*A build file changed/u);
});
