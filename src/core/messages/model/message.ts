// What somebody with write access tells a run in their own words. Journals store these types.
import type { Quotation } from "../../review-comments/prompts.ts";

/** A message goes into every later prompt, so a longer one is refused, and never cut. */
export const messageCharsMax = 8000;

export interface MessageWords {
  readonly text: string;
  /** The issue or pull request on which it was written, and where it is answered. */
  readonly on: number;
  /** Otherwise it does not name Quorum, and may be meant for colleagues. */
  readonly isAddressed: boolean;
  /**
   * Absent for a plain new comment. The text of an edit of the issue is a diff. `approval`: it
   * shared a line with `/quorum approve`. `review`: it is read only to learn whom it is for.
   */
  readonly source?: "fix" | "commentEdit" | "issueEdit" | "approval" | "review";
  readonly quoted?: readonly Quotation[];
  /** The edited issue, if this edit is all that the run did not know of it. */
  readonly issue?: { readonly title: string; readonly body: string };
}

/** What a message may wish for that a command, or GitHub, does. */
export const wishes = ["approve", "merge", "budget", "run", "stop", "retry"] as const;
export type Wish = (typeof wishes)[number];

/** What a message means. Without any field, it asks nothing of Quorum. */
export interface Reading {
  /** An answer, or a question back. */
  readonly reply?: string;
  /** `says` is empty where the words are passed on without a model's summary. */
  readonly demand?: { readonly of: "code" | "wording" | "plan"; readonly says: string };
  /** As the arguments of `/quorum choose`. */
  readonly choice?: string;
  readonly wish?: Wish;
  /** These are only answered. */
  readonly otherWishes?: readonly Wish[];
  /** Why no model read it. */
  readonly failure?: string;
}
