// An approval counts only for a brief that its author could have read.
import type { Instant } from "../../../core/kernel.ts";
import type { Sent } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import type { Planning } from "../model/event.ts";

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

/** Notes when a brief began to wait for approval. Runs of earlier versions keep no such time. */
export function withBriefTime(before: Run, after: Run, at: Instant): Run {
  if (after.phase.kind !== "approval" || !after.started.notifies) return after;
  const { kind } = "resume" in before.phase ? before.phase.resume : before.phase;
  return kind === "approval" ? after : { ...after, briefAt: at };
}

/** Whether the brief came, or was changed by others, after what the sender could see. */
export function isUnseen({ planning, phase, briefAt }: Run, { by, writtenAt }: Sent): boolean {
  if (phase.kind !== "approval" || writtenAt === undefined) return false;
  const others = (planning?.replacements ?? []).filter((one) => one.by !== by.id);
  const times = [briefAt ?? 0, ...others.map((one) => one.shownAt ?? Infinity)];
  return times.some((at) => writtenAt + secondMs <= at);
}
