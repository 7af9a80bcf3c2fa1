// The conversations in which people give commands: their comments, reactions and pull requests.
import { z } from "zod";
import { ok, type Instant, type Result } from "../../../core/kernel.ts";
import { issueOf, runOfBranch } from "../../../core/run/names.ts";
import { passingError } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";
import { isWrittenBy, listIssueComments, type BotIdentity } from "./comments.ts";
import { readEditHistory } from "./edit-history.ts";
import { listPulls, readPull, type GraphqlClient, type PullRecord } from "./pull-record.ts";
import { isHere } from "./related-issues.ts";

export interface PostedComment {
  readonly id: number;
  readonly body: string;
  readonly isOwn: boolean;
  readonly isBot?: true;
  /** The id of its author; null when the account is gone. */
  readonly by: number | null;
  /** When it was last written, by GitHub's clock. */
  readonly at: Instant;
}

export interface ReactionSubject {
  readonly kind: "issue" | "comment" | "reviewComment";
  /** The number of an issue, the id of a comment. */
  readonly id: number;
}

export type Reaction = "eyes" | "+1" | "confused";

/** Every method throws OutsideError when GitHub fails. */
export interface Threads {
  /** The comments on an issue or pull request, or in one of its review threads; oldest first. */
  read(issue: number, thread?: number): Promise<readonly PostedComment[]>;
  writeInThread(reply: ThreadReply): Promise<void>;
  /** GitHub keeps one reaction of a kind for each account, so it can be repeated. */
  react(subject: ReactionSubject, reaction: Reaction): Promise<void>;
  /** The head branch of a pull request; null if it is in a fork. */
  branchOf(pull: number): Promise<string | null>;
  /** The latest versions of a pull request's description, oldest first; none before an edit. */
  descriptions(pull: number): ReturnType<typeof readEditHistory>;
  /** The open pull requests that would close an issue, as `#7` or `owner/name#7`. */
  closing(issue: number): Promise<readonly string[]>;
  /** Also those that are merged or closed. Throws OutsideError where GitHub does not say. */
  linkedPulls(issue: number): Promise<readonly LinkedPull[]>;
  /** The open pull requests from the branches of an issue's runs, as `#7`. */
  ownPulls(issue: number): Promise<readonly string[]>;
}

const reactionRoutes = {
  issue: ["POST /repos/{owner}/{repo}/issues/{issue_number}/reactions", "issue_number"],
  comment: ["POST /repos/{owner}/{repo}/issues/comments/{comment_id}/reactions", "comment_id"],
  reviewComment: ["POST /repos/{owner}/{repo}/pulls/comments/{comment_id}/reactions", "comment_id"],
} as const;

const commentShape = answers.comment.extend({ updated_at: z.string() });

export function makeThreads(
  api: Api,
  graph: GraphqlClient,
  identity: () => Promise<BotIdentity>,
): Threads {
  const branchIn = ({ head }: PullRecord) =>
    head.repo?.id === api.repository.id ? head.ref : null;
  return {
    async read(issue, thread) {
      const all = await (thread === undefined
        ? listIssueComments(api, issue, `looking for our last reply on #${issue}`, commentShape)
        : readThread(api, issue, thread));
      const self = await identity();
      return all.map((one) => ({
        id: one.id,
        body: one.body ?? "",
        isOwn: isWrittenBy(self, one),
        ...(one.user?.login.endsWith("[bot]") && { isBot: true as const }),
        by: one.user?.id ?? null,
        at: Date.parse(one.updated_at),
      }));
    },
    writeInThread: (reply) => writeInThread(api, reply, "replying in a review thread"),
    async react({ kind, id }, content) {
      const [route, name] = reactionRoutes[kind];
      const parameters = { [name]: id, content };
      const doing = "adding a reaction";
      await api.want({ route, phase: "talk", doing, parameters, shape: answers.anything });
    },
    branchOf: async (pull) => branchIn(await readPull(api, pull)),
    descriptions: (pull) => readEditHistory(graph, "pullRequest", pull),
    async closing(issue) {
      const open = (await listOpenClosingPulls(api, graph, [issue])).get(issue) ?? [];
      return open.map(({ place, number }) => `${place}#${number}`);
    },
    async linkedPulls(issue) {
      const found = await listClosingPulls(api, graph, [issue]);
      if (found.ok) return found.value;
      throw passingError(`GitHub does not say what closed #${issue}`);
    },
    async ownPulls(issue) {
      const doing = `looking for open pull requests for #${issue}`;
      const all = await listPulls(api, doing, { state: "open" });
      return all.flatMap((one) => {
        const run = runOfBranch(api.repository.id, branchIn(one) ?? "");
        return run !== null && issueOf(run) === issue ? `#${one.number}` : [];
      });
    },
  };
}

