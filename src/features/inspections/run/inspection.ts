// What both kinds of inspection share. One that changes nothing leaves the pull request as it was.
import { hasLostVote } from "../../../core/election/outcome.ts";
import { pathsChanged } from "../../../core/election/revision.ts";
import { amendedMergeOf, withReadyFinal } from "../../../core/pull-request/state.ts";
import { isActionOfUnit } from "../../../core/run/action.ts";
import { retriesMax } from "../../../core/run/failed-action-retries.ts";
import type { Run } from "../../../core/run/state.ts";
import { withUnit } from "../../../core/run/unit/plan.ts";
import { winnerOf, type UnitState } from "../../../core/run/unit/state.ts";
import { withdrawAmendments } from "../../../core/final-pull-request/run/amendments.ts";
import type { Inspection } from "../model.ts";

/** It changes when a person pushes, or has something changed. */
export function periodOf({ branch, remarks }: Run): string {
  const requested = remarks?.rounds.filter(({ outcome }) => outcome?.kind === "pushed") ?? [];
  return `${branch.foreign[0] ?? ""} ${requested.length}`;
}

type OfFindings = Extract<Inspection, { of: "findings" }>;

export const findingsOf = (state: UnitState | undefined): OfFindings | undefined =>
  state?.inspection?.of === "findings" ? state.inspection : undefined;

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
