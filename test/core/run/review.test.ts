// A run in review, under any order of commands, polls and results.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { statusComment } from "../../../src/core/report/status.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { evolve } from "../../../src/core/run/evolve.ts";
import { allDue } from "../../../src/core/run/next.ts";
import type { ReviewEvent } from "../../../src/core/run/review/state.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { commit, elect, maintainer, opened, planOf, plus, readyUnit, unit } from "./facts.ts";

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
  const looked = { kind: "finalLooked", at, pull: 10, from: run.branch.head } as const;
  if (what === 0) return [{ kind: "stopped", at, by: maintainer }];
  if (what === 1) return [{ kind: "retried", at, by: maintainer }];
  if (what === 2) return [{ ...looked, state: "closed" }];
  if (what <= 5) {
    const now = what === 3 ? head : (run.branch.head ?? head);
    const common = commit("1");
    const reading = { head: now, base, common, commits: [], overlaps: true, blocksMerge: true };
    const reviews = { approvedBy: [], changesRequestedBy: [] };
    const found = { head: now, base: reading, ci: { ci, because: "", failed: [] }, ...reviews };
    return [{ ...looked, state: "open", found }];
  }
  const results = allDue(run).flatMap(({ action }): readonly ReviewEvent[] => {
    if (action.kind === "reopenFinal") return [{ kind: "finalReopened", at, pull: 10 }];
    if (action.kind === "pushFinal") return [{ kind: "finalPushed", at, head, unit: action.unit }];
    if (action.kind !== "verifyFinal") return [];
    const of = { head: action.head, base: action.merge.base };
    return [{ kind: "finalVerified", at, ...of, verdict, because: "" }];
  });
  return [...results, ...run.active.flatMap((i) => elect(i))];
}

it("pushes only while it works, has one amendment at most, and ends with the merge", () => {
  const holds = (choices: readonly Choice[]): void => {
    let run = ready;
    for (const one of choices) {
      run = eventsFor(run, one).reduce(evolve, run);
      const { kind } = run.phase;
      const due = allDue(run).map(({ action }) => action.kind);
      if (kind !== "review" && kind !== "units") expect(due).not.toContain("pushFinal");
      if (kind === "review" || kind === "units")
        expect(run.active).toHaveLength(+(kind === "units"));
      expect(run.merged + run.active.length).toBe(run.units.length);
      expect(due.includes("pollFinal") || due.includes("reopenFinal")).toBe(true);
    }
    const end = plus(run, {
      kind: "finalLooked",
      at: run.at,
      pull: 10,
      state: "merged",
      from: null,
    });
    expect(allDue(end).map(({ key }) => key)).toEqual(["publish"]);
    expect(statusComment(end)).toContain("done ·");
  };
  expect(ready.phase.kind).toBe("review");
  fc.assert(fc.property(fc.array(choice, { maxLength: 40, size: "max" }), holds), { numRuns: 300 });
});
