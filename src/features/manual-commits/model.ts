// Manual commits: what people pushed to a unit's branch, as the journal records it.
import type { Sha } from "../../core/kernel.ts";
import type { ManualCommit } from "../../core/patch/manual-commit.ts";
import type { FlaggedLine } from "../../core/red-flags/flag.ts";

/** A branch that people changed. The unit's change is the difference from `base` to `head`. */
export interface ManualChange {
  readonly head: Sha;
  /** The merge base of `head` and the target branch. */
  readonly base: Sha;
  /** Oldest first; for display only. */
  readonly commits: readonly ManualCommit[];
  /** Red flags on what people changed: those that need an approval, and those only shown. */
  readonly flags: readonly string[];
  readonly warned: readonly string[];
  readonly flagged?: readonly FlaggedLine[];
  /** A changed path that trees leave out, so that a rebuild would lose it. */
  readonly unreadable: string | null;
}
