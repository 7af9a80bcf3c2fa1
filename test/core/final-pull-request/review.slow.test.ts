// A run in review, under any order of commands, polls and results.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { FinalPullEvent } from "../../../src/core/pull-request/events.ts";
import { gateCheck } from "../../../src/core/pull-request/report.ts";
import { withReadyFinal } from "../../../src/core/pull-request/state.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { startAmendment } from "../../../src/core/final-pull-request/run/amendments.ts";
import { patch } from "../run/answers.ts";
import {
  commit,
  elect,
  evolveAndDecide,
  maintainer,
  opened,
  planOf,
  plus,
  readyUnit,
  unit,
} from "../run/facts.ts";

const first = commit("2");
const ready = plus(opened(planOf(unit("u1")), { follows: true }), readyUnit(0, first), {
  kind: "gatePosted",
  at: 1,
  unit: 0,
  head: first,
  conclusion: "success",
});

const sha = fc.constantFrom("2", "3", "4").map((digit) => commit(digit));
const choice = fc.record({
  what: fc.nat(8),
  ci: fc.constantFrom("green", "red", "pending"),
  verdict: fc.constantFrom("passed", "failed", "inconclusive"),
  head: sha,
  base: sha,
});

type Choice = typeof choice extends fc.Arbitrary<infer T> ? T : never;

/** What people do, what polls find, and the results of the actions that are due. */
function eventsFor(run: Run, { what, ci, verdict, head, base }: Choice): readonly Event[] {
  const at = run.at + 3_600_000;
  const pullPolled = { kind: "finalPolled", at, pull: 10, from: run.branch.head } as const;
  if (what === 0) return [{ kind: "stopped", at, by: maintainer }];
  if (what === 1) return [{ kind: "retried", at, by: maintainer }];
  if (what === 2) return [{ ...pullPolled, state: "closed" }];
  if (what <= 5) {
    const now = what === 3 ? head : (run.branch.head ?? head);
    const common = commit("1");
    const reading = { head: now, base, common, commits: [], overlaps: true, blocksMerge: true };
    const reviews = { approvedBy: [], changesRequestedBy: [] };
    const found = { head: now, base: reading, ci: { ci, because: "", failed: [] }, ...reviews };
    return [{ ...pullPolled, state: "open", found }];
  }
  const results = allDueActions(run).flatMap(({ action }): readonly FinalPullEvent[] => {
    if (action.kind === "reopenFinal") return [{ kind: "finalReopened", at, pull: 10 }];
    if (action.kind === "pushFinal") return [{ kind: "finalPushed", at, head, unit: action.unit }];
    if (action.kind !== "verifyFinal") return [];
    const of = { head: action.head, base: action.merge.base };
    return [{ kind: "finalVerified", at, ...of, verdict, because: "" }];
  });
  return [...results, ...run.active.flatMap((i) => elect(i))];
}

it("pushes only while it works, has one amendment at most, and ends with the merge", async () => {
  const holds = (choices: readonly Choice[]): void => {
    let run = ready;
    for (const one of choices) {
      run = eventsFor(run, one).reduce(evolveAndDecide, run);
      const { kind } = run.phase;
      const due = allDueActions(run).map(({ action }) => action.kind);
      if (kind !== "review" && kind !== "units") expect(due).not.toContain("pushFinal");
      if (kind === "review" || kind === "units")
        expect(run.active).toHaveLength(+(kind === "units"));
      expect(run.merged + run.active.length).toBe(run.units.length);
      expect(due.includes("pollFinal") || due.includes("reopenFinal")).toBe(true);
    }
    const end = plus(run, {
      kind: "finalPolled",
      at: run.at,
      pull: 10,
      state: "merged",
      from: null,
    });
    expect(allDueActions(end).map(({ key }) => key)).toEqual(["publish"]);
    expect(statusComment(end)).toContain("done ·");
  };
  expect(ready.phase.kind).toBe("review");
  await fc.assert(fc.property(fc.array(choice, { maxLength: 40, size: "max" }), holds), {
    numRuns: 300,
  });
});

/** A poll of the current head, which is up to date. */
function polled(run: Run, ci: "green" | "red", approvedBy: readonly string[] = []): Run {
  const [head, common] = [run.branch.head ?? first, commit("1")];
  const base = { head, base: common, common, commits: [], overlaps: false, blocksMerge: false };
  const reading = { ci, because: "test", failed: [] };
  const found = { head, base, ci: reading, approvedBy, changesRequestedBy: [] };
  return plus(run, { kind: "finalPolled", at: 2, pull: 10, state: "open", from: head, found });
}

