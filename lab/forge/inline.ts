// A comment on a line of a pull request's diff. It belongs to a review, whose author wrote it.

export type Side = "LEFT" | "RIGHT";

export interface InlineComment {
  readonly id: number;
  /** The first comment of its thread; null for that one itself. */
  readonly replyTo: number | null;
  readonly path: string;
  /** In `commit`, on which the thread began, or on the left in its base. Null for a whole file. */
  readonly line: number | null;
  readonly side: Side;
  /** Where a comment on several lines begins. */
  readonly start?: { readonly line: number; readonly side: Side };
  /** Of the line in the file's diff, counted from its first hunk. */
  readonly position: number;
  readonly commit: string;
  /** The diff's hunk, which ends at the line. */
  readonly hunk: string;
  body: string;
  updatedAt: number;
  /** Of the thread, on its first comment. */
  isResolved?: boolean;
}
