// A comment on a line of a pull request's diff. It belongs to a review, whose author wrote it.

export interface InlineComment {
  readonly id: number;
  /** The first comment of its thread; null for that one itself. */
  readonly replyTo: number | null;
  readonly path: string;
  /** In `commit`, on which the thread began. */
  readonly line: number;
  readonly commit: string;
  /** The diff's hunk, which ends at the line. */
  readonly hunk: string;
  body: string;
  updatedAt: number;
  /** Of the thread, on its first comment. */
  isResolved?: boolean;
}
