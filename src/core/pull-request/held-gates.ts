// A bug may keep a run from knowing what people have asked for. The engine then replaces its gates
// with "No verdict", and the run posts them again once that failure is cleared.
import type { Instant, Sha } from "../kernel.ts";
import { whyGatesAreHeld } from "../run/failed-action-retries.ts";
import { runBranch } from "../run/names.ts";
import { isOver, type Run } from "../run/state.ts";
import { withUnit } from "../run/unit/plan.ts";
import { forgetFinalCi, pollFinalNow } from "./ready-for-review.ts";
import { plannedUnitCount, withReadyFinal, type PullPlace } from "./state.ts";

/**
 * Wherever a gate may have passed. What the run knows of its posted gates is left aside, because
 * the event that the state lacks may be just that of a pass.
 */
export function gatedHeads(run: Run): readonly { place: PullPlace; head: Sha }[] {
  const { started, branch, final, units, active } = run;
  if (isOver(run) || started.repository === null || started.check) return [];
  const ofUnits = active.flatMap((place) => {
    const { pull, branch: head } = units[place] ?? {};
    return pull && head ? { place, head } : [];
  });
  const isWhole = run.merged > 0 && run.merged >= plannedUnitCount(run);
  const hasFinal = branch.name === runBranch(started) && (!!final.number || isWhole);
  return hasFinal && branch.head ? [...ofUnits, { place: "final", head: branch.head }] : ofUnits;
}

/** Reviews may have come meanwhile, so each pull request is read before its gate can pass. */
export function releaseHeldGates(before: Run, after: Run, at: Instant): Run {
  if (whyGatesAreHeld(before) === undefined || whyGatesAreHeld(after) !== undefined) return after;
  return gatedHeads(after).reduce((run, { place, head }) => {
    if (place === "final") {
      const unread = pollFinalNow(forgetFinalCi(run), at);
      return withReadyFinal(unread, { gate: { head, standing: "unknown" } });
    }
    return withUnit(run, place, ({ phase, ...state }) => ({
      ...state,
      phase: phase.kind === "elected" ? { ...phase, status: null } : phase,
      gatePosted: { head, conclusion: "unknown" },
    }));
  }, after);
}
