// Every end of a run that has a solution delivers the best one, once, and never through the gate.
import { describe, expect, it } from "vitest";
import { draftViolations, isDraftBranch } from "../../../lab/simulate/delivery.ts";
import { standsAt } from "../../../lab/simulate/hub.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Answer, Role } from "../../../src/core/election/election.ts";
import { draftPull } from "../../../src/core/report/delivery.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { endingText } from "../../../src/cli/ending.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { draftBranch } from "../../../src/core/run/names.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { objects } from "../../core/run/answers.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { minute, stage, twoUnits, type Play, type Stage } from "../stage.ts";

const place = { repo: "/r", git: "/g", journal: "/j", seed: "1", folder: "/f", kept: true };

const delivering = (play: Play = {}): Stage =>
  stage({
    plan: planOf(unit("u1")),
    ...play,
    config: { vote: { ...defaultConfig.vote, replan: false }, ...play.config },
  });

async function played(play: Play): Promise<Stage> {
  const one = delivering(play);
  await one.play(20 * minute);
  return one;
}

/** Agents in this role give something else than usual. */
const instead =
  (
    role: Role,
    change: (usual: Answer, unit: number | null) => Answer,
  ): NonNullable<Play["agents"]> =>
  (usual) => ({
    ...usual,
    async sample(action, ...rest) {
      const answer = await usual.sample(action, ...rest);
      return action.task.role === role ? change(answer, action.unit) : answer;
    },
  });

const throwing = (error: Error) =>
  instead("examine", () => {
    throw error;
  });

const lasting = { outcome: "none", lasting: true } as const;
const noModel = { agents: throwing(new OutsideError("the key is revoked", lasting)) };

/** The unit's election fails, and its new brief is a question. */
const asking: Play = {
  config: { vote: { ...defaultConfig.vote, ballots: 1 } },
  agents: (usual) => ({
    ...usual,
    async sample(action, where, call) {
      const answer = await usual.sample(action, where, call);
      if (action.unit === null || where.run.answeredQuestions.length > 0) return answer;
      if (answer.kind === "vote") return { kind: "spoiled", flag: "format", cause: "it is empty" };
      const question = { text: "Which word is meant?", options: ["right", "correct"] };
      return answer.kind === "brief"
        ? { ...answer, brief: { kind: "question", question } }
        : answer;
    },
  }),
};

const failingTries = instead("code", (usual) => {
  if (usual.kind !== "code") return usual;
  const fault = "existing tests fail: retry delay";
  const lastTry = { code: usual.edits, tests: [], flags: [], fault };
  return { kind: "spoiled", flag: "check", cause: fault, draft: usual.diff, lastTry };
});

const draftsIn = ({ github }: Stage) => github.pulls.filter(({ branch }) => isDraftBranch(branch));

function draftFiles({ github, started }: Stage): readonly string[] {
  const head = standsAt(github, draftBranch(started));
  return [...((head && github.commits.get(head)?.tree.keys()) ?? [])];
}

type Order = Partial<Event> & Pick<Event, "kind">;

async function tell(one: Stage, order: Order, ms = 20 * minute): Promise<void> {
  const event = { at: one.time.now(), by: maintainer, ...order } as Event;
  void one.engine().tell(one.started.run, event);
  await one.play(ms);
}

async function until(one: Stage, isFar: (run: Run) => boolean): Promise<void> {
  do await one.play(20);
  while (!isFar(one.run()));
}

const hasSolution = ({ units: [state] }: Run): boolean =>
  state?.phase.kind === "voting" && state.phase.election.samples.some((s) => s.role === "code");

const choice = { kind: "chosen", unit: 0, text: "A" } as const;

