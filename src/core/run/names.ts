// The id of a run, and the names of branches, markers and checks that are made from it.
import { assert, shortSha, type Brand, type Sha } from "../kernel.ts";
import { redactShapes } from "../text/redact.ts";

/** `<repository id>/<issue>-<four characters of the trigger's digest>`. */
export type RunId = Brand<string, "RunId">;

export interface RepositoryRef {
  /** GitHub's installation id; 0 where there is none. */
  readonly installation: number;
  /** GitHub's numeric id: survives renames. */
  readonly id: number;
  readonly owner: string;
  readonly name: string;
}

/** @param trigger 4 to 12 characters of [a-z0-9], digest of what set the run off. */
export function runId(repository: RepositoryRef, issue: number, trigger: string): RunId {
  return `${issuePrefix(repository.id, issue)}${trigger}` as RunId;
}

/** @param trigger four characters of [a-z0-9]. No other run's trigger begins like a vote's. */
export const voteId = (repository: RepositoryRef, issue: number, trigger: string): RunId =>
  runId(repository, issue, `vote${trigger}`);

export const isVote = (id: RunId): boolean => /-vote\w{4}$/u.test(id);

/** @returns the id, or null when the text is none. */
export function parseRunId(text: string): RunId | null {
  return /^\d{1,15}\/\d{1,10}-[a-z0-9]{4,12}$/.test(text) ? (text as RunId) : null;
}

/** What the ids of all runs of one issue begin with, and no others. */
export const issuePrefix = (repositoryId: number, issue: number): string =>
  `${repositoryId}/${issue}-`;

/** The issue's prefix of one run. */
export const prefixOf = (id: RunId): string => id.slice(0, id.lastIndexOf("-") + 1);

/** The number of the issue that a run belongs to. */
export const issueOf = (id: RunId): number => Number.parseInt(shortName(id), 10);

/** The run that a check's external id names; null for a check that belongs to none. */
export const runOfCheck = (externalId: string): RunId | null =>
  parseRunId(externalId.split(":")[0] ?? "");

const ownBranch =
  /^(?:quorum\/|[\w-]{1,30}\/quorum-)(\d{1,10}-[a-z0-9]{4,12})(?:\.[a-z0-9-]{1,120})?$/;

/** The run that works on a branch; null for any other, such as the one that a vote offers. */
export function runOfBranch(repositoryId: number, branch: string): RunId | null {
  const id = parseRunId(`${repositoryId}/${ownBranch.exec(branch)?.[1] ?? ""}`);
  return id && isVote(id) ? null : id;
}

/** `7-k3fa`: the part of the id that branches carry. */
export const shortName = (id: RunId): string => id.slice(id.indexOf("/") + 1);

/** What the name of a run's branch is made from. Its first event has these fields. */
export interface BranchTerms {
  readonly run: RunId;
  readonly config: { readonly pulls?: { readonly branchPrefix?: string | undefined } | undefined };
}

/** What the names of all of Quorum's branches begin with, such as `feature/quorum-`. */
export const branchStartOf = ({ pulls }: BranchTerms["config"]): string =>
  pulls?.branchPrefix ? `${pulls.branchPrefix}quorum-` : "quorum/";

export const runBranch = ({ run, config }: BranchTerms): string =>
  branchStartOf(config) + shortName(run);

export const draftBranch = (terms: BranchTerms): string => `${runBranch(terms)}.draft`;

/** `quorum/7-k3fa.u2-add-slugify`; the slug is made of [a-z0-9-] only. */
export function unitBranch(
  terms: BranchTerms,
  unit: { readonly id: string; readonly title: string },
): string {
  const slug = redactShapes(unit.title)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, 40)
    .replace(/^-+|-+$/g, "");
  return `${runBranch(terms)}.${unit.id}${slug ? `-${slug}` : ""}`;
}

/** Hidden marker of the status comment; found again by it, never read back. */
export const statusMarker = (id: RunId): string => `<!-- quorum:status ${id} -->`;

export const gateName = "quorum/gate";

/** The check run that says what a pull request changes for callers. */
export const checkName = "quorum/check";

/** The external id of the gate's check run on one head. */
export const gateCheckId = (id: RunId, unit: string, head: Sha): string =>
  `${id}:${unit}:${shortSha(head)}`;

export const isOwnBranch = (branch: string): boolean => ownBranch.test(branch);

/** Every write to a branch passes this check, so that Quorum writes only to its own branches. */
export function requireOwnBranch(branch: string): string {
  const own = isOwnBranch(branch);
  assert(own, `a write to the branch ${branch.slice(0, 100)}, which is not Quorum's own`);
  return branch;
}

/**
 * The last paragraph of a commit's message, which names its run and unit. A repeated push knows its
 * commit by this, because the words above it may change with an upgrade.
 */
export const trailersOf = (message: string): string => message.trim().split("\n\n").at(-1) ?? "";
