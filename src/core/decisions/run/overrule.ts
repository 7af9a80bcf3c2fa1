// `/quorum choose` on decisions: the answers become a round of remarks for one agent.
import { finalOrNone, takesEarlyAnswers, withUnitForAnswers } from "./between-issues.ts";
import { no, ok, type Result } from "../../kernel.ts";
import { isSingle, withFinal } from "../../pull-request/state.ts";
import type { Event, EventOf } from "../../run/event.ts";
import { allQuestions } from "../../run/question.ts";
import { isGated, isOver, type Run } from "../../run/state.ts";
import { retryUnit } from "../../run/unit/attempts.ts";
import { withUnit } from "../../run/unit/plan.ts";
import { electedPhase } from "../../run/unit/state.ts";
import { readPlanChoice } from "../../open-points/run.ts";
import type { Remark } from "../../review-comments/prompts.ts";
import { queuedBy } from "../../review-comments/run/remarks.ts";
import { fixablePulls, queueRounds } from "../../review-comments/run/rounds.ts";
import {
  answerText,
  namesDecision,
  readAnswers,
  standingAnswer,
  type DecisionAnswer,
  type ListedDecision,
} from "../model.ts";
import { decisionsOnPull, listedDecisions } from "./listed.ts";

type Choice = EventOf<"chosen">;

/** Whether a finished run takes this event. */
export const reopensRun = (run: Run, event: Event): boolean =>
  event.kind === "chosen" && event.reopens === true && run.phase.kind === "done";

/** The unit that could not carry out earlier answers, and takes other words. */
const blockedAnswersIn = ({ active, plan, units }: Run): number | undefined =>
  active.find((i) => plan.units[i]?.carriesAnswers && units[i]?.phase.kind === "blocked");

/** The open pull requests that have decisions, or only the one on which the command stands. */
function pullsFor(run: Run, event: Choice) {
  const isLocal = reopensRun(run, event) || blockedAnswersIn(run) !== undefined;
  const isEarly = takesEarlyAnswers(run) && run.phase.kind !== "stopped" && !isOver(run);
  const open = isLocal || isEarly ? [finalOrNone(run)] : fixablePulls(run);
  // Until a follow-up has a pull request, answers wait under the number of the merged one.
  const merged = isOver(run) || run.phase.kind === "stopped" ? undefined : run.started.followsUp;
  const pulls = merged && open.length === 0 ? [merged.pull] : open;
  return pulls
    .filter((pull) => merged || pull === (event.pull ?? pull))
    .map((pull) => ({ pull, decisions: decisionsOnPull(run, pull, true) }))
    .filter(({ decisions }) => decisions.length > 0);
}

/**
 * The command as it is recorded, or why it cannot be used. Null where it is not about decisions:
 * there are none, or it answers an open question.
 */
export function readOverruling(run: Run, event: Choice): Result<Choice, string> | null {
  const ofPlan = readPlanChoice(run, event);
  if (ofPlan) return ofPlan;
  const [first, ...others] = pullsFor(run, event);
  const isNumbered = namesDecision(event.text);
  if (allQuestions(run).length > 0 && (!first || !isNumbered)) return null;
  if (!first) return isNumbered && !isOver(run) ? no(whyNoDecisions(run, event)) : null;
  if (others.length > 0) {
    const listed = [first, ...others].map(({ pull }) => `#${pull}`).join(" or ");
    return no(`write the command on the pull request that lists the decision, ${listed}`);
  }
  return readChoice({ ...event, pull: first.pull }, first.decisions);
}

/** The command with its answers. */
export function readChoice(
  event: Choice,
  decisions: readonly ListedDecision[],
): Result<Choice, string> {
  const read = readAnswers(event.text, decisions);
  if (!read.ok) return read;
  const answers = read.value.map((one) => ({ ...one, at: event.writtenAt ?? event.at }));
  return ok({ ...event, answers });
}

