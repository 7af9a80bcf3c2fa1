// Routes of the comments in review threads.
import { z } from "zod";
import { reads, writes } from "../access.ts";
import type { Scene } from "../events.ts";
import { forbidden, notFound } from "../refusal.ts";
import {
  addReply,
  commentsIn,
  commentsOn,
  editReviewComment,
  reviewCommentIn,
  showReviewComment,
  submitReview,
  type Placed,
} from "../review-threads.ts";
import {
  answer,
  numberIn,
  page,
  pullIn,
  reading,
  writing,
  type Answer,
  type Route,
  type Seen,
} from "../route.ts";
import type { Pull } from "../store.ts";
import { visible } from "../world.ts";

const pulls = "/repos/{owner}/{repo}/pulls";
const text = z.object({ body: z.string().min(1) });

const side = z.enum(["LEFT", "RIGHT"]).optional();
const count = z.int().positive().optional();
const placed = text.extend({
  path: z.string(),
  line: count,
  side,
  start_line: count,
  start_side: side,
  position: count,
});
const hasLine = (one: z.output<typeof placed>) => (one.line ?? one.position) !== undefined;

/** One of the comments of a new review. */
export const lineCommentShape = placed.strict().refine(hasLine, "line or position is required");

const threadShape = placed
  .extend({ commit_id: z.string(), subject_type: z.enum(["line", "file"]).optional() })
  .strict()
  .refine((one) => one.subject_type === "file" || hasLine(one), "line or position is required");

/** GitHub ignores all other fields of a reply. */
const replyShape = text.extend({ in_reply_to: z.int() });

async function replyOn(scene: Scene, pull: Pull, to: number, body: string): Promise<Placed> {
  const first = reviewCommentIn(scene.repository, to);
  if (first.pull !== pull) throw notFound();
  return await addReply(scene, first, body);
}

async function beginThread(scene: Scene, pull: Pull, draft: z.output<typeof threadShape>) {
  const review = await submitReview(scene, pull, { commit_id: draft.commit_id, comments: [draft] });
  return reviewCommentIn(scene.repository, review.comments?.[0]?.id ?? 0);
}

async function listed(request: Seen, all: readonly Placed[]): Promise<Answer> {
  const { world, query } = request;
  const since = Date.parse(query.get("since") ?? "") || 0;
  const seen = all.filter(
    ({ review, comment }) => visible(world, review.submittedAt) && comment.updatedAt >= since,
  );
  if (query.get("sort") === "updated")
    seen.sort((a, b) => a.comment.updatedAt - b.comment.updatedAt);
  if (query.has("sort") && query.get("direction") === "desc") seen.reverse();
  const { items, headers } = page(request, seen);
  const body = await Promise.all(items.map((one) => showReviewComment(request, one)));
  return { status: 200, body, headers };
}

export const reviewCommentRoutes: readonly Route[] = [
  reading(`${pulls}/comments`, reads("pull_requests"), (request) =>
    listed(request, commentsIn(request.repository)),
  ),
  reading(`${pulls}/comments/{comment_id}`, reads("pull_requests"), async (request) => {
    const one = reviewCommentIn(request.repository, numberIn(request.params, "comment_id"));
    return answer(await showReviewComment(request, one));
  }),
  reading(`${pulls}/{pull_number}/comments`, reads("pull_requests"), (request) =>
    listed(request, commentsOn(pullIn(request.repository, request.params))),
  ),
  writing(
    `POST ${pulls}/{pull_number}/comments/{comment_id}/replies`,
    writes("pull_requests", "read"),
    text,
    async (doing) => {
      const { repository, params, input } = doing;
      const to = numberIn(params, "comment_id");
      const made = await replyOn(doing, pullIn(repository, params), to, input.body);
      return answer(await showReviewComment(doing, made), 201);
    },
  ),
  writing(
    `POST ${pulls}/{pull_number}/comments`,
    writes("pull_requests", "read"),
    z.union([replyShape, threadShape]),
    async (doing) => {
      const [{ input }, pull] = [doing, pullIn(doing.repository, doing.params)];
      const made = await ("in_reply_to" in input
        ? replyOn(doing, pull, input.in_reply_to, input.body)
        : beginThread(doing, pull, input));
      return answer(await showReviewComment(doing, made), 201);
    },
  ),
  writing(
    `PATCH ${pulls}/comments/{comment_id}`,
    writes("pull_requests", "read"),
    text,
    async (doing) => {
      const one = reviewCommentIn(doing.repository, numberIn(doing.params, "comment_id"));
      if (one.review.author.user !== doing.actor.user) throw forbidden();
      await editReviewComment(doing, one, doing.input.body);
      return answer(await showReviewComment(doing, one));
    },
  ),
];
