// The reviews, review comments and threads of a pull request, as GitHub lists them.
import { z } from "zod";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { writtenText } from "../api/written-text.ts";
import { listIssueComments } from "./comments.ts";
import type { GraphqlClient } from "./pull-record.ts";

export const listReviews = (api: Api, pull: number) =>
  api.list({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/reviews",
    doing: `reading the reviews of pull request #${pull}`,
    parameters: { pull_number: pull },
    shape: z.array(answers.review),
  });

const postShape = z.object({
  id: z.number(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string().optional() }).nullable(),
  body: writtenText.catch(""),
  created_at: z.string(),
  updated_at: z.string(),
});
export type PostRecord = z.output<typeof postShape>;

export const listOrdinaryComments = (api: Api, pull: number): Promise<readonly PostRecord[]> =>
  listIssueComments(api, pull, `reading the comments of #${pull}`, postShape);

const commentShape = postShape.extend({
  pull_request_review_id: z.number().nullable(),
  in_reply_to_id: z.number().nullish(),
  path: z.string(),
  line: z.number().nullish(),
  start_line: z.number().nullish(),
  subject_type: z.string().optional(),
  diff_hunk: z.string(),
});
export type ReviewComment = z.output<typeof commentShape>;

export const listComments = (api: Api, pull: number): Promise<readonly ReviewComment[]> =>
  api.list({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/comments",
    doing: `reading the review comments of #${pull}`,
    parameters: { pull_number: pull },
    shape: z.array(commentShape),
  });

const threadShape = z.object({
  isResolved: z.boolean(),
  comments: z.object({ nodes: z.array(z.object({ fullDatabaseId: z.coerce.number() })) }),
});

/** The ids of their first comments, among the newest 100; none where GitHub rejects the query. */
export async function listResolvedThreads(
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
