// Counts a unit's open election under the current rules. That says what is due: more samples, or
// the record of the outcome. The fold never counts, so these rules can change between releases.
import { isNewCode } from "../../../features/modules/model/brief.ts";
import { proofRules } from "../../../features/proofs/run.ts";
import { openRounds } from "../../../features/review-comments/run/remarks.ts";
import { countDutyElection } from "../../../features/whole-program/run/election.ts";
import { countUnit, type CountedElection, type ElectionRules } from "../../election/decide.ts";
import { emptyElection, type Election } from "../../election/election.ts";
import { originOf } from "../sample-origin.ts";
import type { Run } from "../state.ts";
import { requirementsOf, testWriters, unitContext, usesSandbox } from "./terms.ts";
import { electionPhaseOf } from "./state.ts";

export function electionRulesOf(run: Run, i: number): ElectionRules {
  const { unit } = unitContext(run, i);
  const { config, issue, solvesIndependently } = run.started;
  const observes = usesSandbox(run);
  // A brief that was written beside the base's tests may name tests that nothing can run.
  const areUnrunnable = solvesIndependently && run.findings?.test.isBuildOnly;
  const hasTests = unit.tests.length > 0 && !areUnrunnable;
  return {
    rule: run.rule,
    ...(hasTests ? testWriters(config) : { testAuthors: 0 }),
    scripts: observes ? config.vote.scripts : 0,
    ballots: config.vote.ballots,
    observes,
    isNew: isNewCode(unit),
    issue,
    read: openRounds(run, i).length > 0 || requirementsOf(run, i).some(({ read }) => read),
    examples: requirementsOf(run, i).flatMap(({ example }) => example ?? []),
    originOf: (sample) => originOf(run.started, sample),
    // No script shows whether tests are good, or whether a rewritten snapshot is right.
    ...(unit.onlyTests && { scripts: 0, read: true }),
    ...(unit.generate !== undefined && { read: true }),
    ...proofRules(run, unit),
  };
}

const counts = new WeakMap<Election, CountedElection>();

/** Null unless unit `i` is electing its code. Worked out once, though every model call asks. */
export function countElection(run: Run, i: number): CountedElection | null {
  const phase = electionPhaseOf(run.units[i]);
  if (phase?.kind !== "voting") return null;
  const { election } = phase;
  const known = counts.get(election);
  if (known) return known;
  const rules = electionRulesOf(run, i);
  const counted = countDutyElection(run, i, election, rules) ?? countUnit(election, rules);
  // `emptyElection` is shared by all units, whose rules differ, so its result is not cached.
  if (election !== emptyElection) counts.set(election, counted);
  return counted;
}
