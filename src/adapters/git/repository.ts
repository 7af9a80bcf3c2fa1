// The Repository port on a bare git repository. Every write is safe to repeat after a crash.
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import pLimit from "p-limit";
import { z } from "zod";
import { noRules } from "../../core/ci/branch-rules.ts";
import { nothingUpcoming } from "../../core/ci/ci-passed-or-failed.ts";
import { assert, no, ok, sha, type Sha } from "../../core/kernel.ts";
import type { Pass } from "../../core/pull-request/gate.ts";
import { plain } from "../../core/report/markdown.ts";
import { requireOwnBranch, trailersOf } from "../../core/run/names.ts";
import type { Entry } from "../../core/tree.ts";
import {
  lastingError,
  type CommitDraft,
  type Comparison,
  type IssueDraft,
  type PullDraft,
  type PullState,
  type Repository,
} from "../../engine/ports.ts";
import { redact } from "../../engine/secrets.ts";
import { historyMax, type PastCommit } from "../../core/conventions/model/titles-and-scopes.ts";
import { botEmail, botName, git, splitFields } from "./git.ts";
import { gitPast } from "./history.ts";
import { readTree, writeTree } from "./trees.ts";

/**
 * There is no CI. Comments, check runs and descriptions are not stored: the
 * terminal reports the run from its journal.
 * @param dir absolute path of a repository prepared by createCopy or reopenCopy.
 */
export function gitRepository(dir: string): Repository {
  const entries = new Map<string, Entry>();
  const serially = pLimit(1);
  return {
    ...withoutBranchRules,
    head: (branch) => readHead(dir, branch),
    tree: (at) => readTree(dir, at, entries),
    history: (head) => readHistory(dir, head),
    past: gitPast(dir),
    author: () => Promise.resolve(`${botName} <${botEmail}>`),
    compare: (target, head) => compareCommits(dir, target, head),
    createBranch: (branch, at) => serially(() => createBranch(dir, branch, at)),
    commit: (draft) => serially(() => commitDraft(dir, draft)),
    propose: (draft) => serially(() => proposePull(dir, draft)),
    pull: (number) => serially(() => readPullState(dir, pullOf(dir, number))),
    close: (number) => serially(() => savePull(dir, { ...pullOf(dir, number), closed: true })),
    merge: (pass) => serially(() => mergePull(dir, pass)),
    openIssue: (draft) => serially(() => openIssue(dir, draft)),
    checks: () => Promise.resolve([]),
    upcoming: () => Promise.resolve(nothingUpcoming),
    describe: () => Promise.resolve(),
    check: () => Promise.resolve(),
    comment: (issue) => Promise.resolve(issue),
  };
}

const refOf = (branch: string): string => `refs/heads/${branch}`;

async function readHead(dir: string, branch: string): Promise<Sha | null> {
  const found = await git(dir, ["cat-file", "--batch-check=%(objectname)"], {
    input: refOf(branch),
  });
  return found.endsWith(" missing") ? null : sha(found);
}

async function requireHead(dir: string, branch: string): Promise<Sha> {
  const head = await readHead(dir, branch);
  if (head !== null) return head;
  const message = `The branch ${branch} was deleted from ${dir}. Restore it or start a new run.`;
  throw lastingError(message);
}

/** Fails unless the branch is still at `from`. */
async function moveBranch(dir: string, branch: string, to: Sha, from: Sha | null) {
  await git(dir, ["update-ref", refOf(branch), to, from ?? ""]);
  return ok(to);
}

const branchContains = async (dir: string, branch: string, revision: string): Promise<boolean> =>
  (await git(dir, ["rev-list", "-1", revision, `^${refOf(branch)}`, "--"])) === "";

async function writeCommit(dir: string, tree: string, parents: readonly Sha[], message: string) {
  const args = ["commit-tree", tree, ...parents.flatMap((parent) => ["-p", parent])];
  return sha(await git(dir, args, { input: `${message.trim()}\n` }));
}

