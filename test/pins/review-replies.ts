// Renders the reply to a review comment from what came of it.
import { remarkReply } from "../../src/core/review-comments/report.ts";
import type { RoundOutcome } from "../../src/core/review-comments/run/remarks.ts";
import { fold, startedWith } from "../core/run/facts.ts";

/** The key of the comment among the notes of an outcome. */
export const key = "1";

/** @param on the file that ann commented on, or the summary of her review. */
export function replyTo(on: { path: string } | { text: string }, outcome: RoundOutcome): string {
  const place = "path" in on ? { thread: { ...on, id: 1, line: 1, hunk: "", earlier: [] } } : on;
  return remarkReply(fold(startedWith()), { key, by: "ann", text: "", ...place }, outcome) ?? "";
}
