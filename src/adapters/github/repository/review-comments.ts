// Which review comments ask for a change, and Quorum's replies in their threads.
import { z } from "zod";
import { hasOrders } from "../../../core/command/parse.ts";
import { clipText } from "../../../core/text/clip.ts";
import { sanitize } from "../../../core/text/sanitize.ts";
import type { RemarkPort, SubmittedReview } from "../../../engine/ports.ts";
import { redact } from "../../../engine/secrets.ts";
import {
  isBareSummary,
  isCourtesy,
} from "../../../features/review-comments/model/thanks-and-lgtm.ts";
import type { Remark } from "../../../features/review-comments/prompts.ts";
import { replyMarker } from "../../../features/review-comments/report.ts";
import type { Api } from "../api/request.ts";
import { makeMayWrite } from "../api/user-access.ts";
import { writeInThread } from "./command-threads.ts";
import { isWrittenBy, type BotIdentity } from "./comments.ts";
import type { GraphqlClient } from "./pull-record.ts";

const [textMax, hunkLinesMax, earlierMax] = [3000, 12, 4];

const commentShape = z.object({
  id: z.number(),
  pull_request_review_id: z.number().nullable(),
  in_reply_to_id: z.number().nullish(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
  body: z.string(),
  path: z.string(),
  line: z.number().nullish(),
  subject_type: z.string().optional(),
  diff_hunk: z.string(),
});
type ReviewComment = z.output<typeof commentShape>;

interface Parts {
  readonly api: Api;
  readonly graph: GraphqlClient;
  readonly identity: () => Promise<BotIdentity>;
}

/** Reads what people with write access wrote in reviews, and replies in their threads. */
export function makeRemarks(parts: Parts): RemarkPort {
  const { api, identity } = parts;
  return {
    read: (pull, reviews) => readRemarks(parts, pull, reviews),
    async reply(pull, thread, marker, body) {
      const [self, all] = [await identity(), await listComments(api, pull)];
      const own = all.find((one) => isWrittenBy(self, one) && one.body.includes(marker));
      const isGone = !all.some(({ id }) => id === thread);
      if (isGone || own?.body === body) return;
      const reply = { pull, thread, id: own?.id ?? null, body };
      await writeInThread(api, reply, "replying to a review comment");
    },
  };
}

const listComments = (api: Api, pull: number): Promise<readonly ReviewComment[]> =>
  api.list({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/comments",
    doing: `reading the review comments of #${pull}`,
    parameters: { pull_number: pull },
    shape: z.array(commentShape),
  });

const safeText = (body: string, max = textMax): string =>
  clipText(redact(sanitize(body).text).trim(), max);
const threadOf = (comment: ReviewComment): number => comment.in_reply_to_id ?? comment.id;
const keyOf = ({ id }: ReviewComment): string => `comment ${id}`;

async function readRemarks(
  { api, graph, identity }: Parts,
  pull: number,
  given: readonly SubmittedReview[],
) {
  const mayWrite = makeMayWrite(api);
  const reviews: SubmittedReview[] = [];
  for (const one of given) if (await mayWrite(one.by)) reviews.push(one);
  if (reviews.length === 0) return { remarks: [], mayLag: false };
  const [self, all] = [await identity(), await listComments(api, pull)];
  // Nothing that anybody else wrote is passed on, not even as the thread of a comment.
  const trusted: ReviewComment[] = [];
  for (const one of all.toSorted((a, b) => a.id - b.id)) {
    const isPerson = one.user !== null && one.user.type !== "Bot";
    if (isWrittenBy(self, one) || (isPerson && (await mayWrite(one.user)))) trusted.push(one);
  }
  const asks = (body: string): boolean =>
    !isCourtesy(safeText(body)) && !hasOrders(body, self.login.replace("[bot]", ""));
  const isIn = (one: ReviewComment) => (review: SubmittedReview) =>
    review.id === one.pull_request_review_id;
  const comments = trusted.filter(
    (one) => reviews.some(isIn(one)) && asks(one.body) && !isAnswered(one, trusted, self),
  );
  const resolved = comments.length > 0 ? await listResolvedThreads(graph, pull) : [];
  const remarks = [
    ...reviews
      .filter(({ approves, body }) => !approves && !isBareSummary(body) && asks(body))
      .map(({ id, by, body }) => ({ key: `review ${id}`, by: by.login, text: safeText(body) })),
    ...comments
      .filter((one) => !resolved.includes(threadOf(one)))
      .map((one) => remarkOf(one, trusted)),
  ];
  const isBare = (review: SubmittedReview): boolean =>
    !review.approves && review.body === "" && !all.some((one) => isIn(one)(review));
  return { remarks, mayLag: reviews.some(isBare) };
}

/** By Quorum's own reply; or its line has changed, and somebody else has replied to it. */
function isAnswered(
  comment: ReviewComment,
  trusted: readonly ReviewComment[],
  self: BotIdentity,
): boolean {
  const later = trusted.filter((one) => threadOf(one) === threadOf(comment) && one.id > comment.id);
  const marker = replyMarker({ key: keyOf(comment) });
  const isOutdated = comment.subject_type !== "file" && (comment.line ?? null) === null;
  return later.some((one) =>
    isWrittenBy(self, one)
      ? one.body.includes(marker)
      : isOutdated && one.user?.id !== comment.user?.id,
  );
}

function remarkOf(comment: ReviewComment, trusted: readonly ReviewComment[]): Remark {
  const id = threadOf(comment);
  const earlier = trusted
    .filter((one) => threadOf(one) === id && one.id < comment.id)
    .slice(-earlierMax)
    .map((one) => ({ by: one.user?.login ?? "", text: safeText(one.body, 600) }));
  // A hunk ends at the line of its comment.
  const lines = redact(comment.diff_hunk).split("\n").slice(-hunkLinesMax);
  const hunk = lines.map((line) => clipText(line, 160)).join("\n");
  const thread = { id, path: comment.path, line: comment.line ?? null, hunk, earlier };
  return {
    key: keyOf(comment),
    by: comment.user?.login ?? "",
    text: safeText(comment.body),
    thread,
  };
}

const threadShape = z.object({
  isResolved: z.boolean(),
  comments: z.object({ nodes: z.array(z.object({ fullDatabaseId: z.coerce.number() })) }),
});

/** The ids of their first comments, among the newest 100; none where GitHub rejects the query. */
async function listResolvedThreads(
  graph: GraphqlClient,
  number: number,
): Promise<readonly number[]> {
  const found = await graph.read({
    doing: `reading the review threads of #${number}`,
    fields:
      "pullRequest(number: $number) { reviewThreads(last: 100) " +
      "{ nodes { isResolved comments(first: 1) { nodes { fullDatabaseId } } } } }",
    variables: { number },
    shape: z.object({
      pullRequest: z
        .object({ reviewThreads: z.object({ nodes: z.array(threadShape) }) })
        .nullable(),
    }),
  });
  const threads = found.ok ? (found.value.pullRequest?.reviewThreads.nodes ?? []) : [];
  return threads.flatMap(({ isResolved, comments }) =>
    isResolved ? comments.nodes.map((one) => one.fullDatabaseId) : [],
  );
}
