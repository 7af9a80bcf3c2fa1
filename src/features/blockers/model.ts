// What keeps the run of an issue from beginning: the issues that GitHub lists under "blocked by".

/**
 * - open: it is yet to be solved
 * - unmerged: it is closed, and its code is not in the base branch
 * - unsolved: it was closed, and its code was given up or nobody with write access vouches for it
 * - abandoned: it was closed as not planned, or as a duplicate
 * - elsewhere: it belongs to another repository
 * - cycle: it waits for the blocked issue itself
 */
type Standing = "open" | "unmerged" | "unsolved" | "abandoned" | "elsewhere" | "cycle";

export interface Blocker {
  /** Its number, or `owner/name#7` in another repository. */
  readonly issue: number | string;
  readonly standing: Standing;
  /** The other issues of a cycle, in their order. */
  readonly through?: readonly number[];
}

export interface BlockerReading {
  readonly blockers: readonly Blocker[];
  /** Why the run cannot begin although no blocker is left, in Markdown. */
  readonly refusal?: string;
}

/** Also holds what the person saw who asked for the run, since others may change that later. */
export interface BlockerWait extends BlockerReading {
  readonly author: { readonly id: number; readonly login: string } | null;
  readonly labels: readonly string[];
  readonly parts: readonly number[];
}

export const endsByItself = ({ standing }: Blocker): boolean =>
  standing === "open" || standing === "unmerged";
