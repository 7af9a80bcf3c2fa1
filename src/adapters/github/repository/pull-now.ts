// What a check needs to know of anybody's pull request, from the API or from a webhook.
import { z } from "zod";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";

const side = answers.object.extend({
  ref: z.string(),
  repo: z.object({ id: z.number(), pushed_at: z.string().nullish().catch(null) }).nullable(),
});

export const pullNowShape = z
  .object({
    number: z.int(),
    state: z.enum(["open", "closed"]),
    merged_at: z.string().nullable(),
    updated_at: z.string(),
    draft: z.boolean().optional(),
    title: z.string(),
    body: z.string().nullable(),
    user: z.object({ id: z.number(), login: z.string() }).nullable(),
    labels: z.array(z.object({ name: z.string() })),
    head: side,
    base: side,
  })
  .transform(({ head, base, ...pull }) => ({
    number: pull.number,
    state: pull.merged_at === null ? pull.state : ("merged" as const),
    updatedAt: Date.parse(pull.updated_at),
    isDraft: pull.draft === true,
    title: pull.title,
    body: pull.body ?? "",
    author: pull.user,
    labels: pull.labels.map(({ name }) => name),
    head: head.sha,
    /** Null if it comes from a fork. */
    branch: head.repo && head.repo.id === base.repo?.id ? head.ref : null,
    /** The last push to any branch of the head's repository. A commit's date can be made up. */
    pushedAt: Date.parse(head.repo?.pushed_at ?? pull.updated_at),
    base: base.ref,
  }));

export type PullNow = Readonly<z.output<typeof pullNowShape>>;

/** Throws OutsideError. */
export const readPullNow = (api: Api, number: number): Promise<PullNow> =>
  api.want({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}",
    phase: "read",
    doing: `reading pull request #${number}`,
    parameters: { pull_number: number },
    shape: pullNowShape,
  });

/** The 100 open ones that changed last. Throws OutsideError. */
export const listRecentPulls = (api: Api): Promise<readonly PullNow[]> =>
  api.want({
    route: "GET /repos/{owner}/{repo}/pulls",
    phase: "read",
    doing: "looking for pull requests to check",
    parameters: { state: "open", sort: "updated", direction: "desc", per_page: 100 },
    shape: z.array(pullNowShape),
  });
