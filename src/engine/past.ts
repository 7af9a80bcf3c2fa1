// The port through which a repository's past commits are read.
import type { Sha } from "../core/kernel.ts";
import type { Landed } from "../features/risk/model/fixes.ts";
import type { Cut } from "../features/risk/model.ts";

interface Bounds {
  /** Of what one call holds in memory. */
  readonly bytesMax: number;
  readonly signal: AbortSignal;
}

/** Every method throws OutsideError. None runs anything of the repository. */
export interface PastReader {
  /** Whether older commits are missing from the copy. */
  isShallow(): Promise<boolean>;
  /** The first-parent commits up to `head`, newest first; the root commit is left out. */
  landed(
    head: Sha,
    countMax: number,
    bounds: Bounds,
  ): Promise<{ readonly commits: readonly Landed[]; readonly cut: Cut | null }>;
  /** Files by object id; null if they exceed the bounds. */
  files(ids: readonly string[], bounds: Bounds): Promise<ReadonlyMap<string, Uint8Array> | null>;
}
