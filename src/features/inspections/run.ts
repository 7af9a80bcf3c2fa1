// When an inspection starts, and how one that changes nothing leaves the pull request as it was.
import { hasLostVote } from "../../core/election/outcome.ts";
import { pathsChanged } from "../../core/election/revision.ts";
import {
  amendedMergeOf,
  baseReadingOf,
  botReviewOf,
  isMergingBase,
  problemOf,
  withReadyFinal,
  type BaseMerge,
} from "../../core/pull-request/state.ts";
import type { TimedAction } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { isActionOfUnit, retriesMax } from "../../core/run/failed-action-retries.ts";
import type { Run } from "../../core/run/state.ts";
import { withUnit } from "../../core/run/unit/plan.ts";
import { winnerOf, type UnitState } from "../../core/run/unit/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { startAmendment, withdrawAmendments } from "../final-pull-request/run/amendments.ts";
import { hasPendingDemand, hasUnreadMessage } from "../messages/run/state.ts";
import type { Remark } from "../review-comments/prompts.ts";
import { placesOf } from "../review-comments/run/remarks.ts";
import type { MergeInspection } from "./model.ts";

/** People come first, and a claim can only be tried in the sandbox. */
export function mayTryFindings(run: Run): boolean {
  const { started, phase } = run;
  const isWanted = started.config.pulls?.botFindings !== false && usesSandbox(run);
  const isAtRest = phase.kind === "review" && !isMergingBase(run) && !problemOf(run);
  const isWithPeople = hasPendingDemand(run) || hasUnreadMessage(run);
  return isWanted && isAtRest && !isWithPeople && !baseReadingOf(run)?.queue?.isQueued;
}

function periodOf({ branch, remarks }: Run): string {
  const requested = remarks?.rounds.filter(({ outcome }) => outcome?.kind === "pushed") ?? [];
  return `${branch.foreign[0] ?? ""} ${requested.length}`;
}

const findingsOf = (state: UnitState | undefined) =>
  state?.inspection?.of === "findings" ? state.inspection : undefined;

/** A bot reviews each new commit, also the one that corrects its findings. That gets no round. */
export function mayBeTried(run: Run, { by }: Remark): boolean {
  const earlier = run.units.map(findingsOf).filter((one) => one?.period === periodOf(run));
  return !earlier.some((one) => one?.findings.some((finding) => finding.by === by));
}

export function inspectFindings(run: Run, { review, findings }: EventOf<"findingsRead">): Run {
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

/** A busy base branch must not use up the budget. Two files with one number always get a look. */
const mergesPerPeriod = 3;

/** Null if the merge is pushed without a look. */
export function inspectMerge(run: Run, merges: BaseMerge, merge: MergeInspection): Run | null {
  const period = periodOf(run);
  const earlier = run.units.filter(
    ({ inspection }) => inspection?.of === "merge" && inspection.period === period,
  );
  if (earlier.length >= mergesPerPeriod && !baseReadingOf(run)?.collides) return null;
  return startAmendment(run, {
    title: `Merge ${run.started.base.branch} and adapt to it`,
    asks: "The change for the issue was merged with newer work. Make both hold, and nothing else.",
    merges,
    inspection: { ...merge, period },
  });
}

/** Withdraws an inspection that has no correction to push. Runs after each event. */
export function settleInspection(run: Run): Run {
  const unit = run.active.find((i) => run.units[i]?.inspection) ?? -1;
  const state = run.units[unit];
  if (!state?.inspection) return run;
  const [{ phase }, won, tried] = [state, winnerOf(state), findingsOf(state)];
  if (won && pathsChanged(null, won).length === 0) {
    const noted = tried && { inspection: { ...tried, notes: won.notes?.code ?? {} } };
    const unchanged = withUnit(run, unit, () => ({ ...state, ...noted }));
    return withdraw(unchanged, unit, "no change was needed");
  }
  const { inspection } = state;
  function giveUp(from: Run, failure: string): Run {
    const noted = (one: UnitState) => ({ ...one, inspection: { ...inspection, failure } });
    return withdraw(withUnit(from, unit, noted), unit, failure);
  }
  if (won && hasLostVote(won)) return giveUp(run, "the voter refused the correction");
  if (phase.kind === "blocked") return giveUp(run, phase.cause);
  const hasHaltedRun = [...run.retries].some(
    ([key, { lasting, times }]) =>
      isActionOfUnit(key, { unit }) && (lasting || times >= retriesMax),
  );
  return run.phase.kind === "blocked" && hasHaltedRun
    ? giveUp({ ...run, phase: run.phase.resume }, run.phase.cause)
    : run;
}

/** The merge that was looked at has been verified, so it is pushed as it is. */
function withdraw(run: Run, unit: number, because: string): Run {
  const [inspection, merge] = [run.units[unit]?.inspection, amendedMergeOf(run)];
  const retries = new Map([...run.retries].filter(([key]) => !isActionOfUnit(key, { unit })));
  const after = withdrawAmendments({ ...run, retries }, because);
  const holds = inspection?.of === "merge" && inspection.head === run.branch.head;
  return merge && holds ? withReadyFinal(after, { update: { ...merge, isVerified: true } }) : after;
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

export const recordFindingReply = (run: Run, { unit, nth }: EventOf<"findingAnswered">): Run =>
  withUnit(run, unit, (state) => {
    const inspection = findingsOf(state);
    return inspection ? { ...state, inspection: { ...inspection, replied: nth + 1 } } : state;
  });
