// When the final pull request offers what a halted backlog has finished.
import { isEveryPartHalted, isHeldUp } from "../../features/backlog/run/offer.ts";
import { hasMergedWork, type Run } from "../run/state.ts";
import { isFinalMerged, plannedUnitCount } from "./state.ts";

/** Whether a backlog has halted with finished issues, which its final pull request then offers. */
export function offersFinishedParts(run: Run): boolean {
  const { started, phase } = run;
  if (!started.backlog || !started.follows || !hasMergedWork(run)) return false;
  if (run.merged >= plannedUnitCount(run) || isFinalMerged(run)) return false;
  // Whoever closes the issue wants no pull request for it.
  if (phase.kind !== "units")
    return phase.kind === "blocked" || (phase.kind === "stopped" && !phase.closing);
  return isEveryPartHalted(run) || isHeldUp(run);
}
