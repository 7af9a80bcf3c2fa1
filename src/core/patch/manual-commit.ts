// A commit that a person pushed to one of Quorum's branches, as the journal records it.
import type { Sha } from "../kernel.ts";

/** Both texts come from outside. */
export interface ManualCommit {
  readonly sha: Sha;
  /** A login, or the name in the commit where GitHub knows no account for it. */
  readonly by: string;
  readonly subject: string;
}
