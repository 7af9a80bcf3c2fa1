// The fold: total, pure, and the same whenever it is done again.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { asksOf } from "../../../src/core/report/headline.ts";
import type { DueAction } from "../../../src/core/run/action.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { allDueActions, dueActionsIn, type RunPlace } from "../../../src/core/run/next.ts";
import { hasUnshownProgress } from "../../../src/core/run/poll-and-status-intervals.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { anyEvent } from "./anything.ts";
import {
  briefed,
  childPart,
  commit,
  elect,
  electByBallot,
  failing,
  fold,
  line,
  branchOpened,
  pullPolled,
  maintainer,
  merged,
  opened,
  planOf,
  plus,
  pulled,
  pushed,
  readyUnit,
  sandboxed,
  startedWith,
  stateOf,
  unit,
  verified,
} from "./facts.ts";

const plan = planOf(unit("u1"), unit("u2", ["u1"], 2), unit("u3", ["u1"]));
const parted = planOf(unit("u1"), childPart("u2"), unit("u3", ["u2"]));
const starts = [
  opened(parted),
  opened(parted, sandboxed),
  fold(startedWith()),
  fold(startedWith(), briefed(plan)),
  opened(plan, sandboxed),
  plus(opened(plan, { ciRoute: "final", ...sandboxed }), elect(0)),
  plus(opened(plan, { vote: { replan: true } }), failing(0)),
  plus(opened(planOf(unit("u1"))), readyUnit(0, commit("2"))),
  opened(plan, { ciRoute: "none" }),
  fold(startedWith({ mode: "plan" })),
];
const story = fc.tuple(fc.constantFrom(...starts), fc.array(anyEvent, { maxLength: 60 }));

describe("the fold", () => {
  it("bears any event at any time, and always knows what to do next", async () => {
    await fc.assert(
      fc.property(story, ([start, events]) => {
        let run = start;
        for (const event of events) {
          run = plus(run, event);
          allDueActions(run);
        }
      }),
      { numRuns: 400 },
    );
  });

  it("changes no run that it was given, and comes to the same a second time", async () => {
    await fc.assert(
      fc.property(story, ([start, events]) => {
        const runs: Run[] = [start];
        const texts = runs.map((run) => JSON.stringify(run));
        for (const event of events) {
          const run = plus(runs.at(-1) ?? start, event);
          runs.push(run);
          texts.push(JSON.stringify(run));
        }
        expect(runs.map((run) => JSON.stringify(run))).toEqual(texts);
        expect(JSON.stringify(plus(start, ...events))).toBe(texts.at(-1));
      }),
      { numRuns: 60 },
    );
  });

  it("lets a vote that is no news change what is due in its own unit only", async () => {
    await fc.assert(
      fc.property(story, ([start, events]) => {
        let run = start;
        let cache = askedOfAll(run);
        for (const event of events) {
          const before = run;
          run = plus(before, event);
          const unitOnly = votedOnly(event, before, run);
          if (unitOnly === null) cache = askedOfAll(run);
          else cache.set(unitOnly, dueActionsIn(run, unitOnly));
          // As in the engine, the first vote since the status was written makes that due.
          if (hasUnshownProgress(run) !== hasUnshownProgress(before))
            cache.set("run", dueActionsIn(run, "run"));
          const all = ["run" as const, ...run.active].flatMap((p) => cache.get(p) ?? []);
          expect(all).toEqual(allDueActions(run));
        }
      }),
      { numRuns: 200 },
    );
  });

  it("begins with started and takes no second one", () => {
    expect(() => evolve(null, branchOpened)).toThrow(/begins with started/);
    const run = opened(plan);
    expect(evolve(run, startedWith({ seed: "other" }))).toBe(run);
  });

  it("keeps a failed run as it is, whatever comes", () => {
    const failed = plus(opened(plan), { kind: "failed", at: 5, because: "a bug" });
    const retry: Event = { kind: "retried", at: 9, by: maintainer };
    expect(plus(failed, elect(0), retry)).toBe(failed);
    expect(
      plus(failed, { kind: "published", at: 9, revision: 9, comment: 1 }).status.published,
    ).toBeTruthy();
  });

  it("refuses a run that nothing could verify, with what the person can do", () => {
    const none = fold(startedWith({ ciRoute: "none" }));
    const early = fold(startedWith({ ciRoute: "final" }));
    const words = ["or add a workflow", "let the CI workflow run on pull requests"];
    for (const [i, run] of [none, early].entries()) {
      expect(run.phase.kind === "failed" && run.phase.because).toContain(words[i]);
      expect(allDueActions(run).map((d) => d.key)).toEqual(["publish"]);
      expect(asksOf(run)[0]?.ask).toContain("`/quorum run`");
    }
  });

  it.each(["none", "final"] as const)("names the variable that CI alone needs: %s", (ciRoute) => {
    const said = (terms: object) => JSON.stringify(fold(startedWith({ ciRoute, ...terms })).phase);
    expect(said({ pushUnverified: false })).toContain("QUORUM_PUSH_UNVERIFIED=1");
    expect(said({ pushUnverified: false, workflowToken: true })).toContain("under `env:`");
    expect(said({ pushUnverified: true })).not.toContain("QUORUM_PUSH_UNVERIFIED");
  });
});

