// Routes of the comments in review threads.
import { z } from "zod";
import { reads, writes } from "../access.ts";
import { forbidden, notFound } from "../refusal.ts";
import {
  addReply,
  commentsIn,
  commentsOn,
  editReviewComment,
  reviewCommentIn,
  showReviewComment,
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
import { visible } from "../world.ts";

const pulls = "/repos/{owner}/{repo}/pulls";
const text = z.object({ body: z.string().min(1) });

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
      const to = reviewCommentIn(repository, numberIn(params, "comment_id"));
      if (to.pull !== pullIn(repository, params)) throw notFound();
      return answer(await showReviewComment(doing, await addReply(doing, to, input.body)), 201);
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
