// CI runs what is pushed. Where it has secrets, flagged code therefore waits for a person before
// its push, and not only before its merge.
import type { Winner } from "../election/outcome.ts";
import { digest } from "../kernel.ts";
import type { Edit } from "../patch/edit.ts";
import { isRiskyToRun } from "../red-flags/doubts.ts";
import type { FlaggedLine } from "../red-flags/flag.ts";
import type { EventOf } from "../run/event.ts";
import { withCiHistory, type Run } from "../run/state.ts";
import { markStatusStale } from "../run/unit/plan.ts";
import { electedPhaseOf, type UnitState } from "../run/unit/state.ts";
import { usesSandbox } from "../run/unit/terms.ts";
import { forwardByName } from "../run/child-runs.ts";
import { featureFlags } from "../pull-request/doubts.ts";

export interface HeldPush {
  /** What `/quorum approve` calls it. Any other code has another name. */
  readonly name: string;
  readonly flags: readonly string[];
  readonly lines: readonly FlaggedLine[];
  readonly edits: readonly Edit[];
}

/** No package is expected to have such a name. */
export const isPushName = (name: string): boolean => /^push_[\da-f]{10}$/u.test(name);

/** The secrets of other systems than GitHub Actions cannot be seen, so they are assumed. */
export const ciWithSecretsOf = (started: Run["started"]): readonly string[] => [
  ...(started.workflowsWithSecrets ?? []),
  ...(started.activeCi ?? []),
];

/**
 * Null if the patch may be pushed.
 * @param unit the one that it is for, whose new packages are pushed with it.
 */
export function heldPushOf(
  { started, ci }: Run,
  patch: Pick<Winner, "code" | "tests" | "flags" | "flagged">,
  unit: UnitState | undefined,
): HeldPush | null {
  if (ciWithSecretsOf(started).length === 0) return null;
  const flags = [...patch.flags, ...featureFlags(unit)].filter(isRiskyToRun);
  if (flags.length === 0) return null;
  const edits = [...patch.code, ...patch.tests];
  const name = `push_${digest(JSON.stringify(edits)).slice(0, 10)}`;
  const lines = (patch.flagged ?? []).filter(({ id }) => flags.includes(id));
  return ci.approvedPushes?.includes(name) ? null : { name, flags, lines, edits };
}

/** Nobody is asked about a winner before it has passed in the sandbox. */
export function heldPushOfUnit(run: Run, i: number): HeldPush | null {
  const phase = electedPhaseOf(run.units[i]);
  if (!phase?.won || phase.push || (usesSandbox(run) && phase.verifiedOnto === null)) return null;
  return heldPushOf(run, phase.won, run.units[i]);
}

export function approvePushes(run: Run, event: EventOf<"approved">): Run {
  const names = event.packages ?? [];
  const approvedPushes = [...(run.ci.approvedPushes ?? []), ...names];
  return forwardByName(markStatusStale(withCiHistory(run, { approvedPushes })), names, event);
}