describe("a run whose code CI would be the first to run", () => {
  const caged = sandboxed;
  it.each<[string, object, boolean]>([
    ["is refused where the operator does not let it be pushed", { pushUnverified: false }, true],
    ["goes on where the operator does", { pushUnverified: true }, false],
    ["goes on in a journal from before the setting", {}, false],
    ["is none where a sandbox verifies first", { pushUnverified: false, ...caged }, false],
    ["is none without a repository", { pushUnverified: false, repository: null }, false],
    ["has no sandbox without `test:`", { pushUnverified: false, sandboxed: true }, true],
  ])("%s", (_what, terms, refused) => {
    const { phase } = fold(startedWith({ ciRoute: "units", sandboxed: false, ...terms }));
    expect(phase.kind !== "briefing").toBe(refused);
    const words = /`test:` in .*QUORUM_PUSH_UNVERIFIED=1/;
    if (refused) expect(JSON.stringify(phase)).toMatch(words);
  });
});

describe("a person's orders", () => {
  it("stop a run, which then asks for nothing, and a retry lets it continue from there", () => {
    const run = opened(plan);
    const stopped = plus(run, { kind: "stopped", at: 1, by: maintainer });
    expect(allDueActions(stopped).map((d) => d.key)).toEqual(["publish"]);
    const again = plus(stopped, { kind: "retried", at: 2, by: maintainer });
    expect(again.phase).toEqual(run.phase);
    expect(again.active).toEqual(run.active);
  });

  it("that do not fit the phase change nothing", () => {
    const run = opened(plan);
    const asked = plus(run, { kind: "approved", at: 0, by: maintainer });
    expect(asked).toBe(run);
    expect(plus(run, { kind: "rejected", at: 0, by: maintainer, because: "" })).toBe(run);
  });
});

