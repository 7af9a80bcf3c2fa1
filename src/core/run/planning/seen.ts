// An approval counts only for a brief that its author could have read.
import type { Instant } from "../../kernel.ts";
import type { Sent } from "../event.ts";
import type { Run } from "../state.ts";
import type { Planning } from "./event.ts";

/** The run with more to say about its planning. */
export const withPlanning = (run: Run, more: Partial<Planning>): Run => ({
  ...run,
  planning: { replacements: [], note: "", ...run.planning, ...more },
});

/** Notes that this revision has another brief. @param by see `Replacement`. */
export function replaced(run: Run, by: number | null): Run {
  const earlier = by === null ? [] : (run.planning?.replacements ?? []);
  return withPlanning(run, { replacements: [...earlier, { revision: run.revision, by }] });
}

/** The status comment shows this revision. */
export function shown(run: Run, revision: number, at: Instant): Run {
  if (!run.planning) return run;
  const replacements = run.planning.replacements.map((one) =>
    one.revision <= revision ? { shownAt: at, ...one } : one,
  );
  return withPlanning(run, { replacements });
}

/** GitHub gives the time of a comment in whole seconds. */
const secondMs = 1000;

/** Whether the brief changed, by others than the sender, after what the sender could see. */
export const isUnseen = ({ planning, phase }: Run, { by, writtenAt }: Sent): boolean =>
  phase.kind === "approval" &&
  writtenAt !== undefined &&
  (planning?.replacements ?? []).some(
    (one) => one.by !== by.id && writtenAt + secondMs <= (one.shownAt ?? Infinity),
  );
