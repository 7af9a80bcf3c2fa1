// When the findings of a review bot get a round, and when they are answered.
import {
  baseReadingOf,
  botReviewOf,
  isMergingBase,
  problemOf,
  withReadyFinal,
} from "../../../core/pull-request/state.ts";
import { keyOf, type TimedAction } from "../../../core/run/action.ts";
import type { EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Transitions } from "../../../core/run/transition.ts";
import { withUnit } from "../../../core/run/unit/plan.ts";
import type { UnitState } from "../../../core/run/unit/state.ts";
import { usesSandbox } from "../../../core/run/unit/terms.ts";
import { startAmendment } from "../../../core/final-pull-request/run/amendments.ts";
import { hasPendingDemand, hasUnreadMessage } from "../../../core/messages/run/state.ts";
import type { Remark } from "../../../core/review-comments/prompts.ts";
import { placesOf } from "../../../core/review-comments/run/remarks.ts";
import type { InspectionEvent } from "../events.ts";
import { findingsOf, periodOf } from "./inspection.ts";

/** People come first, and a claim can only be tried in the sandbox. */
export function mayTryFindings(run: Run): boolean {
  const { started, phase } = run;
  const isWanted = started.config.pulls?.botFindings !== false && usesSandbox(run);
  const isAtRest = phase.kind === "review" && !isMergingBase(run) && !problemOf(run);
  const isWithPeople = hasPendingDemand(run) || hasUnreadMessage(run);
  return isWanted && isAtRest && !isWithPeople && !baseReadingOf(run)?.queue?.isQueued;
}

/** A bot reviews each new commit, also the one that corrects its findings. That gets no round. */
export function mayBeTried(run: Run, { by }: Remark): boolean {
  const earlier = run.units.map(findingsOf).filter((one) => one?.period === periodOf(run));
  return !earlier.some((one) => one?.findings.some((finding) => finding.by === by));
}

function inspectFindings(run: Run, { review, findings }: EventOf<"findingsRead">): Run {
  if (!mayTryFindings(run)) return run;
  const noted = withReadyFinal(run, { botReview: review });
  if (findings.length === 0) return noted;
  const tests = run.plan.units.flatMap((one) => one.tests).slice(0, 6);
  return startAmendment(noted, {
    title: "Correct what a review bot found",
    asks: "The change for the issue is made. Correct the findings that are true, and nothing else.",
    files: [...new Set([...placesOf(findings), ...tests])],
    inspection: { of: "findings", findings, period: periodOf(run), replied: 0 },
  });
}

/** The corrector's notes on the findings of an inspection that has ended; none if it failed. */
export const notesOn = (state: UnitState | undefined) =>
  state?.phase.kind === "merged"
    ? (findingsOf(state)?.notes ?? state.phase.won?.notes?.code)
    : undefined;

export function findingActions(run: Run): TimedAction[] {
  if (!botReviewOf(run) || ["stopped", "failed"].includes(run.phase.kind)) return [];
  return run.units.flatMap((state, unit): TimedAction[] => {
    const { findings = [], replied: nth = 0 } = findingsOf(state) ?? {};
    return notesOn(state) && nth < findings.length
      ? [[{ kind: "answerFinding", unit, nth }, 0]]
      : [];
  });
}

const recordFindingReply = (run: Run, { unit, nth }: EventOf<"findingAnswered">): Run =>
  withUnit(run, unit, (state) => {
    const inspection = findingsOf(state);
    return inspection ? { ...state, inspection: { ...inspection, replied: nth + 1 } } : state;
  });

export const inspectionTransitions: Transitions<InspectionEvent> = {
  findingsRead: { apply: inspectFindings, settles: null },
  findingAnswered: {
    apply: recordFindingReply,
    settles: (key, event) => key === keyOf({ ...event, kind: "answerFinding" }),
  },
};
