// Review comments as GitHub shows them.
import type { InlineComment } from "../inline.ts";
import type { JsonObject } from "../json.ts";
import { presentRollup } from "../reactions.ts";
import type { Pull, Repository, Review } from "../store.ts";
import { htmlUrl, iso, nodeId, repositoryUrl, type World } from "../world.ts";
import { presentUser } from "./account.ts";
import { associationOf } from "./issue.ts";

interface Shown {
  readonly pull: Pull;
  readonly review: Review;
  readonly comment: InlineComment;
  /** Null when it is outdated, or about a whole file. */
  readonly line: number | null;
}

/** "pull-request-review-comment". */
export function presentReviewComment(world: World, repository: Repository, one: Shown): JsonObject {
  const { pull, review, comment, line } = one;
  const { number } = pull.issue;
  const url = `${repositoryUrl(world, repository)}/pulls/comments/${comment.id}`;
  const pullUrl = `${repositoryUrl(world, repository)}/pulls/${number}`;
  const html = `${htmlUrl(world, repository)}/pull/${number}#discussion_r${comment.id}`;
  const { position, side, start } = comment;
  const isOutdated = line === null && comment.line !== null;
  return {
    url,
    id: comment.id,
    node_id: nodeId("PullRequestReviewComment", comment.id),
    pull_request_review_id: review.id,
    ...(comment.replyTo === null ? {} : { in_reply_to_id: comment.replyTo }),
    diff_hunk: comment.hunk,
    path: comment.path,
    subject_type: comment.line === null ? "file" : "line",
    commit_id: isOutdated ? comment.commit : pull.headSha,
    original_commit_id: comment.commit,
    position: isOutdated ? null : position,
    original_position: position,
    line,
    original_line: comment.line,
    side,
    start_line: start && line !== null ? start.line + line - (comment.line ?? 0) : null,
    original_start_line: start?.line ?? null,
    start_side: start?.side ?? null,
    user: presentUser(world, review.author.user),
    author_association: associationOf(repository, review.author),
    body: comment.body,
    created_at: iso(review.submittedAt),
    updated_at: iso(comment.updatedAt),
    html_url: html,
    pull_request_url: pullUrl,
    _links: { self: { href: url }, html: { href: html }, pull_request: { href: pullUrl } },
    reactions: presentRollup(repository, comment.id, url),
  };
}
