// Answers that come while a backlog is under way. They become one more unit on its run branch, so
// that the later issues are built on them.
import type { Remark } from "../../review-comments/prompts.ts";
import { amendmentUnitOf, requestForAnswers } from "../../final-pull-request/run/amendments.ts";
import { finalNumberOf, plannedUnitCount, raisedDecisionsOf } from "../../pull-request/state.ts";
import type { Run } from "../../run/state.ts";
import { unitAtStart } from "../../run/unit/attempts.ts";
import { startReadyUnits, withUnitPlan } from "../../run/unit/plan.ts";
import { answerText, type DecisionAnswer } from "../model.ts";
import { listedDecisions } from "./listed.ts";

/** Whether a backlog has unfinished issues, and has shown decisions all the same. */
export const takesEarlyAnswers = (run: Run): boolean =>
  run.started.backlog !== undefined &&
  run.merged < plannedUnitCount(run) &&
  raisedDecisionsOf(run).length > 0;

/** Requests wait under this number for a final pull request that does not exist yet. */
export const finalOrNone = (run: Run): number => finalNumberOf(run) ?? 0;

/** Runs after each event. */
export function moveAnswersToFinal(run: Run): Run {
  const [{ remarks }, pull] = [run, finalNumberOf(run)];
  if (!run.started.backlog || !pull || !remarks?.rounds.some((one) => one.pull === 0)) return run;
  const rounds = remarks.rounds.map((one) => (one.pull === 0 ? { ...one, pull } : one));
  return { ...run, remarks: { ...remarks, rounds } };
}

/**
 * The remark without its answers about an issue that was left out since, or a point that is settled
 * now. Null if it then asks for nothing.
 */
export function withoutMootAnswers(run: Run, remark: Remark): Remark | null {
  const listed = listedDecisions(run).map(({ says }) => says);
  const answers = remark.answers?.filter(({ decision }) => !decision || listed.includes(decision));
  if (!answers || answers.length === remark.answers?.length) return remark;
  const text = answers.map(answerText).join("\n");
  return answers.some(({ isKept }) => !isKept) ? { ...remark, answers, text } : null;
}

/** One correction at a time, and only of code that is on the run branch. */
export function mayCarryAnswers(run: Run, answers: readonly DecisionAnswer[]): boolean {
  const issues = listedDecisions(run)
    .filter(({ says }) => answers.some(({ decision }) => decision === says))
    .map(({ issue }) => issue);
  const isAwaited = (i: number): boolean => {
    const { issue = 0, carriesAnswers } = run.plan.units[i] ?? {};
    return carriesAnswers ?? issues.includes(issue);
  };
  return run.phase.kind === "units" && !run.active.some(isAwaited);
}

/** The run with a last unit that carries out answers, and has a gate of its own. */
export function withUnitForAnswers(run: Run): Run {
  const unit = { ...amendmentUnitOf(run, requestForAnswers(run)), carriesAnswers: true } as const;
  const state = { ...unitAtStart(unit, run.started.config.limits.attemptsMax), rebriefed: true };
  const plan = { ...run.plan, units: [...run.plan.units, unit] };
  return startReadyUnits(withUnitPlan(run, plan, [...run.units, state]));
}