describe("outside errors", () => {
  const failure = (
    key: string,
    more: Partial<Extract<Event, { kind: "actionFailed" }>> = {},
  ): Event => ({
    kind: "actionFailed",
    at: 0,
    key,
    because: "502",
    outcome: "none",
    retryAfterMs: null,
    lasting: false,
    ...more,
  });

  it("that only a person can end stops the run at once", () => {
    const run = plus(opened(plan), failure("openBranch", { lasting: true, because: "archived" }));
    expect(run.phase).toMatchObject({ kind: "blocked", cause: "archived" });
  });

  it("ten times stops the run, and a retry forgets the ten", () => {
    const nine = plus(opened(plan), ...Array.from({ length: 9 }, () => failure("openBranch")));
    expect(nine.phase.kind).toBe("units");
    const ten = plus(nine, failure("openBranch"));
    expect(ten.phase).toMatchObject({ kind: "blocked", cause: "gave up after 10 tries: 502" });
    const again = plus(ten, { kind: "retried", at: 1, by: maintainer });
    expect(again).toMatchObject({ phase: { kind: "units" } });
    expect(again.retries.size).toBe(0);
  });

  it("is forgotten when the action goes through", () => {
    const run = plus(opened(plan), elect(0), failure(`push/0/1/${line}`));
    expect(run.retries.size).toBe(1);
    const head = commit("a");
    const done = plus(run, { kind: "pushed", at: 0, unit: 0, attempt: 1, head, onto: line });
    expect(done.retries.size).toBe(0);
    expect(stateOf(done, 0).branch).toBe(head);
  });

  it("counts only failures in a row", () => {
    const key = `pollPull/0/${commit("a")}`;
    const out = plus(opened(plan), elect(0), pushed(0, commit("a")), pulled(0));
    const nine = Array.from({ length: 9 }, () => failure(key));
    const seen = pullPolled(0, commit("a"), "pending");
    expect(plus(out, ...nine, seen, ...nine).phase.kind).toBe("units");
    expect(plus(out, ...nine, failure(key)).phase.kind).toBe("blocked");
  });

  const a = commit("a");
  const settled: readonly (readonly [Event | readonly Event[], readonly string[]])[] = [
    [elect(1), ["sample/1/1/code.0/0", "sample/1/1/code.0/1"]],
    [elect(1), ["sample/1/1/examine.0/0", "sample/1/1/vote.0/1"]],
    [electByBallot(1), ["observe/1/1/today", "observe/1/1/right"]],
    [briefed(plan), ["sample/run/1/brief.0/0", "sample/run/1/approval.0/0"]],
    [verified(1, "inconclusive"), [`verify/1/1/${line}`]],
    [{ kind: "baseTested", at: 0, because: null, tests: 3 }, ["testBase"]],
    [pushed(1, a), [`push/1/1/${line}`, `push/1/2/${a}`]],
    [pulled(1), ["open/1"]],
    [pullPolled(1, a, "green"), [`pollPull/1/${a}`]],
    [
      { kind: "gatePosted", at: 0, unit: 1, head: a, conclusion: "success" },
      [`postGate/1/${a}/success`],
    ],
    [merged(1, a, a), [`merge/1/${a}`, `pollPull/1/${a}`, "open/1", "sample/1/1/code.0/0"]],
    [branchOpened, ["openBranch"]],
    [{ kind: "branchMoved", at: 0, head: a }, [`merge/1/${a}`]],
    [{ kind: "finalOpened", at: 0, pull: 9, draft: true }, ["openFinal/draft"]],
    [{ kind: "published", at: 0, revision: 1, comment: 1 }, ["publish"]],
  ];
  it.each(settled)("is forgotten by what settles it, and nothing else is: %#", (event, keys) => {
    const others = ["sample/11/1/code.0/0", `push/11/1/${line}`, "open/11", `pollPull/11/${a}`];
    const run = plus(opened(plan), ...[...keys, ...others].map((key) => failure(key)));
    expect([...run.retries.keys()]).toEqual([...keys, ...others]);
    expect([...plus(run, event).retries.keys()]).toEqual(others);
  });
});

const askedOfAll = (run: Run): Map<RunPlace, readonly DueAction[]> =>
  new Map<RunPlace, readonly DueAction[]>(
    ["run" as const, ...run.active].map((p) => [p, dueActionsIn(run, p)] as const),
  );

/** What the engine goes by: a vote without news touches its unit alone. */
function votedOnly(event: Event, before: Run, after: Run): number | null {
  const quiet = after.status.revision === before.status.revision && after.phase === before.phase;
  return quiet && (event.kind === "answered" || event.kind === "observed") ? event.unit : null;
}
