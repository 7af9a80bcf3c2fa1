// Reads one pull request as GitHub has it, and makes the GraphQL requests for what the REST API
// cannot do.
import { z } from "zod";
import { no, ok, parseSha, type Result, type Sha } from "../../../core/kernel.ts";
import { lastingError } from "../../../engine/ports.ts";
import { retryError, shortMessage } from "../api/errors.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { writtenText } from "../api/written-text.ts";
import { listIssueEvents } from "./related-issues.ts";

export type PullRecord = z.output<typeof answers.pull>;

export const readPull = (api: Api, number: number): Promise<PullRecord> =>
  readPullAs(api, number, answers.pull);

export const readPullAs = <T>(api: Api, number: number, shape: z.ZodType<T>): Promise<T> =>
  api.want({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}",
    doing: `reading pull request #${number}`,
    parameters: { pull_number: number },
    shape,
  });

export const listPulls = (api: Api, doing: string, parameters: Record<string, string>) =>
  api.list({ route: "GET /repos/{owner}/{repo}/pulls", doing, parameters, shape: answers.pulls });

/**
 * From the `merged` event, because newer API versions have no `merge_commit_sha`.
 * @returns null while the pull request is not merged, or its event is not listed yet.
 */
export async function readMergeCommit(api: Api, pull: PullRecord): Promise<Sha | null> {
  if (pull.merged_at === null) return null;
  const doing = `looking for the merge commit of #${pull.number}`;
  const shape = z.object({ event: z.string(), commit_id: z.string().nullish() });
  const events = await listIssueEvents(api, pull.number, doing, shape);
  const merged = events.findLast((one) => one.event === "merged");
  return merged ? (parseSha(merged.commit_id ?? "") ?? pull.head.sha) : null;
}

/** Takes a draft out of draft, which asks its code owners for a review. */
export async function markPullReady(graph: GraphqlClient, pull: PullRecord): Promise<void> {
  if (pull.draft !== true) return;
  const doing = `taking pull request #${pull.number} out of draft`;
  const call = "markPullRequestReadyForReview(input: {pullRequestId: $id})";
  const done = await graph.mutate(doing, call, { id: pull.node_id });
  if (done.ok) return;
  throw lastingError(
    `While ${doing}, GitHub refused (${shortMessage(done.error)}). ` +
      "Mark it as ready for review, then comment `/quorum retry`.",
  );
}

// What a check needs to know of anybody's pull request, from the API or from a webhook.

const sideShape = answers.object.extend({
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
    title: writtenText,
    body: writtenText.nullable(),
    user: z.object({ id: z.number(), login: z.string() }).nullable(),
    labels: z.array(z.object({ name: z.string() })),
    head: sideShape,
    base: sideShape,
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
  readPullAs(api, number, pullNowShape);

/** The 100 open ones that changed last. Throws OutsideError. */
export const listRecentPulls = (api: Api): Promise<readonly PullNow[]> =>
  api.want({
    route: "GET /repos/{owner}/{repo}/pulls",
    doing: "looking for pull requests to check",
    parameters: { state: "open", sort: "updated", direction: "desc", per_page: 100 },
    shape: z.array(pullNowShape),
  });

export interface GraphqlClient {
  /** Reads fields of the repository. `error` is GitHub's message; failures throw OutsideError. */
  read<T>(query: Query<T>): Promise<Result<T, string>>;
  /** Changes a pull request, given by its node id as `$id`; `$head` is a commit. */
  mutate(doing: string, call: string, variables: MutationTarget): Promise<Result<null, string>>;
}

interface Query<T> {
  readonly doing: string;
  readonly fields: string;
  /** Strings and integers, which `fields` names as `$name`. */
  readonly variables: Readonly<Record<string, string | number>>;
  readonly shape: z.ZodType<T>;
}

interface MutationTarget {
  readonly id: string;
  readonly head?: string;
}

const errorsShape = z
  .array(z.object({ message: z.string(), type: z.string().optional() }))
  .optional();

/** With these, null is the answer. Beside any other error, it only says that a field has failed. */
const absentTypes = ["NOT_FOUND", "FORBIDDEN"];

export function makeGraphqlClient(api: Api, url: string): GraphqlClient {
  const route = `POST ${url}`;
  return {
    async read({ doing, fields, shape, ...more }) {
      const { owner, name } = api.repository;
      const variables = { owner, name, ...more.variables };
      const declared = Object.entries(variables).map(
        ([key, value]) => `$${key}: ${typeof value === "number" ? "Int" : "String"}!`,
      );
      const selection = `repository(owner: $owner, name: $name) { ${fields} }`;
      const answer = await api.want({
        route,
        readOnly: true,
        phase: "read",
        doing,
        parameters: { query: `query(${declared.join(", ")}) { ${selection} }`, variables },
        shape: z.object({
          data: z.object({ repository: shape.nullable() }).nullish(),
          errors: errorsShape,
        }),
      });
      // A server that does not know a field rejects the whole query, without data or a type.
      const failed = answer.errors?.find(({ type }) =>
        type ? !absentTypes.includes(type) : answer.data,
      );
      if (failed)
        throw retryError(`While ${doing}, GitHub failed (${shortMessage(failed.message)}).`);
      const found = answer.data?.repository ?? null;
      return found === null ? no(answer.errors?.[0]?.message ?? "no data") : ok(found);
    },
    async mutate(doing, call, variables) {
      const declared = variables.head === undefined ? "$id: ID!" : "$id: ID!, $head: GitObjectID";
      const answer = await api.want({
        route,
        phase: "merge",
        doing,
        parameters: { query: `mutation(${declared}) { ${call} { clientMutationId } }`, variables },
        shape: z.object({ errors: errorsShape }),
      });
      const [error] = answer.errors ?? [];
      return error ? no(error.message) : ok(null);
    },
  };
}
