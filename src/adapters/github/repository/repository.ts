// One repository through one installation: the engine's Repository port over GitHub's REST API.
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import type { Repository } from "../../../engine/ports.ts";
import { appTreeLimits } from "../../../engine/tree/size-limits.ts";
import type { Api } from "../api/request.ts";
import { makeSources } from "../attachments-and-links.ts";
import { readAdvisories } from "./advisories.ts";
import { makeReviews } from "./approving-reviews.ts";
import { makeBacklog } from "./backlog.ts";
import { makeRules } from "./branch-rules.ts";
import { makeCompare, makeRefs } from "./branches-and-pushes.ts";
import { listWorkflowRuns, makeChecks, type OwnChecks } from "./ci-and-own-checks.ts";
import { makeWorkflowJobs } from "./ci-logs-and-reruns.ts";
import { readUpcoming } from "./ci-not-yet-started.ts";
import { makeThreads, type Threads } from "./command-threads.ts";
import { makeCommenter, makeIssueOpener, type BotIdentity } from "./comments.ts";
import { gitUrl } from "./git-protocol.ts";
import { makeHistory, makePastReader } from "./history.ts";
import { makeMerges } from "./merge.ts";
import { makePage } from "./pull-page.ts";
import { makeKeepers } from "./kept-files.ts";
import { makeGraphqlClient } from "./pull-record.ts";
import { makeLeftovers, makePulls } from "./pulls.ts";
import { makeCurrentChecks } from "./repeated-jobs.ts";
import { makeRemarks } from "./review-comments.ts";
import { makeTreeReader, readSharedFiles, type KeepTree } from "./tree.ts";

interface RepositoryParts {
  readonly api: Api;
  readonly appId: number;
  readonly identity: () => Promise<BotIdentity>;
  /** GITHUB_API_URL, without a slash at its end. */
  readonly apiUrl: string;
  /** Whether check runs get buttons, which need webhooks. By default, an App's do. */
  readonly buttons?: boolean;
  /** Shared by the repositories of a process. */
  readonly keepTree?: KeepTree;
}

/** Every method throws OutsideError when GitHub fails; only refs under `quorum/` are written. */
export function makeRepository({
  api,
  appId,
  identity,
  apiUrl,
  keepTree,
  buttons = !usesWorkflowToken(api.repository),
}: RepositoryParts): Repository & OwnChecks & { readonly threads: Threads } {
  const graph = makeGraphqlClient(api, graphqlUrl(apiUrl));
  const rules = makeRules(api, graph);
  const url = `${gitUrl(apiUrl)}/${api.repository.owner}/${api.repository.name}`;
  const [compare, threads] = [makeCompare(api, identity), makeThreads(api, graph, identity)];
  const [ci, jobs] = [makeChecks(api, appId, buttons), makeWorkflowJobs(api)];
  return {
    url,
    usesWorkflowToken: usesWorkflowToken(api.repository),
    rules,
    sharedFiles: (paths) => readSharedFiles(api, paths),
    tree: makeTreeReader(api, appTreeLimits, gitUrl(apiUrl), keepTree),
    compare,
    isShortOfWrites: () => api.isShortOfWrites(),
    comment: makeCommenter(api, identity),
    ...makeHistory(api, identity, url),
    past: makePastReader(api, gitUrl(apiUrl)),
    sources: makeSources(api, gitUrl(apiUrl)),
    threads,
    openIssue: makeIssueOpener(api, identity),
    ...makeKeepers(api, apiUrl),
    ...makeRefs(api),
    ...makePulls(api, makeReviews(api), graph),
    ...makeMerges({ api, graph, rules }),
    ...ci,
    checks: makeCurrentChecks({
      checks: (head) => ci.checks(head),
      workflows: (head) => listWorkflowRuns(api, head),
      jobs,
    }),
    backlog: makeBacklog({ api, threads, github: { compare } }, graph),
    leftovers: makeLeftovers(api, identity),
    jobs,
    remarks: makeRemarks({ api, graph, identity }),
    page: makePage({ api, graph, identity }),
    advisories: (query) => readAdvisories(api, query),
    upcoming: (head, branch) => readUpcoming(api, appId, head, branch),
  };
}

/** GitHub Enterprise Server answers GraphQL beside /api/v3, not under it. */
export const graphqlUrl = (apiUrl: string): string =>
  `${apiUrl.replace(/\/api\/v3$/, "/api")}/graphql`;
