// The GraphQL that has no REST counterpart. Each operation is recognized by a field that it names.
import { z } from "zod";
import { actorOf, checkAccess, reads, writes, type Demand } from "../access.ts";
import type { Scene } from "../events.ts";
import { closingNumbers } from "../issues.ts";
import type { JsonObject } from "../json.ts";
import { repositoryOnceNamed } from "../moving.ts";
import { markReady } from "../pulls.ts";
import { dequeue, enqueue } from "../queue.ts";
import { readBranch } from "../refs.ts";
import { Refusal } from "../refusal.ts";
import { commentsOn } from "../review-threads.ts";
import { answer, open, type Answer, type Request, type Route } from "../route.ts";
import { methodsOf, rulesOn, unmet } from "../rules.ts";
import { repositoryByName, type Pull, type Repository } from "../store.ts";
import { inTurn, isoOrNull, nodeId } from "../world.ts";

const shape = z.object({
  query: z.string(),
  variables: z.record(z.string(), z.unknown()).default({}),
});
type Asked = z.output<typeof shape>;
type Operation = (request: Request, asked: Asked) => Promise<JsonObject>;

function demand(request: Request, repository: Repository, demands: readonly Demand[]): void {
  for (const one of demands) {
    request.demanding(one);
    checkAccess(request.caller, repository, one);
  }
}

const query =
  (needs: Demand, resolve: (found: Repository, asked: Asked) => Promise<JsonObject>): Operation =>
  async (request, asked) => {
    const { store } = request.world;
    const [owner, name] = [String(asked.variables["owner"]), String(asked.variables["name"])];
    const found = repositoryByName(store, owner, name) ?? repositoryOnceNamed(store, owner, name);
    if (!found) throw new Refusal(404, "Could not resolve to a Repository.");
    demand(request, found, [needs]);
    return { repository: await resolve(found, asked) };
  };

/** These need `contents: write` as well. Source for the first: cli/cli, discussion 6924. */
const changesPull = [writes("contents"), writes("pull_requests")];

function mutation(name: string, job: (scene: Scene, pull: Pull, asked: Asked) => Promise<void>) {
  const operation: Operation = async (request, asked) => {
    const { world, caller } = request;
    for (const repository of world.store.repositories.values()) {
      for (const { pull } of repository.issues.values()) {
        if (pull === null || asked.variables["id"] !== nodeId("PullRequest", pull.id)) continue;
        demand(request, repository, changesPull);
        const scene = { world, repository, actor: actorOf(caller) };
        await inTurn(repository, () => job(scene, pull, asked));
        return { [name]: { clientMutationId: null } };
      }
    }
    throw new Refusal(404, "Could not resolve to a node with the global id.");
  };
  return { [name]: operation };
}

/** Classic branch protection, as those who are not administrators see it. */
async function protection(repository: Repository, { variables }: Asked): Promise<JsonObject> {
  const branch = String(variables["branch"]);
  const all = rulesOn(repository, branch);
  const classic = all.find((one) => one.classic);
  const methods = methodsOf(repository);
  const refUpdateRule = classic && {
    requiredApprovingReviewCount: classic.pullRequest ? (classic.pullRequest.approvals ?? 0) : null,
    requiredStatusCheckContexts: classic.checks ?? [],
    requiresCodeOwnerReviews: classic.pullRequest?.codeOwners ?? false,
    requiresConversationResolution: classic.pullRequest?.conversations ?? false,
    requiresLinearHistory: classic.linearHistory ?? false,
    requiresSignatures: classic.signatures ?? false,
  };
  const exists = (await readBranch(repository.dir, branch)) !== null;
  return {
    mergeCommitAllowed: methods.includes("merge"),
    squashMergeAllowed: methods.includes("squash"),
    rebaseMergeAllowed: methods.includes("rebase"),
    deleteBranchOnMerge: repository.policy?.deletesMergedBranches ?? false,
    mergeQueue: all.some((one) => one.mergeQueue) ? { id: nodeId("MergeQueue", branch) } : null,
    ref: exists ? { refUpdateRule: refUpdateRule ?? null } : null,
  };
}

async function mergeState(repository: Repository, { variables }: Asked): Promise<JsonObject> {
  const pull = repository.issues.get(Number(variables["number"]))?.pull;
  if (!pull) throw new Refusal(404, "Could not resolve to a PullRequest.");
  const isBlocked = (await unmet(repository, pull)).length > 0;
  return {
    pullRequest: {
      closed: pull.issue.state === "closed",
      isInMergeQueue: pull.queued !== undefined,
      mergeStateStatus: isBlocked ? "BLOCKED" : "CLEAN",
    },
  };
}

