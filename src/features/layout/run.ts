// When a refactoring that makes room for a feature is accepted.
import { countUnit, type CountedElection, type ElectionRules } from "../../core/election/decide.ts";
import { blockElection, type Election } from "../../core/election/election.ts";
import type { UnitOutcome, Winner } from "../../core/election/outcome.ts";
import { isTestPath } from "../../core/red-flags/test-and-protected-paths.ts";
import type { Run } from "../../core/run/state.ts";
import { skipUnit } from "../../core/run/unit/plan.ts";
import { clipText } from "../../core/text/clip.ts";
import { findComparisonGap } from "./model.ts";

/** Whether unit `i` is the refactoring that makes room for a feature. */
export const isRearrangement = ({ plan }: Run, i: number): boolean =>
  i === 0 && plan.units[i]?.duty?.kind === "refactoring";

export function countRefactoring(election: Election, rules: ElectionRules): CountedElection {
  const { outcome, count } = countUnit(election, rules);
  if (outcome.kind !== "elected") return { outcome, count };
  return { outcome: acceptRefactoring({ ...outcome.won, read: false }), count };
}

/** No vote can excuse a change of behaviour. The tests in its patch are verified with it. */
function acceptRefactoring(won: Winner): UnitOutcome {
  const [changed] = won.changed;
  if (changed)
    return blockElection(`it changes the result of ${clipText(changed.input, 200)}`, won.diff);
  const gap = findComparisonGap(won);
  if (gap) return blockElection(gap, won.diff);
  if (won.flags.length > 0) return blockElection(`it has the red flag ${won.flags[0]}`, won.diff);
  const { code = [], tests = [] } = Object.groupBy(won.code, ({ path }) =>
    isTestPath(path) ? "tests" : "code",
  );
  return { kind: "elected", won: { ...won, code, tests } };
}

/** The program is right without a refactoring, so whatever blocks one only ends it. */
export function skipBlockedRefactorings(run: Run): Run {
  if (run.phase.kind !== "units") return run;
  return run.active.reduce((now, i) => {
    const phase = now.plan.units[i]?.duty?.kind === "refactoring" ? now.units[i]?.phase : undefined;
    return phase?.kind === "blocked" ? skipUnit(now, i, phase.cause) : now;
  }, run);
}
