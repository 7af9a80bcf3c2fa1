// Review threads: comments on lines of a diff, and the replies to them. Each is part of a review,
// so a single comment or a reply also submits a review without a body.
import { mergeBase } from "./diffs.ts";
import type { Scene } from "./events.ts";
import { git } from "./git.ts";
import type { InlineComment } from "./inline.ts";
import { checkBody } from "./issues.ts";
import type { JsonObject } from "./json.ts";
import { readObject } from "./object-reader.ts";
import { presentPullShort } from "./present/pull.ts";
import { presentReviewComment } from "./present/review-comment.ts";
import { addReview, type ReviewEvent } from "./pulls.ts";
import { notFound, unprocessable } from "./refusal.ts";
import type { Pull, Repository, Review } from "./store.ts";
import { id } from "./world.ts";

export interface ReviewDraft {
  /** `COMMENT` by default. */
  readonly event?: ReviewEvent;
  readonly body?: string;
  /** Without `line`, a comment is on the first line that the pull request adds to the file. */
  readonly comments?: readonly { path: string; line?: number; body: string }[];
}

export interface Placed {
  readonly pull: Pull;
  readonly review: Review;
  readonly comment: InlineComment;
}

/** Oldest first. */
export const commentsOn = (pull: Pull): readonly Placed[] =>
  pull.reviews.flatMap((review) =>
    (review.comments ?? []).map((comment) => ({ pull, review, comment })),
  );

export const commentsIn = (repository: Repository): readonly Placed[] =>
  [...repository.issues.values()]
    .flatMap(({ pull }) => (pull ? commentsOn(pull) : []))
    .toSorted((a, b) => a.comment.id - b.comment.id);

/** Throws 404 for an unknown id. */
export function reviewCommentIn(repository: Repository, comment: number): Placed {
  const found = commentsIn(repository).find((one) => one.comment.id === comment);
  if (found === undefined) throw notFound();
  return found;
}

/** Throws 422 for a line that is not part of the diff. */
export async function submitReview(scene: Scene, pull: Pull, draft: ReviewDraft): Promise<Review> {
  const { world, repository } = scene;
  const comments: InlineComment[] = [];
  for (const { path, line, body } of draft.comments ?? []) {
    const place = { path, commit: pull.headSha, ...(await hunkAt(repository, pull, path, line)) };
    comments.push({ id: id(world), replyTo: null, ...place, body, updatedAt: world.now() });
  }
  const { event = "COMMENT", body = "" } = draft;
  const review = addReview(scene, pull, event, body, pull.headSha, comments);
  for (const comment of comments) await tell(scene, { pull, review, comment }, "created");
  return review;
}

/** Source: GitHub docs, "Create a reply for a review comment": only to a thread's first comment. */
export async function addReply(scene: Scene, to: Placed, body: string): Promise<Placed> {
  const { world } = scene;
  const { pull } = to;
  if (to.comment.replyTo !== null) throw notFound();
  checkBody("PullRequestReviewComment", body);
  const { isResolved: _ofThread, ...place } = to.comment;
  const comment = { ...place, id: id(world), replyTo: place.id, body, updatedAt: world.now() };
  const review = addReview(scene, pull, "COMMENT", "", pull.headSha, [comment]);
  await tell(scene, { pull, review, comment }, "created");
  return { pull, review, comment };
}

export async function editReviewComment(scene: Scene, one: Placed, body: string): Promise<void> {
  checkBody("PullRequestReviewComment", body);
  const from = one.comment.body;
  Object.assign(one.comment, { body, updatedAt: scene.world.now() });
  await tell(scene, one, "edited", { changes: { body: { from } } });
}

/** Where its line is at the pull request's head; null when it was changed, which outdates it. */
async function lineNow(repository: Repository, one: Placed): Promise<number | null> {
  const { path, line, commit } = one.comment;
  if (commit === one.pull.headSha) return line;
  const { dir } = repository;
  const linesAt = async (sha: string) =>
    ((await readObject(dir, `${sha}:${path}`))?.content ?? "").toString().split("\n");
  const [before, after] = [await linesAt(commit), await linesAt(one.pull.headSha)];
  if (after[line - 1] === before[line - 1]) return line;
  return after.indexOf(before[line - 1] ?? "") + 1 || null;
}

type Where = Pick<Scene, "world" | "repository">;

const presented = async ({ world, repository }: Where, one: Placed): Promise<JsonObject> =>
  presentReviewComment(world, repository, { ...one, line: await lineNow(repository, one) });

/** GitHub's description of the REST API allows no null for the place of an outdated comment. */
export async function showReviewComment(where: Where, one: Placed): Promise<JsonObject> {
  const { line = null, position = null, ...rest } = await presented(where, one);
  return line === null ? rest : { ...rest, line, position };
}

async function tell(scene: Scene, one: Placed, action: string, more: JsonObject = {}) {
  const { world, repository, actor } = scene;
  const payload = {
    comment: await presented(scene, one),
    pull_request: presentPullShort(world, repository, one.pull),
    ...more,
  };
  const name = "pull_request_review_comment";
  world.emit({ name, action, repository, actor, payload, only: null });
}

async function hunkAt({ dir }: Repository, pull: Pull, path: string, wanted: number | undefined) {
  const from = (await mergeBase(dir, pull.baseSha, pull.headSha)) ?? pull.baseSha;
  const diff = await git(dir, ["diff-tree", "-p", from, pull.headSha, "--", path]);
  for (const hunk of diff.split(/^(?=@@ )/mu).slice(1)) {
    const [head = "", ...rows] = hunk.split("\n");
    let line = Number(/\+(\d+)/u.exec(head)?.[1]) - 1;
    for (const [i, row] of rows.entries()) {
      if (!/^[ +]/u.test(row)) continue;
      line += 1;
      if (wanted === undefined ? row.startsWith("+") : line === wanted) {
        return { line, hunk: [head, ...rows.slice(0, i + 1)].join("\n") };
      }
    }
  }
  throw unprocessable("Line could not be resolved");
}
