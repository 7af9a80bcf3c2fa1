// When a backlog offers what it has finished, and what of that people no longer want.
import { isFinalMerged, plannedUnitCount } from "../../../core/pull-request/state.ts";
import { hasMergedWork, type Run } from "../../../core/run/state.ts";
import { isStarved } from "../../child-runs/run/budget.ts";
import { partsAtWork } from "./parts.ts";

/** Whether it has halted with finished issues, which its final pull request then offers. */
export function offersFinishedParts(run: Run): boolean {
  const { started, phase, units, active } = run;
  if (!started.backlog || !started.follows || !hasMergedWork(run)) return false;
  if (run.merged >= plannedUnitCount(run) || isFinalMerged(run)) return false;
  // Whoever closes the issue wants no pull request for it.
  if (phase.kind !== "units")
    return phase.kind === "blocked" || (phase.kind === "stopped" && !phase.closing);
  return active.length > 0 && partsAtWork(run).every((i) => isStarved(run, units[i]));
}

/** Each of these asks for an approving review. */
export const calledOffReasons = ({ lateChanges }: Run): readonly string[] =>
  (lateChanges?.calledOff ?? []).map(
    ({ part, because }) => `#${part} was built into this pull request, but ${because}`,
  );
