// The terms that a run starts with: how CI will see it, the repository's rules and conventions, and
// whether it can succeed at all, given who Quorum acts as.
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import {
  meetsPattern,
  noRules,
  type BranchRules,
  type RunRules,
} from "../../../core/ci/branch-rules.ts";
import type { Check } from "../../../core/ci/ci-passed-or-failed.ts";
import type { Config } from "../../../core/config/settings.ts";
import { parseSha, type Sha } from "../../../core/kernel.ts";
import { rulesRefusal } from "../../../core/report/run-conditions.ts";
import { appInputs, workflowList } from "../../../core/report/workflow-token-notes.ts";
import {
  checkName,
  gateName,
  runBranch,
  unitBranch,
  type BranchTerms,
  type RunId,
} from "../../../core/run/names.ts";
import type { Actor, Started } from "../../../core/run/started.ts";
import { usesWorkflowToken } from "../../../core/run/workflow-token.ts";
import { textAt, type Tree } from "../../../core/tree.ts";
import { ifLasting, type Repository } from "../../../engine/ports.ts";
import { conventionsIn, noreplyAddress } from "../../../core/conventions/model/find.ts";
import { historyMax, type Conventions } from "../../../core/conventions/model/titles-and-scopes.ts";
import type { Api } from "../api/request.ts";
import type { RepositoryPlace } from "../webhook/payload.ts";
import {
  ciRoute,
  ciWithToken,
  scriptsWithSecrets,
  startsAfterMerge,
  workflowsWithSecrets,
} from "./workflow-filters.ts";

interface Base {
  readonly branch: string;
  readonly tree: Tree;
  readonly config: Config;
  readonly rules: RunRules | null;
}

export const branchesOf = (base: string, terms: BranchTerms) => ({
  base,
  line: runBranch(terms),
  unit: unitBranch(terms, { id: "u1", title: "some unit" }),
});

/** @param more.url the repository's web address. */
export function ciTerms(
  place: RepositoryPlace,
  run: RunId,
  { branch, tree, config, rules }: Base,
  more: { readonly url: string; readonly hasOtherCi: boolean },
): Pick<
  Started,
  "ciRoute" | "hasCiAfterMerge" | "workflowsWithSecrets" | "scriptsWithSecrets" | "workflowToken"
> {
  const branches = branchesOf(branch, { run, config });
  if (!usesWorkflowToken(place.repository)) {
    // With a workflow's token, GitHub itself asks a person before any workflow runs.
    const withSecrets = workflowsWithSecrets(tree, branches);
    const scripts = scriptsWithSecrets(tree, branches);
    return {
      ...(withSecrets.length > 0 && { workflowsWithSecrets: withSecrets }),
      ...(scripts.length > 0 && { scriptsWithSecrets: scripts }),
      ciRoute: ciRoute(tree, config, branches),
      ...(startsAfterMerge(tree, branches) && { hasCiAfterMerge: true }),
    };
  }
  const { route, unstarted, finalCovers } = ciWithToken(tree, config, branches);
  const isRuled =
    rules !== null &&
    (rules.own.checks.some((name) => name !== gateName && name !== checkName) ||
      rules.own.deployments.length > 0);
  // As soon as another system reports a required check on a unit, the gate waits for all of them.
  const isMixed = more.hasOtherCi && config.checks.required.length > 0;
  const ciAtEnd = config.merge.into === "line" && finalCovers && !isRuled && !isMixed;
  return { ciRoute: route, workflowToken: { url: more.url, unstarted, ciAtEnd } };
}

/** Why no run can succeed, in Markdown; null when one can. */
export function runRefusal(place: RepositoryPlace, run: RunId, base: Base): string | null {
  const isWorkflow = usesWorkflowToken(place.repository);
  const byRules = base.rules && rulesRefusal(base.rules, base.config, isWorkflow);
  return byRules ?? (isWorkflow ? tokenRefusal(run, base) : null);
}