describe("the best result is a draft pull request", () => {
  const budget = new OutsideError("its budget is used up", { ...lasting, budget: "runUsd" });
  const unitBudget = new OutsideError("used up", { ...lasting, budget: "unitUsd", unit: 0 });
  const brokenSandbox: Play["sandbox"] = (inner) => ({
    run: (job) =>
      job.tree.size === 0 ? inner.run(job) : Promise.reject(new OutsideError("no disk", lasting)),
  });

  it.each<[string, Play, string]>([
    ["a question", asking, "tried"],
    ["an unusable model", noModel, "tried"],
    ["the run's budget", { agents: throwing(budget) }, "tried"],
    ["the unit's budget", { agents: throwing(unitBudget) }, "tried"],
    ["a bug", { agents: throwing(new Error("oops")) }, "tried"],
    ["a broken sandbox", { sandbox: brokenSandbox }, "elected"],
    ["answers that all fail their try", { agents: failingTries }, "refused"],
  ])("after %s", async (_end, play, evidence) => {
    const one = await played(play);
    expect(draftsIn(one)).toMatchObject([{ base: "main", state: "open" }]);
    expect(draftFiles(one)).toContain("u1/s1.txt");
    expect(one.run().delivery?.parts).toMatchObject([{ unit: 0, evidence }]);
    const status = one.github.comments[0]?.body;
    expect(status).toContain(`**Best result so far:** #${draftsIn(one)[0]?.number}`);
    expect(status).not.toContain("```diff");
    expect(one.github.passed.size).toBe(0);
  });

  it.each<[string, (run: Run) => boolean]>([
    ["tried", hasSolution],
    ["elected", ({ units }) => units[0]?.phase.kind === "elected"],
  ])("after a stop, when it is %s", async (evidence, isFar) => {
    const one = delivering({
      // The verification is still running when the stop comes.
      sandbox: (inner) => ({
        run: (job) =>
          one.run().units[0]?.phase.kind === "elected" ? new Promise(() => {}) : inner.run(job),
      }),
    });
    await until(one, isFar);
    await tell(one, { kind: "stopped" });
    expect(one.run().delivery).toMatchObject({ standing: "open", parts: [{ evidence }] });
  });

  it.each([
    ["during its vote", 1, "tried"],
    ["after its vote", Infinity, "elected"],
  ])("that names a fault which a voter has left, if it halts %s", async (_, voters, evidence) => {
    let votes = 0;
    const one = delivering({
      config: { vote: { ...defaultConfig.vote, ballots: 2, replan: false } },
      agents: instead("vote", () => {
        if ((votes += 1) > voters) throw new OutsideError("the key is revoked", lasting);
        return objects("It drops the last row.");
      }),
      sandbox: (inner) => ({
        run: (job) =>
          one.run().units[0]?.phase.kind === "elected" ? new Promise(() => {}) : inner.run(job),
      }),
    });
    await one.play(minute);
    await tell(one, { kind: "stopped" });
    const run = one.run();
    expect(run.delivery?.parts).toMatchObject([{ evidence }]);
    expect(run.delivery && draftPull(run, run.delivery).body).toContain("It drops the last row");
  });

  it("with the units that are merged already", async () => {
    const { promise: merged, resolve } = Promise.withResolvers<void>();
    const one = await played({
      plan: twoUnits,
      watch({ kind }) {
        if (kind === "merged") resolve();
      },
      agents: (usual) => ({
        ...usual,
        async sample(action, ...rest) {
          if (action.unit !== 1 || action.task.role !== "examine")
            return await usual.sample(action, ...rest);
          await merged;
          throw new OutsideError("the key is revoked", lasting);
        },
      }),
    });
    expect(one.run().delivery).toMatchObject({ merged: 1, parts: [{ unit: 1 }] });
    expect(draftFiles(one)).toEqual(expect.arrayContaining(["u1/s1.txt", "u2/s1.txt"]));
  });

  it("of what solvers wrote beside a brief that asks a question", async () => {
    const one = await played({ unclear: true });
    expect(one.run().delivery?.parts).toMatchObject([{ unit: null, evidence: "untried" }]);
    await tell(one, { ...choice, unit: null });
    expect([one.run().phase.kind, one.violations()]).toEqual(["done", []]);
  });

  it("that promises no continuation of a run that has failed", async () => {
    const halted = (await played({ agents: throwing(new Error("oops")) })).run();
    const run = evolve(halted, { kind: "failed", at: halted.at, because: "oops" });
    const body = run.delivery && draftPull(run, run.delivery).body;
    expect(body).toContain("**Start a new run** with `/quorum run` on #7");
    expect(body).not.toContain("Let Quorum continue");
  });

  it("that says which evidence it has, what is missing and why", async () => {
    const run = (await played({ agents: failingTries })).run();
    const { title, body } = run.delivery ? draftPull(run, run.delivery) : { title: "", body: "" };
    expect(`${title}\n\n${body}`).toMatchInlineSnapshot(`
      "Draft: Title

      **This is the best result so far for #7. It is an unverified draft.** Quorum does not merge it, and \`quorum/gate\` does not pass on it.

      **Why it went no further:** 4 of 4 answers failed because existing tests fail: retry delay.

      - **Evidence:** only that its edits apply, and that no red flag refuses them.
      - **Found against it:** existing tests fail: retry delay.
      - **Missing:** passing checks, a won vote, the verification and the gate.

      ### What you can do

      - **Let Quorum continue.** Its comment on #7 says how. It closes this draft when a verified pull request takes its place. A new run leaves it open.
      - **Finish it yourself.** Review it like anybody's unfinished work, and continue on a branch of your own: \`git fetch origin quorum/7-aaaa.draft\`, then \`git switch -c my-branch FETCH_HEAD\`.
      - **Close it.** This run then opens no other draft.

      Run 1/7-aaaa."
    `);
    expect(endingText(run, place)).toMatchInlineSnapshot(`
      "Quorum: needs a person · 0 of 1 unit merged · $0.0001 of $20.00 · 11 s
      11 model calls · 110 input tokens · 1 full test run

      u1 “Unit u1” is blocked: 4 of 4 answers failed because existing tests fail: retry delay.

      The best result so far is on the branch quorum/7-aaaa.draft. It is an unverified draft.
        Evidence: only that its edits apply, and that no red flag refuses them
        Found against it: existing tests fail: retry delay
        Missing: passing checks, a won vote, the verification and the gate

      Quorum merged nothing. Every answer failed a check, and the check itself may be wrong, so run your tests on the draft. If they pass, use it, and correct \`test:\` or \`setup:\` for later runs.
      If you change the issue or the settings, then run the same command with a new folder for --keep: it starts from your last commit.

      To retry in this run: run the same command

      Your checkout was not changed. To fetch the changes:
        git -C /r fetch /g 'refs/heads/quorum/*:refs/heads/quorum/*'
        git -C /r diff HEAD...quorum/7-aaaa.draft
        git -C /r merge quorum/7-aaaa.draft

      To replay the run: npm run quorum -- replay --journal /j
      To repeat it with the same seed: QUORUM_SEED=1 and the same command"
    `);
  });
});