async function compareCommits(dir: string, target: Sha, head: Sha): Promise<Comparison> {
  const base = sha(await git(dir, ["merge-base", target, head]));
  const log = ["log", "-z", "--reverse", "--format=%H%n%an%n%cn%n%s", `${target}..${head}`];
  const commits = splitFields(await git(dir, log)).flatMap((entry) => {
    const [id = "", writer, committer, subject = ""] = entry.split("\n");
    // A commit in GitHub's name is no person's.
    const by = [writer, committer].find((name) => name !== botName && name !== "GitHub");
    if (by === undefined) return [];
    return { sha: sha(id), by: by.slice(0, 60), subject: subject.slice(0, 100) };
  });
  const paths = splitFields(await git(dir, ["diff-tree", "-r", "-z", "--name-only", base, head]));
  return { base, commits, paths };
}

async function readHistory(dir: string, head: Sha): Promise<readonly PastCommit[]> {
  const log = await git(dir, ["log", "-z", `-${historyMax}`, "--format=%P%n%an%n%B", head]);
  return splitFields(log).map((entry) => {
    const [parents = "", name = "", ...lines] = entry.split("\n");
    return { message: lines.join("\n"), author: name, isMerge: parents.includes(" ") };
  });
}

async function createBranch(
  dir: string,
  branch: string,
  at: Sha,
): ReturnType<Repository["createBranch"]> {
  const head = await readHead(dir, requireOwnBranch(branch));
  if (head === null) return await moveBranch(dir, branch, at, null);
  return head === at ? ok(at) : no("moved");
}

async function commitDraft(dir: string, draft: CommitDraft): ReturnType<Repository["commit"]> {
  const { branch, parents, expected } = draft;
  const message = redact(draft.message);
  assert(expected === null || parents.includes(expected), "a commit that drops its branch");
  const head = await readHead(dir, requireOwnBranch(branch));
  const tree = await writeTree(dir, draft);
  if (head === expected) {
    let last = parents;
    for (const one of draft.earlier ?? []) {
      const step = await writeTree(dir, { ...draft, ...one });
      last = [await writeCommit(dir, step, last, redact(one.message))];
    }
    return await moveBranch(dir, branch, await writeCommit(dir, tree, last, message), head);
  }
  if (head === null) return no("moved");
  const found = await git(dir, ["log", "-1", "--format=%T %P%n%n%B", head]);
  const isSame = found.startsWith(`${tree} ${parents.join(" ")}\n`);
  return isSame && trailersOf(found) === trailersOf(message) ? ok(head) : no("moved");
}

function pullOf(dir: string, number: number): Pull {
  const pull = readRecords(dir).pulls.find((one) => one.number === number);
  assert(pull !== undefined, `pull request #${number} was never opened`);
  return pull;
}

async function readPullState(dir: string, pull: Pull): Promise<PullState> {
  const usual = { mergeCommit: null, changesRequestedBy: [], approvedBy: [] };
  if (pull.merge !== null && (await branchContains(dir, pull.base, pull.merge.commit))) {
    const mergeCommit = sha(pull.merge.commit);
    return { ...usual, state: "merged", head: sha(pull.merge.head), mergeCommit };
  }
  const head = await requireHead(dir, pull.head);
  const approvedBy = pull.review?.head === head ? [pull.review.by] : [];
  return { ...usual, state: pull.closed ? "closed" : "open", head, approvedBy };
}

/** Records a person's approving review of one commit of a pull request. */
export function approvePull(dir: string, number: number, head: Sha, by: string): void {
  savePull(dir, { ...pullOf(dir, number), review: { head, by } });
}

export const isPullApproved = (dir: string, number: number, head: Sha): boolean =>
  pullOf(dir, number).review?.head === head;

async function proposePull(
  dir: string,
  { head, base }: PullDraft,
): ReturnType<Repository["propose"]> {
  const records = readRecords(dir);
  const known = records.pulls.find((one) => one.head === head && one.base === base);
  if (!known && (await branchContains(dir, base, refOf(head)))) {
    return no({ kind: "refused", because: `No commits between ${base} and ${head}` });
  }
  const pull = known ?? { number: nextNumber(records), head, base, merge: null };
  savePull(dir, { ...pull, closed: false });
  return ok(pull.number);
}

