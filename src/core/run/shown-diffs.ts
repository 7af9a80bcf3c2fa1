// The diffs that people are shown. A journal has edits, and only a tree makes a diff of those. So
// the engine adds them to a copy of the run just before it writes a text, and they are never stale.

export interface FileDiff {
  readonly path: string;
  /** Null where the file is only named. */
  readonly diff: string | null;
  /** A protected file that no plan names. */
  readonly isUnplanned?: true;
}

/** A change that is on no branch. */
export interface UnpushedChange {
  /** The protected files first, then the flagged ones. */
  readonly files: readonly FileDiff[];
  /** Where all of it can be read, if a comment cannot show that. */
  readonly url?: string;
}

export interface ShownDiffs {
  /** Those of the pull request, or the local branch, that the text is about. */
  readonly protectedFiles?: readonly FileDiff[];
  /** By the name of a held push, or the id of a draft. */
  readonly unpushed?: ReadonlyMap<string, UnpushedChange>;
}
