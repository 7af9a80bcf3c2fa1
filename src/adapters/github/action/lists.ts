// A repository's newest comments and issue events. The addresses never change, so a list that is
// as before costs a 304, which the rate limit does not count.
import { z } from "zod";
import type { Instant } from "../../../core/kernel.ts";
import type { Api } from "../api/request.ts";

const user = z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable();

const commentShape = z
  .object({
    id: z.number(),
    body: z.string().catch(""),
    user,
    issue_url: z.string().optional(),
    // These two are of comments in review threads.
    pull_request_url: z.string().optional(),
    in_reply_to_id: z.number().nullish(),
    created_at: z.string(),
    updated_at: z.string(),
    reactions: z.object({ eyes: z.number(), "+1": z.number() }).optional().catch(undefined),
    performed_via_github_app: z.unknown().optional(),
  })
  .transform((one) => ({
    ...one,
    at: Date.parse(one.created_at),
    issue: Number((one.issue_url ?? one.pull_request_url)?.split("/").at(-1)),
  }));

const issueShape = z.looseObject({
  id: z.number(),
  number: z.number(),
  updated_at: z.string(),
  labels: z.array(z.object({ name: z.string() })),
});

const eventShape = z
  .object({
    id: z.number(),
    event: z.string(),
    created_at: z.string(),
    actor: user,
    label: z.object({ name: z.string().nullable() }).nullish(),
    issue: issueShape.nullish(),
  })
  .transform((one) => ({ ...one, at: Date.parse(one.created_at) }));

export type Comment = z.output<typeof commentShape>;
export type IssueEvent = z.output<typeof eventShape>;

const perPage = 100;
const pagesMax = 30;

/** Oldest first; at most the newest 3,000. Throws OutsideError. */
export const readComments = (api: Api, since: Instant): Promise<Comment[]> =>
  newest(since, (page) =>
    api.want({
      route: "GET /repos/{owner}/{repo}/issues/comments",
      phase: "read",
      doing: "reading new comments",
      parameters: { sort: "created", direction: "desc", per_page: perPage, page },
      shape: z.array(commentShape),
    }),
  );

/** Like readComments, for the comments in review threads. */
export const readThreadComments = (api: Api, since: Instant): Promise<Comment[]> =>
  newest(since, (page) =>
    api.want({
      route: "GET /repos/{owner}/{repo}/pulls/comments",
      phase: "read",
      doing: "reading new review comments",
      parameters: { sort: "created", direction: "desc", per_page: perPage, page },
      shape: z.array(commentShape),
    }),
  );

/** Like readComments. @param issue only this one's events, which then lack `issue`. */
export async function readEvents(api: Api, since: Instant, issue?: number): Promise<IssueEvent[]> {
  const call = { phase: "read", doing: "reading new labels", shape: z.array(eventShape) } as const;
  if (issue === undefined) {
    const route = "GET /repos/{owner}/{repo}/issues/events";
    return await newest(since, (page) =>
      api.want({ ...call, route, parameters: { per_page: perPage, page } }),
    );
  }
  const route = "GET /repos/{owner}/{repo}/issues/{issue_number}/events";
  const all = await api.list({ ...call, route, parameters: { issue_number: issue } });
  return all.filter(({ at }) => at >= since);
}

async function newest<T extends { readonly at: Instant }>(
  since: Instant,
  read: (page: number) => Promise<readonly T[]>,
): Promise<T[]> {
  const all: T[] = [];
  for (let page = 1; page <= pagesMax; page += 1) {
    const entries = await read(page);
    all.push(...entries.filter(({ at }) => at >= since));
    if (entries.length < perPage || (entries.at(-1)?.at ?? 0) < since) break;
  }
  return all.toReversed();
}
