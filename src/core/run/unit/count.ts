// Counts a unit's open election under the current rules. That says what is due: more samples, or
// the record of the outcome. The fold never counts, so these rules can change between releases.
import { decisionsBefore } from "../../decisions/run/listed.ts";
import { countRefactoring } from "../../../features/layout/run.ts";
import { proofRules } from "../../../features/proofs/run.ts";
import { decideBrief } from "../../election/briefs.ts";
import { countUnit, type CountedElection, type ElectionRules } from "../../election/decide.ts";
import { emptyElection, type Election } from "../../election/election.ts";
import { majorityOf } from "../../election/samples.ts";
import { writesEarlySolutions } from "../early-solutions.ts";
import { isSolvedOnce } from "../number-of-solvers.ts";
import { originOf } from "../sample-origin.ts";
import type { Run } from "../state.ts";
import { revisionOf } from "./revision.ts";
import { testWriters, unitContext, usesSandbox } from "./terms.ts";
import { electionPhaseOf } from "./state.ts";

export function electionRulesOf(run: Run, i: number): ElectionRules {
  const { unit } = unitContext(run, i);
  const { config } = run.started;
  const observes = usesSandbox(run);
  // A brief that was written beside the base's tests may name tests that nothing can run.
  const areUnrunnable = run.baseTests.findings?.test.isBuildOnly;
  const hasTests = unit.tests.length > 0 && !areUnrunnable;
  const revises = revisionOf(run, i);
  // Work that was done in a hurry always gets a vote, however small it is.
  // So does a patch that was expected to be large, and has no second solution to agree with.
  const isHurried = run.spend.wasExaminerHurried ?? run.spend.wasSolverHurried ?? false;
  const hasOneSolver = isSolvedOnce(run, unit, writesEarlySolutions(run));
  const approvalsMin = isHurried || hasOneSolver ? 1 : 0;
  return {
    rule: hasOneSolver ? { ...run.rule, unanimous: 1, strataMin: 1 } : run.rule,
    ...(hasTests ? testWriters(config) : { testAuthors: 0, withTests: false }),
    countsAnswers: observes && config.shortPrompts === true,
    approvalsMin: config.vote.ballots === null ? approvalsMin : majorityOf(config.vote.ballots),
    // An examiner who was hurried has not searched deeply.
    repeatLead: config.vote.repeatLead || run.spend.wasExaminerHurried === true,
    observes,
    originOf: (sample) => originOf(run.started, sample),
    listed: decisionsBefore(run, i),
    ...(revises && { revises }),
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
  const counted = (run.plan.units[i]?.duty?.kind === "refactoring" ? countRefactoring : countUnit)(
    election,
    rules,
  );
  // `emptyElection` is shared by all units, whose rules differ, so its result is not cached.
  if (election !== emptyElection) counts.set(election, counted);
  return counted;
}

/** What the election of the run's brief, or of a unit's new one, waits for or has come to. */
export const countBrief = (run: Run, election: Election) =>
  decideBrief(
    election,
    run.started.config.vote,
    run.units.length === 0 && writesEarlySolutions(run),
  );
