// Reads an issue, its events, sub-issues and blockers, and tells how an issue was closed.
// Source: GitHub docs, "REST API endpoints for sub-issues" and "… for issue dependencies".
import { z } from "zod";
import type { LeftOut } from "../../../features/backlog/model.ts";
import type { Omission } from "../../../features/backlog/run/event.ts";
import type { Api } from "../api/request.ts";
import { askForIssue, askTwice } from "../api/user-access.ts";
import { writtenText } from "../api/written-text.ts";

const issueShape = z.object({
  number: z.int(),
  title: writtenText,
  body: writtenText.nullish(),
  state: z.string(),
  state_reason: z.string().nullish(),
  updated_at: z.string(),
  closed_at: z.string().nullish(),
  comments: z.number().optional(),
  labels: z.array(z.object({ name: z.string() })).catch([]),
  repository_url: z.string(),
  user: z.object({ id: z.number(), login: z.string(), type: z.string() }).nullable(),
  pull_request: z.unknown().optional(),
  sub_issues_summary: z.object({ total: z.number() }).nullish(),
  issue_dependencies_summary: z.object({ total_blocked_by: z.number() }).nullish(),
});
export type Issue = z.output<typeof issueShape>;

export function closingOf({ state_reason: reason }: Issue): Omission {
  if (reason === "not_planned") return { because: "it was closed as not planned", isClosed: true };
  if (reason === "duplicate") return { because: "it was closed as a duplicate", isClosed: true };
  return { because: "it was closed", isClosed: true, isDone: true };
}

export const isDone = (issue: Issue): boolean =>
  issue.state !== "open" && !!closingOf(issue).isDone;

export const readIssue = (api: Api, number: number): Promise<Issue | null> =>
  askTwice(() => askForIssue(api, number, `reading #${number}`, issueShape));

/** Also of a pull request. Throws OutsideError. */
export const listIssueEvents = <T>(api: Api, issue: number, doing: string, one: z.ZodType<T>) =>
  api.list({
    route: "GET /repos/{owner}/{repo}/issues/{issue_number}/events",
    doing,
    parameters: { issue_number: issue },
    shape: z.array(one),
  });

const routes = {
  "sub-issues": "GET /repos/{owner}/{repo}/issues/{issue_number}/sub_issues",
  blockers: "GET /repos/{owner}/{repo}/issues/{issue_number}/dependencies/blocked_by",
} as const;
export type Relation = keyof typeof routes;

/** Empty on a server without the route. @param count what the issue's own summary says. */
export async function readRelated(api: Api, what: Relation, number: number, count?: number) {
  if (count === 0) return [];
  const call = {
    route: routes[what],
    doing: `reading the ${what} of #${number}`,
    parameters: { issue_number: number, per_page: 100 },
    shape: z.array(issueShape),
  };
  // Where some are known to exist, a refusal must not read as "none".
  if (count) return await api.list(call);
  const first = await askTwice(() => api.call({ ...call, expected: [403, 404, 410] }));
  return first?.length === call.parameters.per_page ? await api.list(call) : (first ?? []);
}

export const isHere = ({ repository: { owner, name } }: Api, repository: string): boolean =>
  repository.toLowerCase() === `${owner}/${name}`.toLowerCase();

export function partOf(api: Api, issue: Pick<Issue, "number" | "repository_url">): LeftOut["part"] {
  const repository = issue.repository_url.split("/").slice(-2).join("/");
  return isHere(api, repository) ? issue.number : `${repository}#${issue.number}`;
}
