// Writes the comments that notify people, after the status comment that they link to.
import { noticesOf } from "../../core/report/notices.ts";
import { OutsideError } from "../ports.ts";
import type { GitHubContext } from "./context.ts";

/**
 * Throws OutsideError; a retry finds what was written by its marker.
 * @param status the id of the status comment. @returns the fields for the `published` event.
 */
export async function notify({ run, github }: GitHubContext, status: number) {
  const { number } = run.started.issue;
  const page = github.url ? `${github.url}/issues/${number}` : "";
  const notices = noticesOf(run, `${page}#issuecomment-${status}`);
  if (notices === null) return {};
  // After a crash or a failure, the status comment may have been created without these words.
  const isCreated = run.published === null && run.resumedAt === null && !run.retries.has("publish");
  for (const { marker, body } of isCreated ? [] : notices.comments) {
    try {
      await github.comment(number, marker, body);
    } catch (error) {
      // A locked conversation takes no new comment, which is no reason to block the run.
      if (!(error instanceof OutsideError && error.lasting)) throw error;
    }
  }
  return { asked: notices.asked };
}