async function lastRemoval(repository: Repository, { variables }: Asked): Promise<JsonObject> {
  const pull = repository.issues.get(Number(variables["number"]))?.pull;
  if (!pull) throw new Refusal(404, "Could not resolve to a PullRequest.");
  const { removed } = pull;
  const nodes = removed
    ? [
        {
          __typename: "RemovedFromMergeQueueEvent",
          reason: removed.reason,
          beforeCommit: { oid: removed.tested },
        },
      ]
    : [];
  return { pullRequest: { timelineItems: { nodes } } };
}

async function lastEdit(repository: Repository, { variables }: Asked): Promise<JsonObject> {
  const issue = repository.issues.get(Number(variables["number"]));
  if (!issue || issue.pull) throw new Refusal(404, "Could not resolve to an Issue.");
  return { issue: { lastEditedAt: isoOrNull(issue.editedAt ?? null) } };
}

/** Newest first. `diff` is the whole text, and the oldest entry is the text before any edit. */
async function contentEdits(repository: Repository, { variables }: Asked): Promise<JsonObject> {
  const issue = repository.issues.get(Number(variables["number"]));
  if (!issue) throw new Refusal(404, "Could not resolve to an Issue or a PullRequest.");
  const nodes = (issue.versions ?? []).toReversed().map(({ by, at, body }) => ({
    editedAt: isoOrNull(at),
    diff: body,
    editor: {
      __typename: by.type,
      login: by.login.replace("[bot]", ""),
      ...(by.type === "User" && { databaseId: by.id }),
    },
  }));
  const userContentEdits = { nodes: nodes.slice(0, 50) };
  return { [issue.pull ? "pullRequest" : "issue"]: { userContentEdits } };
}

async function reviewThreads(repository: Repository, { variables }: Asked): Promise<JsonObject> {
  const pull = repository.issues.get(Number(variables["number"]))?.pull;
  if (!pull) throw new Refusal(404, "Could not resolve to a PullRequest.");
  const nodes = commentsOn(pull)
    .filter(({ comment }) => comment.replyTo === null)
    .map(({ comment: { id, isResolved = false } }) => ({
      isResolved,
      comments: { nodes: [{ fullDatabaseId: String(id) }] },
    }));
  return { pullRequest: { reviewThreads: { nodes: nodes.slice(-100) } } };
}

/** Keywords link only a pull request into the default branch. Merged ones stay in the list. */
async function closers(
  repository: Repository,
  { variables, query: text }: Asked,
): Promise<JsonObject> {
  const nameWithOwner = `${repository.owner.login}/${repository.name}`;
  const nodesOf = (issue: number) =>
    [...repository.issues.values()].flatMap(({ number, body, state, pull }) => {
      const isLinked = pull && closingNumbers(body ?? "").includes(issue);
      if (!isLinked || pull.baseRef !== repository.defaultBranch) return [];
      const shown = pull.mergedAt === null ? state.toUpperCase() : "MERGED";
      if (shown === "CLOSED" && !text.includes("includeClosedPrs: true")) return [];
      return { number, state: shown, repository: { nameWithOwner } };
    });
  const fields = [...text.matchAll(/(?:(\w+): )?issue\(number: (\d+)?/gu)].map(
    ([, alias = "issue", number = variables["number"]]) =>
      [alias, { closedByPullRequestsReferences: { nodes: nodesOf(Number(number)) } }] as const,
  );
  return Object.fromEntries(fields);
}

const operations: Readonly<Record<string, Operation>> = {
  refUpdateRule: query(reads("contents"), protection),
  isInMergeQueue: query(reads("pull_requests"), mergeState),
  RemovedFromMergeQueueEvent: query(reads("pull_requests"), lastRemoval),
  reviewThreads: query(reads("pull_requests"), reviewThreads),
  closedByPullRequestsReferences: query(reads("issues"), closers),
  userContentEdits: query(reads("pull_requests"), contentEdits),
  lastEditedAt: query(reads("issues"), lastEdit),
  ...mutation("markPullRequestReadyForReview", markReady),
  ...mutation("enqueuePullRequest", (scene, pull, { variables }) => {
    if (pull.stack) throw new Refusal(422, "A stack merges asynchronously.");
    return enqueue(scene, pull, variables["head"]);
  }),
  ...mutation("dequeuePullRequest", (scene, pull) => dequeue(scene, pull)),
};

const types: Readonly<Record<number, string>> = { 404: "NOT_FOUND", 422: "UNPROCESSABLE" };

/** GraphQL's errors come with status 200. */
async function respond(request: Request): Promise<Answer> {
  try {
    const asked = shape.safeParse(request.body).data;
    const known = Object.entries(operations).find(([field]) => asked?.query.includes(field));
    if (!asked || !known) throw new Refusal(422, "This forge does not know this operation.");
    return answer({ data: await known[1](request, asked) });
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const type = types[error.status] ?? "FORBIDDEN";
    return answer({ data: null, errors: [{ type, message: error.message }] });
  }
}

export const graphqlRoutes: readonly Route[] = [open("POST /graphql", respond)];