const amending = startAmendment(ready, { title: "Rename it", asks: "Rename it.", byPerson: true });

it("holds the gate for an approval of the head once an amendment has a red flag", () => {
  const pushed = plus(amending, elect(1, 1, { flags: ["api-broken"] }), {
    kind: "finalPushed",
    at: 2,
    head: commit("3"),
    unit: 1,
  });
  expect(gateCheck(polled(pushed, "green"), "final")).toMatchObject({
    conclusion: "action_required",
    summary: expect.stringMatching(/`api-broken`: .*\n {2}- a later fix/),
  });
  expect(gateCheck(polled(pushed, "green", ["ann"]), "final").conclusion).toBe("success");
});

const amendedTo = (run: Run, head = commit("3")): Run =>
  plus(run, elect(1), { kind: "finalPushed", at: 2, head, unit: 1 });

it.each<[string, object, number]>([
  ["no test ran", {}, 0],
  ["no new test fails on the old code", { byExitCode: true }, 1],
  ["the repository has no tests", { isBuildOnly: true }, 1],
])("holds the gate for an approval of an amendment where %s", (weakness, kind, tests) => {
  const pushed = plus(amending, elect(1, 1, patch("right", "a.js")), {
    kind: "finalPushed",
    at: 2,
    head: commit("3"),
    unit: 1,
  });
  const gateWith = (more: object, count: number, approvedBy: readonly string[] = []) => {
    const run = polled(pushed, "green", approvedBy);
    const proof = { tests: count, own: [], runs: 1 };
    const units = run.units.map((state) =>
      state.phase.kind === "merged" ? { ...state, phase: { ...state.phase, proof } } : state,
    );
    const test = {
      command: "t",
      source: "s",
      build: null,
      time: { baseMs: 1, limitMs: 1 },
      ...more,
    };
    const counts = { passed: 0, failed: 0, skipped: 0 };
    const findings = { test, counts, red: [], lines: [], warnings: [] };
    const started = {
      ...run.started,
      sandboxed: true,
      config: { ...run.started.config, test: "t" },
    };
    return gateCheck(withBaseFindings({ ...run, started, units }, findings), "final");
  };
  expect(gateWith(kind, tests)).toMatchObject({
    conclusion: "action_required",
    summary: expect.stringContaining(`${weakness} (a later fix)`),
  });
  expect(gateWith(kind, tests, ["ann"]).conclusion).toBe("success");
  expect(gateWith({}, 1).conclusion).toBe("success");
});

it("holds the gate when the resolution of a conflict leaves a file as the base has it", () => {
  const [base, common] = [commit("5"), commit("1")];
  const update = { base, common, isVerified: false };
  const updating = withReadyFinal(ready, { update });
  const gateAfter = (...paths: string[]) => {
    const conflicts = paths.map((path) => ({ path, by: "code" }) as const);
    const result = { at: 2, head: first, base, verdict: "failed", because: "", conflicts } as const;
    const resolved = amendedTo(plus(updating, { kind: "finalVerified", ...result }));
    return gateCheck(polled(resolved, "green"), "final");
  };
  expect(gateAfter("a.txt").conclusion).toBe("success");
  expect(gateAfter("a.txt", "b.txt")).toMatchObject({
    conclusion: "action_required",
    summary: expect.stringContaining("was lost in a merge"),
  });
});

it("verifies the whole pull request after an amendment on an unverified commit", () => {
  const dueAfter = (run: Run) =>
    allDueActions(polled(amendedTo(run), "green")).map(({ action }) => action.kind);
  const moved = plus(amending, { kind: "branchMoved", at: 2, head: commit("4") });
  expect(dueAfter(moved)).toContain("verifyFinal");
  expect(dueAfter(amending)).not.toContain("verifyFinal");
});

it("fails the gate for red CI also while agents answer a review, or the run is stopped", () => {
  const stopped = plus(ready, { kind: "stopped", at: 2, by: maintainer });
  for (const run of [amending, stopped]) {
    expect(gateCheck(polled(run, "red"), "final").conclusion).toBe("failure");
  }
});
