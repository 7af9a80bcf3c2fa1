// Enforces a repository's rules on pushes and merges, with the refusals that GitHub gives.
import { commitsBetween } from "./diffs.ts";
import { readCommit, type Commit } from "./objects.ts";
import { ownersOf } from "./owners.ts";
import type { Method, Ruleset } from "./policy.ts";
import { readBranch } from "./refs.ts";
import { Refusal } from "./refusal.ts";
import { allows, levelOf, type App, type Pull, type Repository } from "./store.ts";

/** The rules on a branch, without those that the app may bypass. */
export const rulesOn = (repository: Repository, branch: string, app: App | null = null) =>
  (repository.policy?.rulesets ?? [])
    .filter(({ branches }) => branches === "all" || branches.includes(branch))
    .filter(({ bypass = [] }) => app === null || !bypass.includes(app.slug));

export const methodsOf = (repository: Repository): readonly Method[] =>
  repository.policy?.methods ?? ["merge", "squash", "rebase"];

const violation = (status: 405 | 422, reasons: readonly string[]): Refusal =>
  new Refusal(status, `Repository rule violations found\n\n${reasons.join("\n\n")}\n\n`);

const when = (holds: unknown, reason: string): readonly string[] => (holds ? [reason] : []);

/**
 * The newest result of a check or status with this name on a commit. If there are both, both must
 * pass. Source: GitHub docs, "Troubleshooting required status checks".
 */
export function resultOf(repository: Repository, sha: string, name: string) {
  const hidesJoined = repository.policy?.joinedChecks === "not counted";
  const run = [...repository.runs.values()]
    .filter((one) => !one.isReplaced)
    .filter((one) => !hidesJoined || one.isJob || one.suite.app.slug !== "github-actions")
    .findLast((one) => one.suite.headSha === sha && one.name === name);
  const status = repository.statuses.findLast((one) => one.sha === sha && one.context === name);
  const words = [...(run ? [run.conclusion ?? "pending"] : []), ...(status ? [status.state] : [])];
  const open = words.filter((word) => !["success", "neutral", "skipped"].includes(word));
  if (open.some((word) => word !== "pending")) return "failed";
  return open.length > 0 || words.length === 0 ? "pending" : "passed";
}

const missingChecks = (repository: Repository, sha: string, { checks = [] }: Ruleset) =>
  checks
    .filter((name) => resultOf(repository, sha, name) !== "passed")
    .map((name) => `Required status check "${name}" is expected.`);

async function added(repository: Repository, from: string | null, to: string): Promise<Commit[]> {
  const { dir, defaultBranch } = repository;
  const base = from ?? (await readBranch(dir, defaultBranch));
  const shas = base === null ? [] : await commitsBetween(dir, base, to);
  return (await Promise.all(shas.map((sha) => readCommit(dir, sha)))).filter((one) => one !== null);
}

/** Throws 422 when a rule forbids moving the branch; `before` is null for a new one. */
export async function checkPush(
  repository: Repository,
  app: App | null,
  { branch, before, after }: { branch: string; before: string | null; after: string },
): Promise<void> {
  const rulesets = rulesOn(repository, branch, app);
  if (rulesets.length === 0) return;
  const commits = await added(repository, before, after);
  const merges = commits.some((one) => one.parents.length > 1);
  const reasons = rulesets.flatMap((rules) => [
    ...when(
      commits.some(({ message }) => !new RegExp(rules.messagePattern ?? "", "u").test(message)),
      `Commit message must match a given regex pattern: ${rules.messagePattern}`,
    ),
    ...when(rules.linearHistory && merges, "This branch must not contain merge commits."),
    ...(before === null
      ? when(rules.restrictsCreation, "Cannot create ref due to creations being restricted.")
      : [
          ...when(rules.restrictsUpdates, "Cannot update this protected ref."),
          ...when(rules.pullRequest, "Changes must be made through a pull request."),
          ...missingChecks(repository, after, rules),
        ]),
  ]);
  if (reasons.length > 0) throw violation(422, reasons);
}

/** What the base branch's rules still require of a pull request, however it is merged. */
export async function unmet(repository: Repository, pull: Pull, app: App | null = null) {
  const rulesets = rulesOn(repository, pull.baseRef, app);
  if (rulesets.length === 0) return [];
  const deciding = pull.reviews.filter((one) => one.state !== "COMMENTED");
  const approvers = [...new Map(deciding.map((one) => [one.author.user, one.state]))]
    .filter(([user, state]) => state === "APPROVED" && allows(levelOf(repository, user), "write"))
    .map(([user]) => user.login);
  const owners = await ownersOf(repository, pull);
  const unowned = owners.length > 0 && !owners.some((one) => approvers.includes(one));
  return rulesets.flatMap((rules) => {
    const { approvals = 0, codeOwners, conversations } = rules.pullRequest ?? {};
    const undeployed = (rules.deployments ?? []).filter((one) => !pull.deployed?.includes(one));
    return [
      ...when(
        approvers.length < approvals,
        `At least ${approvals} approving review is required by reviewers with write access.`,
      ),
      ...when(codeOwners && unowned, `Waiting on code owner review from ${owners.join(", ")}.`),
      ...when(
        conversations && (pull.unresolved ?? hasOpenThread(pull)),
        "A conversation must be resolved before this pull request can be merged.",
      ),
      ...undeployed.map((one) => `Missing successful active ${one} deployment.`),
      ...missingChecks(repository, pull.headSha, rules),
    ];
  });
}

const plural = { merge: "Merge commits", squash: "Squash merges", rebase: "Rebase merges" };

/** Throws 405 when a setting or a rule forbids this merge. */
export async function checkMerge(
  repository: Repository,
  app: App | null,
  pull: Pull,
  method: Method,
): Promise<void> {
  const forbidden = `${plural[method]} are not allowed on this repository.`;
  if (!methodsOf(repository).includes(method)) throw new Refusal(405, forbidden);
  const reasons = rulesOn(repository, pull.baseRef, app).flatMap((rules) => [
    ...when(rules.restrictsUpdates, "Cannot update this protected ref."),
    ...when(rules.mergeQueue, "Changes must be made through the merge queue"),
    ...when(rules.pullRequest?.methods?.includes(method) === false, forbidden),
    ...when(
      rules.linearHistory && method === "merge",
      "This branch must not contain merge commits.",
    ),
    ...when(
      rules.signatures && method === "rebase",
      "Rebase merges cannot be automatically signed by GitHub.",
    ),
  ]);
  reasons.push(...(await unmet(repository, pull, app)));
  if (reasons.length > 0) throw violation(405, reasons);
}

const hasOpenThread = ({ reviews }: Pull): boolean =>
  reviews.some(({ comments = [] }) => comments.some((one) => !one.replyTo && !one.isResolved));