function tokenRefusal(run: RunId, base: Base): string | null {
  const { tree, config, rules } = base;
  const merges = config.merge.into === "base";
  if (merges && rules?.base.mergeQueue && rules.base.checks.length > 0) {
    return (
      "A workflow's token starts no checks in the merge queue, so `merge.into: base` could merge " +
      `nothing. Remove that setting, or ${appInputs}`
    );
  }
  const { route, unstarted } = ciWithToken(tree, config, branchesOf(base.branch, { run, config }));
  // Named checks are all that the gate waits for, but only where some workflow starts.
  const isNeeded = config.checks.required.length > 0 ? route === "none" : merges;
  if (unstarted.length === 0 || !isNeeded) return null;
  const why = merges
    ? "`merge.into: base` would merge without that CI"
    : "`checks.required` could never pass";
  return (
    `A workflow's token cannot start ${workflowList(unstarted)}, so ${why}. Add \`pull_request\` ` +
    `to its \`on:\`, remove that setting, or ${appInputs}`
  );
}

/**
 * The rules of the base and of the run branch; null when neither has any. Of the patterns for
 * names, only those stay that Quorum does not meet. Throws OutsideError when GitHub cannot say.
 */
export async function readRunRules(
  repository: Repository,
  branch: string,
  terms: BranchTerms,
): Promise<RunRules | null> {
  const own = runBranch(terms);
  async function rulesOf(name: string): Promise<BranchRules> {
    const { namePatterns = [], ...rules } = await repository.rules(name);
    const author = namePatterns[0] && /<(.*)>/u.exec((await repository.author?.()) ?? "")?.[1];
    // GitHub itself is the committer of what an app commits through the API.
    const committer = author?.replace(/.*@users\.noreply\./u, "noreply@");
    const values = { branch: name === own ? own : undefined, author, committer };
    const unmet = namePatterns.filter((one) => {
      const value = values[one.of];
      return value !== undefined && !meetsPattern(value, one);
    });
    return { ...rules, ...(unmet[0] && { namePatterns: unmet }) };
  }
  const rules = { base: await rulesOf(branch), own: await rulesOf(own) };
  return isDeepStrictEqual(rules, { base: noRules, own: noRules }) ? null : rules;
}

/** Skipped jobs pass, so on a draft such a workflow would be green without having run the code. */
export const skipsDrafts = (tree: Tree): boolean =>
  [...tree.keys()].some(
    (path) =>
      path.startsWith(".github/workflows/") && textAt(tree, path)?.includes("pull_request.draft"),
  );

/**
 * What a run takes from the latest commits, and the accounts that its own commits name.
 * Throws OutsideError when it has to be tried again.
 * @param requester null in a local run, where nobody has an account.
 */
export async function readHistoryTerms(
  repository: Repository,
  { head, tree, config }: { readonly head: Sha; readonly tree: Tree; readonly config: Config },
  requester: Actor | null,
): Promise<Required<Pick<Started, "conventions" | "risk">>> {
  const history = (await repository.history?.(head)) ?? [];
  const { found, needsSignOff } = conventionsIn(tree, history, config.conventions);
  const signOff = needsSignOff ? await repository.author?.() : undefined;
  const isNamed = requester !== null && config.conventions?.coAuthor !== false;
  const conventions: Conventions = {
    ...found,
    ...(isNamed && { coAuthor: noreplyAddress(requester, repository.url) }),
    ...(signOff && { signOff }),
    ...(requester === null && { local: true }),
  };
  // A history that ends within this one page is too short to be worth mining.
  if (history.length === 0 || history.length >= historyMax) return { conventions, risk: "due" };
  const cause = (await repository.past?.isShallow()) ? "shallow" : "short";
  return { conventions, risk: { kind: "none", cause } };
}

/** More than the head, whose CI may not have started yet, or may have been skipped. */
const commitsMax = 3;

/**
 * The checks and statuses of the latest commits up to `head`, which show the CI that a run should
 * expect; none where GitHub refuses to say. Throws OutsideError when it has to be tried again.
 */
export async function readRecentChecks(
  api: Api,
  repository: Pick<Repository, "checks">,
  head: Sha,
): Promise<readonly Check[]> {
  const read = async () => {
    const commits = await api.want({
      route: "GET /repos/{owner}/{repo}/commits",
      doing: "reading the latest commits of the base branch",
      parameters: { sha: head, per_page: commitsMax },
      shape: z.array(z.object({ sha: z.string() })),
    });
    const shas = commits.flatMap(({ sha }) => parseSha(sha) ?? []);
    return (await Promise.all(shas.map((sha) => repository.checks(sha)))).flat();
  };
  return await read().catch(ifLasting(() => []));
}