async function mergePull(dir: string, pass: Pass): ReturnType<Repository["merge"]> {
  const pull = pullOf(dir, pass.pull);
  requireOwnBranch(pull.head);
  const { state, head, mergeCommit } = await readPullState(dir, pull);
  if (state === "closed") return no("closed");
  if (head !== pass.head) return no("head moved");
  if (mergeCommit !== null) return ok(mergeCommit);
  const base = await requireHead(dir, pull.base);
  if (base !== pass.onto) return no("head moved");
  const tree = await git(dir, ["merge-tree", "--write-tree", base, head]);
  const message = `${plain(pass.title)} (#${pass.pull})\n\n${pass.credits ?? ""}`;
  const merged = await writeCommit(dir, tree, [base, head], message);
  savePull(dir, { ...pull, merge: { head, commit: merged } });
  return await moveBranch(dir, pull.base, merged, base);
}

function openIssue(dir: string, { marker, body }: IssueDraft): number {
  const records = readRecords(dir);
  const known = records.issues.find((issue) => issue.body.includes(marker));
  if (known) return known.number;
  const number = nextNumber(records);
  writeRecords(dir, { ...records, issues: [...records.issues, { number, body }] });
  return number;
}

// The pull requests and issues of a local run: one file in the repository, replaced atomically.

const pullShape = z.object({
  number: z.number(),
  head: z.string(),
  base: z.string(),
  closed: z.boolean(),
  /** An approving review, which counts only for this commit. */
  review: z.object({ head: z.string(), by: z.string() }).optional(),
  /** Saved before the base branch moves; it counts only once that branch contains the commit. */
  merge: z.object({ head: z.string(), commit: z.string() }).nullable(),
});
const recordsShape = z.object({
  pulls: z.array(pullShape),
  issues: z.array(z.object({ number: z.number(), body: z.string() })),
});

type Pull = z.output<typeof pullShape>;
type Records = z.output<typeof recordsShape>;

/** The number of the issue that a local run works on. */
export const firstIssue = 1;

const recordsFileIn = (dir: string): string => join(dir, "quorum.json");

export const hasRecords = (dir: string): boolean => existsSync(recordsFileIn(dir));

/** Throws OutsideError for a missing or damaged file, so the run can resume once it is restored. */
export function readSaved<T>(file: string, parse: (bytes: Buffer) => T): T {
  try {
    return parse(readFileSync(file));
  } catch (cause) {
    const reason = cause instanceof z.ZodError ? "unexpected content" : String(cause);
    const message = `${file} cannot be read (${reason}). Restore it, or use a new --keep folder.`;
    throw lastingError(message, cause);
  }
}

export const readRecords = (dir: string): Records =>
  readSaved(recordsFileIn(dir), (bytes) => recordsShape.parse(JSON.parse(bytes.toString())));

export function writeRecords(dir: string, records: Records): void {
  try {
    writeFileSync(`${recordsFileIn(dir)}.new`, JSON.stringify(records), { flush: true });
    renameSync(`${recordsFileIn(dir)}.new`, recordsFileIn(dir));
  } catch (cause) {
    const message = `${recordsFileIn(dir)} cannot be written (${String(cause)}).`;
    throw lastingError(message, cause);
  }
}

/** Issues and pull requests share one sequence, as on GitHub. */
const nextNumber = ({ pulls, issues }: Records): number =>
  Math.max(firstIssue, ...[...pulls, ...issues].map(({ number }) => number)) + 1;

/** Adds the pull request, or replaces the one with its number. */
function savePull(dir: string, saved: Pull): void {
  const { pulls, issues } = readRecords(dir);
  const others = pulls.filter(({ number }) => number !== saved.number);
  writeRecords(dir, { pulls: [...others, saved], issues });
}

/** For repositories that have no branch rules and no merge queue. */
export const withoutBranchRules = {
  rules: () => Promise.resolve(noRules),
  mergeState: () => Promise.resolve("free"),
  dequeue: () => Promise.resolve(),
  openPulls: () => Promise.resolve([]),
} satisfies Partial<Repository>;
