// `/quorum choose` on decisions: the answers become a round of remarks for one agent.
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Event, EventOf } from "../../../core/run/event.ts";
import { allQuestions } from "../../../core/run/question.ts";
import { isOver, type Run } from "../../../core/run/state.ts";
import { retryUnit, unitAtStart } from "../../../core/run/unit/attempts.ts";
import { startReadyUnits, withUnit, withUnitPlan } from "../../../core/run/unit/plan.ts";
import { electedPhase } from "../../../core/run/unit/state.ts";
import { amendmentUnitOf, requestForAnswers } from "../../final-pull-request/run/amendments.ts";
import { fixablePulls, queueRounds } from "../../review-comments/run/rounds.ts";
import { answerText, namesDecision, readAnswers } from "../model.ts";
import { listedDecisions } from "./listed.ts";

type Choice = EventOf<"chosen">;

/** Whether a finished run takes this event. */
export const reopensRun = (run: Run, event: Event): boolean =>
  event.kind === "chosen" && event.reopens === true && run.phase.kind === "done";

/** The unit of a local run that could not carry out earlier answers, and takes other words. */
const blockedAnswersIn = ({ active, plan, units }: Run): number | undefined =>
  active.find((i) => plan.units[i]?.carriesAnswers && units[i]?.phase.kind === "blocked");

/** The open pull requests that have decisions, or only the one on which the command stands. */
function pullsFor(run: Run, event: Choice) {
  const isLocal = reopensRun(run, event) || blockedAnswersIn(run) !== undefined;
  const pulls = isLocal ? [run.final?.pull ?? 0] : fixablePulls(run);
  return pulls
    .filter((pull) => pull === (event.pull ?? pull))
    .map((pull) => {
      const unit = run.single ? undefined : run.active.find((i) => run.units[i]?.pull === pull);
      return { pull, decisions: listedDecisions(run, unit, true) };
    })
    .filter(({ decisions }) => decisions.length > 0);
}

/**
 * The command as it is recorded, or why it cannot be used. Null where it is not about decisions:
 * there are none, or it answers an open question.
 */
export function readOverruling(run: Run, event: Choice): Result<Choice, string> | null {
  const [first, ...others] = pullsFor(run, event);
  const isNumbered = namesDecision(event.text);
  if (allQuestions(run).length > 0 && (!first || !isNumbered)) return null;
  if (!first) return isNumbered && !isOver(run) ? no(whyNoDecisions(run, event)) : null;
  if (others.length > 0) {
    const listed = [first, ...others].map(({ pull }) => `#${pull}`).join(" or ");
    return no(`write the command on the pull request that lists the decision, ${listed}`);
  }
  const answers = readAnswers(event.text, first.decisions);
  return answers.ok ? ok({ ...event, pull: first.pull, answers: answers.value }) : answers;
}

function whyNoDecisions(run: Run, { reopens }: Choice): string {
  if (run.phase.kind === "stopped") return "the run is stopped. `/quorum retry` resumes it";
  if (listedDecisions(run).length === 0) return "the run has listed no decision";
  return reopens
    ? "decisions can be overruled once the run is done"
    : "no open pull request lists decisions here. The final one gathers them, with its own numbers";
}

export function applyOverruling(run: Run, event: Choice): Run {
  const { by, at, key = String(at), pull = 0, answers = [] } = event;
  const text = answers.map(answerText).join("\n");
  const commandOn = pull || run.started.issue.number;
  const remark = { key: `choose ${key}`, by: by.login, text, commandOn, answers };
  const [blocked, before] = [blockedAnswersIn(run), { won: null, phase: null }];
  if (blocked !== undefined) {
    return queueRounds(withUnit(run, blocked, retryUnit), pull, [remark], {
      unit: blocked,
      before,
    });
  }
  if (!reopensRun(run, event)) return queueRounds(run, pull, [remark]);
  const working: Run = { ...run, phase: { kind: "units" } };
  if (run.single) return queueRounds(reopenOnlyUnit(working), pull, [remark]);
  // No gate follows a local run's branch, so the change is a unit with a gate of its own.
  const unit = { ...amendmentUnitOf(run, requestForAnswers(run)), carriesAnswers: true } as const;
  const state = { ...unitAtStart(unit, run.started.config.limits.attemptsMax), rebriefed: true };
  const plan = { ...run.plan, units: [...run.plan.units, unit] };
  const begun = startReadyUnits(withUnitPlan(working, plan, [...run.units, state]));
  return queueRounds(begun, pull, [remark], {
    unit: run.units.length,
    before,
  });
}

/** Puts the unit back to where it was pushed, and had yet to pass its gate. */
function reopenOnlyUnit(run: Run): Run {
  const [state, onto] = [run.units[0], run.branch.head];
  if (state?.phase.kind !== "merged" || !state.phase.won || onto === null) return run;
  const { won, proof, measured, head } = state.phase;
  const push = { head, onto, at: run.at };
  const phase = { ...electedPhase(won), verifiedOnto: onto, proof, measured, push };
  const units = [{ ...state, phase, pushedWon: won, gatePosted: null }];
  return { ...run, units, active: [0], merged: 0, final: null };
}
