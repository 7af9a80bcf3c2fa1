// The branch that units are merged into, and the heads that it is known to have had.
import type { Reading } from "../../features/measurements/model.ts";
import type { Instant, Sha } from "../kernel.ts";

const headsMax = 64;

/** The integration branch, or the base branch when units merge straight into it. */
export interface RunBranch {
  readonly name: string;
  /** When it was opened or created again; 0 before. */
  readonly openedAt: Instant;
  readonly head: Sha | null;
  /** Known heads, newest first, at most 64: a read that shows an older one lags. */
  readonly heads: readonly Sha[];
  readonly lost: boolean;
  /** Heads that somebody else moved it to, but for merges of units: at most 64. */
  readonly foreign: readonly Sha[];
}

/** The run branch with a new head, which was read or made. */
export const movedTo = (branch: RunBranch, head: Sha): RunBranch => ({
  ...branch,
  head,
  heads: [head, ...branch.heads].slice(0, headsMax),
  lost: false,
});

/** The run branch where somebody else has moved it to. */
export const movedBy = (branch: RunBranch, head: Sha): RunBranch => ({
  ...movedTo(branch, head),
  foreign: [head, ...branch.foreign].slice(0, headsMax),
});

/** The run branch after a merge of ours, and after whatever somebody else has put on top of it. */
export function mergedInto(branch: RunBranch, commit: Sha, head: Sha): RunBranch {
  const known = branch.heads.includes(head);
  const foreign = branch.foreign.filter((one) => one !== commit);
  if (known) return { ...branch, foreign };
  const own = { ...branch, foreign };
  return head === commit ? movedTo(own, head) : movedBy(own, head);
}

/** What the `measures` commands gave on the finished run branch. */
export interface BranchMeasurement {
  readonly head: Sha;
  readonly found: readonly Reading[];
  /** Who waived the missed thresholds; null if nobody did. */
  readonly passedBy: string | null;
}