interface LinkedPull {
  readonly issue: number;
  readonly number: number;
  readonly state: string;
  /** `owner/name` of another repository, or else empty. */
  readonly place: string;
}

const linkedPullShape = z.object({
  number: z.number(),
  state: z.string(),
  repository: z.object({ nameWithOwner: z.string().regex(/^[\w.-]+\/[\w.-]+$/) }),
});

/** By their issues. None where GitHub does not say. */
export async function listOpenClosingPulls(...asked: Parameters<typeof listClosingPulls>) {
  const found = await listClosingPulls(...asked);
  const open = found.ok ? found.value.filter(({ state }) => state === "OPEN") : [];
  return Map.groupBy(open, ({ issue }) => issue);
}

/** Linked by a keyword or by hand. An old server may reject the query. */
async function listClosingPulls(
  api: Api,
  graph: GraphqlClient,
  issues: readonly number[],
): Promise<Result<readonly LinkedPull[], string>> {
  if (issues.length === 0) return ok([]);
  const fieldOf = (issue: number): string =>
    `i${issue}: issue(number: ${issue}) { closedByPullRequestsReferences(first: 50, ` +
    "includeClosedPrs: true) { nodes { number state repository { nameWithOwner } } } }";
  const linked = z.object({ nodes: z.array(linkedPullShape.nullable()) });
  const found = await graph.read({
    doing: `looking for pull requests that close #${issues[0]}${issues[1] ? " and others" : ""}`,
    fields: issues.map(fieldOf).join(" "),
    variables: {},
    shape: z.record(z.string(), z.object({ closedByPullRequestsReferences: linked }).nullable()),
  });
  if (!found.ok) return found;
  const pulls = issues.flatMap((issue) =>
    (found.value[`i${issue}`]?.closedByPullRequestsReferences.nodes ?? []).flatMap((one) => {
      const place = one?.repository.nameWithOwner ?? "";
      return one ? { ...one, issue, place: isHere(api, place) ? "" : place } : [];
    }),
  );
  return ok(pulls);
}

const threadCommentShape = commentShape.extend({ in_reply_to_id: z.number().nullish() });

/** Oldest first. Throws OutsideError. @param thread the id of its first comment. */
async function readThread(api: Api, pull: number, thread: number) {
  const all = await api.list({
    route: "GET /repos/{owner}/{repo}/pulls/{pull_number}/comments",
    doing: `reading a review thread on #${pull}`,
    parameters: { pull_number: pull },
    shape: z.array(threadCommentShape),
  });
  return all.filter((one) => (one.in_reply_to_id ?? one.id) === thread);
}

interface ThreadReply {
  readonly pull: number;
  readonly thread: number;
  /** The reply to rewrite; null writes a new one. */
  readonly id: number | null;
  readonly body: string;
}

/** Not idempotent: read the thread first. Throws OutsideError. */
export async function writeInThread(api: Api, reply: ThreadReply, doing: string) {
  const { pull, thread, id, body } = reply;
  const call = { phase: "talk", doing: `${doing} on #${pull}`, shape: answers.created } as const;
  await api.want(
    id === null
      ? {
          ...call,
          route: "POST /repos/{owner}/{repo}/pulls/{pull_number}/comments/{comment_id}/replies",
          parameters: { pull_number: pull, comment_id: thread, body },
        }
      : {
          ...call,
          route: "PATCH /repos/{owner}/{repo}/pulls/comments/{comment_id}",
          parameters: { comment_id: id, body },
        },
  );
}
