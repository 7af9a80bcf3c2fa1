// Review threads: comments on lines of a diff, and the replies to them. Each is part of a review,
// so a single comment or a reply also submits a review without a body.
import { changedFiles, commitsBetween, mergeBase, patchOf } from "./diffs.ts";
import type { Scene } from "./events.ts";
import type { InlineComment, Side } from "./inline.ts";
import { checkBody } from "./issues.ts";
import type { JsonObject } from "./json.ts";
import { readObject } from "./object-reader.ts";
import { presentPullShort } from "./present/pull.ts";
import { presentReviewComment } from "./present/review-comment.ts";
import { addReview, type ReviewEvent } from "./pulls.ts";
import { notFound, unprocessable } from "./refusal.ts";
import type { Pull, Repository, Review } from "./store.ts";
import { id } from "./world.ts";

/** Without a line or a position, a comment is on the first line that is added to the file. */
interface CommentDraft {
  readonly path: string;
  readonly body: string;
  readonly line?: number | undefined;
  readonly side?: Side | undefined;
  readonly start_line?: number | undefined;
  readonly start_side?: Side | undefined;
  readonly position?: number | undefined;
  readonly subject_type?: "line" | "file" | undefined;
}

export interface ReviewDraft {
  /** `COMMENT` by default. */
  readonly event?: ReviewEvent;
  readonly body?: string;
  /** The head by default. */
  readonly commit_id?: string | undefined;
  readonly comments?: readonly CommentDraft[];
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

/** Throws 422 for a place that is not part of the diff, and then keeps nothing of the review. */
export async function submitReview(scene: Scene, pull: Pull, draft: ReviewDraft): Promise<Review> {
  const { world, repository } = scene;
  const { event = "COMMENT", body = "", commit_id: commit = pull.headSha } = draft;
  const comments: InlineComment[] = [];
  for (const one of draft.comments ?? []) {
    checkBody("PullRequestReviewComment", one.body);
    const place = {
      path: one.path,
      commit,
      ...placeIn(await diffRows(repository, pull, commit, one.path), one),
    };
    comments.push({
      id: id(world),
      replyTo: null,
      ...place,
      body: one.body,
      updatedAt: world.now(),
    });
  }
  const review = addReview(scene, pull, event, body, commit, comments);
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
  const { path, line, side, commit } = one.comment;
  if (commit === one.pull.headSha || line === null || side === "LEFT") return line;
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
  const fields = Object.entries(await presented(where, one));
  const places = ["line", "original_line", "position"];
  return Object.fromEntries(
    fields.filter(([key, value]) => value !== null || !places.includes(key)),
  );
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

interface DiffRow {
  readonly text: string;
  readonly position: number;
  /** Its number on each side that has it. */
  readonly lines: Partial<Record<Side, number>>;
  /** The rows of its hunk, from the header on. */
  readonly hunk: readonly string[];
  readonly index: number;
}

/** What the pull request, as of one of its commits, shows of a file. */
async function diffRows({ dir }: Repository, pull: Pull, commit: string, path: string) {
  if (
    !(await commitsBetween(dir, pull.baseSha, pull.headSha)).concat(pull.headSha).includes(commit)
  )
    throw unprocessable("commit_id is not part of the pull request");
  const from = (await mergeBase(dir, pull.baseSha, commit)) ?? pull.baseSha;
  const file = (await changedFiles(dir, from, commit)).find((one) => one.path === path);
  if (!file) throw unprocessable("Path could not be resolved");
  const { patch = "" } = await patchOf(dir, from, commit, file);
  const rows: DiffRow[] = [];
  for (const hunk of patch.split(/\n(?=@@ )/u).map((one) => one.split("\n"))) {
    const [, left, right] = /^@@ -(\d+)\S* \+(\d+)/u.exec(hunk[0] ?? "") ?? [];
    const next = { LEFT: Number(left), RIGHT: Number(right) };
    for (const [index, text] of hunk.entries()) {
      const lines = {
        ...(/^[ -]/u.test(text) && { LEFT: next.LEFT++ }),
        ...(/^[ +]/u.test(text) && { RIGHT: next.RIGHT++ }),
      };
      rows.push({ text, position: rows.length, lines, hunk, index });
    }
  }
  return rows;
}

/** Source: GitHub docs, "Create a review comment for a pull request". */
function placeIn(rows: readonly DiffRow[], draft: CommentDraft) {
  if (draft.subject_type === "file")
    return { line: null, side: "RIGHT", position: 1, hunk: "" } as const;
  const { side: wanted = "RIGHT", start_line: first, start_side: firstSide = wanted } = draft;
  const row = rows.find(({ text, position, lines }) => {
    if (draft.line !== undefined) return lines[wanted] === draft.line;
    return draft.position === undefined ? text.startsWith("+") : position === draft.position;
  });
  const side = row?.lines[wanted] === undefined ? "LEFT" : wanted;
  const line = row?.lines[side];
  if (!row || line === undefined) throw unprocessable("Line could not be resolved");
  const hunk = row.hunk.slice(0, row.index + 1).join("\n");
  const place = { line, side, position: row.position, hunk };
  if (first === undefined) return place;
  const start = rows.find(({ lines }) => lines[firstSide] === first);
  if (start?.hunk !== row.hunk || start.index >= row.index)
    throw unprocessable("Start line must precede the end line, in the same hunk");
  return { ...place, start: { line: first, side: firstSide } };
}
