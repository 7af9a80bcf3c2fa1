// Files that Quorum writes for a unit before its agents start, such as a manifest and its lockfile.
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { Advisory } from "../../../languages/packages.ts";
import type { Findings } from "../../../core/verify/trial.ts";
import type { Mode, Path } from "../../../core/tree.ts";

export interface PreparedFile {
  readonly path: Path;
  readonly entry: { readonly mode: Mode; readonly content: string };
  /** The digest of the file that it replaces; null for a new file. */
  readonly replaces: string | null;
}

export interface AdvisoryCheck {
  /** As in the brief. */
  readonly package: string;
  readonly versions: readonly string[];
  readonly found: readonly Advisory[];
  /** Why it was not checked. */
  readonly unchecked?: string;
}

/** The files are part of the unit's tree and commit, even where their paths are protected. */
export interface FilesPrepared {
  readonly kind: "filesPrepared";
  readonly at: Instant;
  readonly unit: number;
  readonly attempt: number;
  /** The commit that they were made from. */
  readonly onto: Sha;
  readonly files: readonly PreparedFile[];
  /** For a starter: its test command, which verifies the rest of the run. */
  readonly findings?: Findings;
  /** One for each new package. */
  readonly advisories?: readonly AdvisoryCheck[];
  /** Why they could not be made; null on success. */
  readonly because: string | null;
}
