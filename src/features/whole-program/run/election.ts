// How the election of a unit with a duty differs from the usual one.
import type { Duty } from "../../../core/brief/brief.ts";
import {
  countUnit,
  type CountedElection,
  type ElectionRules,
} from "../../../core/election/decide.ts";
import { awaitTasks, observationOf, type Election } from "../../../core/election/election.ts";
import { emptyCount } from "../../../core/election/outcome.ts";
import { panelOf } from "../../../core/election/samples.ts";
import type { Run } from "../../../core/run/state.ts";
import { dutyOf } from "../../../core/run/unit/terms.ts";
import { countRefactoring } from "../../layout/run.ts";
import { branchVersion, decideRound } from "../model/conformance-round.ts";
import {
  hasLeadAuthor,
  runsScripts,
  scriptedRequirements,
  suitesWith,
  testBatches,
} from "./closing-units.ts";

/** Null if unit `i` has no duty. */
export function countDutyElection(
  run: Run,
  i: number,
  election: Election,
  rules: ElectionRules,
): CountedElection | null {
  const duty = dutyOf(run, run.plan.units[i]);
  if (!duty) return null;
  if (duty.kind === "refactoring") return countRefactoring(run, election, rules);
  const early =
    duty.kind === "conformance" ? roundOf(run, election) : recheckFix(run, i, duty, election);
  if (early) return { outcome: early, count: emptyCount };
  const { outcome, count } = countUnit(election, rules);
  if (outcome.kind !== "elected") return { outcome, count };
  // Every solution that counts has shown in its try that it fulfils the duty.
  const won = { ...outcome.won, read: duty.kind === "readme" && !runsScripts(run) };
  return { outcome: { ...outcome, won }, count };
}

const roundOf = (run: Run, election: Election) =>
  decideRound(election, {
    batches: testBatches(run).length,
    measures: scriptedRequirements(run).length,
    ballots: panelOf(run.started.config.vote.ballots),
    plansRefactorings: run.started.sandboxed,
    hasLead: hasLeadAuthor(run),
    last: run.features.wholeProgram?.last,
  });

/** Before a fix is tried again, its cases are run: other units may have made them pass. */
function recheckFix(
  run: Run,
  i: number,
  duty: Duty,
  election: Election,
): CountedElection["outcome"] | null {
  if (duty.kind !== "fix" || run.units[i]?.attempt === 1) return null;
  const version = branchVersion("recheck");
  const passed = observationOf(election, version.key)?.suites.flatMap((one) => one.passed);
  if (!passed)
    return awaitTasks([], [{ version, scripts: [], suites: suitesWith(run, duty.cases) }]);
  const isFixed = duty.cases.every((name) => passed.includes(name));
  return isFixed ? { kind: "skipped", cause: "another unit fixed its failures" } : null;
}