function whyNoDecisions(run: Run, { reopens }: Choice): string {
  if (run.phase.kind === "stopped") return "the run is stopped. `/quorum retry` resumes it";
  if (!reopens && listedDecisions(run).length === 0 && isGated(run) && run.phase.kind === "units")
    return "the plan is approved already. Write `/quorum` and what should hold, in your own words";
  if (listedDecisions(run).length === 0) return "the run has listed no decision";
  return reopens
    ? "decisions can be overruled once the run is done"
    : "no open pull request lists decisions here. The final one gathers them, with its own numbers";
}

export function remarkOf(run: Run, event: Choice): Remark {
  const { by, at, key = String(at), pull = 0, answers = [] } = event;
  const text = answers.map(answerText).join("\n");
  const commandOn = pull || run.started.issue.number;
  return { key: `choose ${key}`, by: by.login, text, commandOn, answers };
}

export function applyOverruling(run: Run, event: Choice): Run {
  const [{ pull = 0 }, remark] = [event, remarkOf(run, event)];
  const [blocked, before] = [blockedAnswersIn(run), { won: null, phase: null }];
  if (blocked !== undefined) {
    return queueRounds(
      withUnit(run, blocked, retryUnit),
      pull,
      [remark],
      {},
      { unit: blocked, before },
    );
  }
  if (!reopensRun(run, event)) return queueAnswers(run, pull, remark, event);
  const working: Run = { ...run, phase: { kind: "units" } };
  if (isSingle(run)) return queueRounds(reopenOnlyUnit(working), pull, [remark]);
  // No gate follows a local run's branch, so the change is a unit with a gate of its own.
  const begun = withUnitForAnswers(working);
  return queueRounds(begun, pull, [remark], {}, { unit: run.units.length, before });
}

/**
 * Answers that wait for a correction in progress share the next one, and one that is taken back
 * meanwhile costs nothing. Those without a time keep their own rounds.
 */
function queueAnswers(run: Run, pull: number, remark: Remark, event: Choice): Run {
  const last = run.remarks?.rounds.at(-1);
  const waits = last?.pull === pull && last.state === "queued";
  const all = [...(last?.remarks ?? []), remark];
  if (!run.remarks || !waits || all.some(({ answers }) => answers?.[0]?.at === undefined))
    return queueRounds(run, pull, [remark], queuedBy(event));
  const before = { ...run, remarks: { ...run.remarks, rounds: run.remarks.rounds.slice(0, -1) } };
  const standing = new Map(
    decisionsOnPull(before, pull, true).map((one) => [one.says, standingAnswer(one)]),
  );
  const given = all.flatMap(({ answers = [] }) => answers);
  const counts = (one: DecisionAnswer): boolean =>
    one.decision === null ||
    (one === given.findLast(({ decision }) => decision === one.decision) &&
      (one.isKept ?? one.answer !== standing.get(one.decision)));
  const remarks = all.flatMap((one) => {
    const answers = one.answers?.filter(counts) ?? [];
    return answers.some(({ isKept }) => !isKept)
      ? { ...one, answers, text: answers.map(answerText).join("\n") }
      : [];
  });
  return queueRounds(before, pull, remarks, queuedBy(event));
}

/** Puts the unit back to where it was pushed, and had yet to pass its gate. */
function reopenOnlyUnit(run: Run): Run {
  const [state, onto] = [run.units[0], run.branch.head];
  if (state?.phase.kind !== "merged" || !state.phase.won || onto === null) return run;
  const { won, proof, measured, head } = state.phase;
  const push = { head, onto, at: run.at };
  const phase = { ...electedPhase(won), verifiedOnto: onto, proof, measured, push };
  const units = [{ ...state, phase, pushedWon: won, gatePosted: null }];
  return withFinal(
    { ...run, units, active: [0], merged: 0 },
    { number: undefined, stage: "draft" },
  );
}