describe("a solution that was written beside the brief is not lost", () => {
  const spoiled = { kind: "spoiled", flag: "check", cause: "it is wrong" } as const;
  type End = (terms: NonNullable<Play["terms"]>) => Promise<Stage>;
  const wait = (one: Stage, ms: number) =>
    new Promise<void>((resolve) => one.time.at(one.time.now() + ms, resolve));

  /** The answers of this role arrive after five minutes. */
  function withSlow(role: Role, play: Play): Stage {
    const one: Stage = delivering({
      ...play,
      agents: (usual) => ({
        ...usual,
        async sample(action, ...rest) {
          const answer = await usual.sample(action, ...rest);
          if (action.task.role === role) await wait(one, 5 * minute);
          return answer;
        },
      }),
    });
    return one;
  }

  const ends: [string, End][] = [
    ["the brief asks a question", (terms) => played({ unclear: true, terms })],
    [
      "the brief has asked before it is finished",
      async (terms) => {
        const one = withSlow("code", { unclear: true, terms });
        await one.play(20 * minute);
        return one;
      },
    ],
    ["no brief is usable", (terms) => played({ agents: instead("brief", () => spoiled), terms })],
    [
      "the run is stopped before a try",
      async (terms) => {
        const one = withSlow("brief", { terms });
        await one.play(minute);
        await tell(one, { kind: "stopped" });
        return one;
      },
    ],
    [
      "the base's tests turn out unusable",
      async (terms) => {
        const missing = { kind: "finished", code: 127, output: "x: not found", ms: 1 } as const;
        const sandbox = () => ({ run: () => wait(one, minute).then(() => missing) });
        const one: Stage = withSlow("brief", { terms, sandbox });
        await one.play(20 * minute);
        expect(one.run().baseTests.kind).toBe("unusable");
        return one;
      },
    ],
  ];

  it.each(ends)("on GitHub, where it is a diff, if %s", async (_, end) => {
    const { github } = await end({ pushUnverified: false });
    expect(github.branches().size).toBe(1);
    expect(github.comments[0]?.body).toMatch(
      /It lacks a finished run of its tests by Quorum.*QUORUM_PUSH_UNVERIFIED=1[^]*```diff\n[^`]/,
    );
  });

  it.each(ends)("locally, where it is a branch, if %s", async (_, end) => {
    const one = await end({});
    expect(draftFiles(one)).toHaveLength(1);
    const text = endingText(one.run(), place);
    expect(text).toContain("git -C /r merge quorum/7-aaaa.draft");
    expect(text).toContain("Missing: a finished run of its tests by Quorum");
    expect(text).not.toContain("Best draft");
  });

  it("and stays a diff if a red flag refuses it", async () => {
    const agents = instead("code", () => ({ ...spoiled, draft: "+refused" }));
    const one = await played({ agents, unclear: true });
    expect(one.github.branches().size).toBe(1);
    expect(one.github.comments[0]?.body).toMatch(/a red flag or a limit[^]*```diff\n\+refused/);
  });

  it("and is not shown while the run works", async () => {
    const one = withSlow("brief", { terms: { pushUnverified: false } });
    await one.play(minute);
    expect(one.run().briefing.earlySolutions?.[0]?.diff).toBeTruthy();
    expect(statusComment(one.run())).not.toContain("```diff");
  });
});

