// Writes the status comment, with what only this process knows of the work in progress.
import { noticesOf } from "../../core/report/comments-that-notify.ts";
import { statusComment } from "../../core/report/status-comment.ts";
import { statusMarker } from "../../core/run/names.ts";
import { hasAgentsAtWork, progressOf } from "../../core/run/poll-and-status-intervals.ts";
import { publishCheck } from "../../features/check/engine/pull-request.ts";
import { publishVote } from "../../features/vote/engine/pull-requests.ts";
import { liveStatusOf, workInProgress } from "../loop/live-status.ts";
import { ifLasting } from "../ports.ts";
import type { GitHubContext, Performer } from "./context.ts";

export const publishStatus: Performer<"publish"> = async ({ revision }, context) => {
  const { run, github, now } = context;
  if (run.started.check) {
    const comment = await (run.started.check.pulls ? publishVote : publishCheck)(context);
    return [{ kind: "published", at: now(), revision, comment }];
  }
  const steps = workInProgress(context.loaded, context.runs.loaded);
  // Pushes and pull requests need the last writes. The old count makes the edit due again later.
  const isOnlyProgress =
    run.published?.revision === revision && (hasAgentsAtWork(run) || steps.length > 0);
  if (run.published && isOnlyProgress && github.isShortOfWrites?.()) {
    const { comment, progress = 0 } = run.published;
    return [{ kind: "published", at: now(), revision, comment, progress }];
  }
  const { issue, run: id } = run.started;
  const live = liveStatusOf({ run, steps: context.loaded.steps }, context.runs.loaded, now());
  const text = statusComment(live.run, live.wait);
  const comment = await github.comment(issue.number, statusMarker(id), text);
  const shown = { at: now(), revision, comment, progress: progressOf(run) };
  return [{ kind: "published", ...shown, ...(await postNotices(context, comment)) }];
};

/**
 * Writes the comments that notify people. Throws OutsideError; a retry finds them by their markers.
 * @param status the id of the status comment, to which they link.
 * @returns the fields for the `published` event.
 */
async function postNotices({ run, github }: GitHubContext, status: number) {
  const { number } = run.started.issue;
  const page = github.url ? `${github.url}/issues/${number}` : "";
  const notices = noticesOf(run, `${page}#issuecomment-${status}`);
  if (notices === null) return {};
  // After a crash or a failure, the status comment may have been created without these words.
  const isCreated = run.published === null && run.resumedAt === null && !run.retries.has("publish");
  for (const { marker, body, pull } of isCreated ? [] : notices.comments) {
    // A locked conversation takes no new comment, which is no reason to block the run.
    await github.comment(pull ?? number, marker, body).catch(ifLasting(() => {}));
  }
  return { asked: notices.asked };
}