describe("a retry keeps the winner, and buys no new answers,", () => {
  async function expectSameWinner(one: Stage, cause: RegExp, repair: () => void): Promise<void> {
    await one.play(180 * minute);
    expect(one.run().units[0]?.phase).toMatchObject({ cause: expect.stringMatching(cause) });
    const { samples } = one.run().spend;
    await tell(one, { kind: "retried" }, 1000);
    repair();
    await one.play(20 * minute);
    expect(one.run()).toMatchObject({ phase: { kind: "done" }, spend: { samples } });
  }

  it("after CI did not report", async () => {
    let isSilent = true;
    const one = delivering({
      repository: (inner) => ({
        ...inner,
        checks: (...given) => (isSilent ? Promise.resolve([]) : inner.checks(...given)),
      }),
    });
    await expectSameWinner(one, /^CI did not report/, () => (isSilent = false));
  });

  it("after the sandbox could not judge it", async () => {
    let isSlow = true;
    const one = delivering({
      sandbox: (inner) => ({
        run: (job) =>
          isSlow && job.tree.size > 0
            ? Promise.resolve({ kind: "unavailable", because: "no slot" })
            : inner.run(job),
      }),
    });
    await expectSameWinner(one, /^verification stayed inconclusive/, () => (isSlow = false));
  });
});

describe("no draft is pushed", () => {
  it("of an answer that failed in the sandbox, unless the operator allows it", async () => {
    const one = await played({ agents: failingTries, terms: { pushUnverified: false } });
    expect(one.github.branches().size).toBe(1);
    expect(statusComment(one.run())).toMatch(/QUORUM_PUSH_UNVERIFIED=1[^]*```diff/);
    const tried = await played({ ...asking, terms: { pushUnverified: false } });
    expect(draftsIn(tried)).toHaveLength(1);
  });

  it("of such an answer after a stop, which shows its diff too", async () => {
    const one = delivering({ agents: failingTries, terms: { pushUnverified: false } });
    await until(one, hasSolution);
    await tell(one, { kind: "stopped" });
    expect(one.run().units[0]?.phase.kind).toBe("voting");
    expect(one.github.comments[0]?.body).toMatch(/It lacks passing checks[^]*```diff/);
  });

  it("of a unit that has a pull request of its own", async () => {
    const one = await played({ green: () => false });
    expect(one.run().units[0]?.phase.kind).toBe("blocked");
    expect(one.github.pulls.map(({ branch }) => isDraftBranch(branch))).toEqual([false]);
  });

  it.each<[string, Order]>([
    ["was closed", { kind: "stopped", closesPulls: true }],
    ["was deleted", { kind: "failed", because: "ann deleted the issue" }],
  ])("for an issue that %s", async (_what, order) => {
    const one = delivering();
    await until(one, hasSolution);
    await tell(one, order);
    expect(one.github.branches().size).toBe(1);
  });
});

describe("a draft", () => {
  it("is closed when a verified pull request takes its place", async () => {
    const bodies = new Map<number, string>();
    const one = await played({
      ...asking,
      repository: (usual) => ({
        ...usual,
        describe: async (pull, { body }) => void bodies.set(pull, body),
      }),
    });
    await tell(one, choice);
    expect([one.run().phase.kind, one.violations()]).toEqual(["done", []]);
    expect(one.github.pulls.map(({ state }) => state)).toEqual(["closed", "open"]);
    expect(bodies.get(100)).toContain("its work is now in #101.");
  });

  it("is closed with its issue, and opened again when the run halts again", async () => {
    const one = await played(noModel);
    await tell(one, { kind: "stopped", closesPulls: true });
    expect(draftsIn(one)).toMatchObject([{ state: "closed" }]);
    await tell(one, { kind: "retried" });
    expect(draftsIn(one)).toMatchObject([{ state: "open" }]);
  });

  /** Its first answers fail their tries, and after a retry it has a solution and no model. */
  async function improving(byPerson: (one: Stage) => void): Promise<Stage> {
    let agents = failingTries;
    const one = await played({
      agents: (usual) => ({ ...usual, sample: (...given) => agents(usual).sample(...given) }),
    });
    byPerson(one);
    agents = noModel.agents;
    await tell(one, { kind: "retried" });
    return one;
  }

  it("gets a better result in the same pull request", async () => {
    const one = await improving(() => {});
    expect(one.run().delivery).toMatchObject({ pull: 100, parts: [{ evidence: "tried" }] });
    expect(draftFiles(one)).toHaveLength(2);
  });

  it("that a person has closed stays closed", async () => {
    const one = await improving((s) => draftsIn(s).forEach((pull) => (pull.state = "closed")));
    expect([draftsIn(one).map(({ state }) => state), draftFiles(one)]).toEqual([
      ["closed"],
      ["u1/s1.txt"],
    ]);
  });

  it("that a person has committed to is left to them", async () => {
    const one = await improving(({ github, started, time }) => {
      const branch = draftBranch(started);
      const head = standsAt(github, branch);
      const mine = github.commit(new Map(), head ? [head] : [], "person");
      github.move(branch, head, mine, time.now() - minute, "person");
    });
    expect([one.run().delivery?.standing, draftFiles(one)]).toEqual(["left", []]);
  });

  it.each([new OutsideError("a rule forbids it", lasting), new Error("a rule forbids it")])(
    "that cannot be pushed leaves the question and the diff in view (%#)",
    async (error) => {
      const commit = () => Promise.reject(error);
      const one = await played({ ...asking, repository: (inner) => ({ ...inner, commit }) });
      expect(one.run().phase.kind).toBe("units");
      expect(one.github.comments[0]?.body).toMatch(
        /could not be delivered: .*a rule forbids it[^]*\*\*Question[^]*```diff/,
      );
    },
  );

  it.each(["before", "after"] as const)(
    "is neither lost nor doubled by a crash %s any step, though the run resumes at once",
    async (when) => {
      const { calls } = await played(asking);
      const first = calls.findLastIndex((name) => name.includes("answered")) + 1;
      expect(calls.slice(first)).toEqual(expect.arrayContaining(["commit", "check", "propose"]));
      for (let call = first + 1; call <= calls.length; call += 1) {
        const play = { ...asking, dies: (n: number) => (n === call ? when : null) };
        const patient = await played(play);
        const pushes = patient.github.history.filter(({ kind }) => kind === "ref");
        expect([draftsIn(patient).length, pushes.length]).toEqual([1, 2]);
        const hasty = delivering(play);
        while (hasty.deaths() === 0) await hasty.play(500);
        await hasty.play(2000);
        await tell(hasty, choice);
        await tell(hasty, choice);
        expect([hasty.run().phase.kind, draftViolations(hasty.github, [7])]).toEqual(["done", []]);
      }
    },
  );
});
