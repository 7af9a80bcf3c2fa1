// The candidates of a vote as a person names them, each as files on top of one base, and the
// branch that it offers.
import { existsSync, mkdtempSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { copyCommit, git as gitInCopy } from "../../adapters/git/git.ts";
import { copyExternal, readTree, writeTree } from "../../adapters/git/trees.ts";
import { withTemporaryFolder } from "../../adapters/make-folder.ts";
import { sha } from "../../core/kernel.ts";
import { treeAfterEdits } from "../../core/patch/apply.ts";
import type { Entry, Tree } from "../../core/tree.ts";
import { shortList } from "../../core/verify/compare-reports.ts";
import { changesBetween } from "../../engine/tree/merge.ts";
import { entrantOf, type Entrant } from "../../features/vote/engine/poll.ts";
import type { OfferedCommit } from "../../features/vote/model/result.ts";
import { host, resultsFolder } from "../container/host.ts";
import { callersFolder } from "../terminal.ts";
import { Misuse, Refusal } from "../verb.ts";
import { findMergeBase, readSides } from "./change.ts";
import { openCheckout, requireFilesOf, type Checkout } from "./checkout.ts";
import { hiddenWorkIn, worktreesOf } from "./elsewhere.ts";
import { commitOf, git, gitFields, isAncestor } from "./git.ts";
import { applyPatchFile } from "./patch-file.ts";
import { hasUncommittedWork } from "./submodules.ts";

type Source =
  | { readonly kind: "patch"; readonly name: string; readonly file: string }
  /** `fork` is the commit at which it left the base. */
  | {
      readonly kind: "commit" | "worktree";
      readonly name: string;
      readonly checkout: Checkout;
      readonly fork: string;
    };

/** A worktree is often named after its branch, and has that branch's commits too. */
function findSource(name: string, checkout: Checkout, base: string | null, from: string): Source {
  const path = host?.operands[name] ?? resolve(from, name);
  const forkOf = (one: Checkout) => findMergeBase({ ...checkout, head: one.head }, base).commit;
  if (existsSync(join(path, ".git"))) {
    const own = openCheckout(path);
    if (commitOf(checkout.path, own.head) === null) {
      throw new Refusal(`${name} is at a commit that ${checkout.path} lacks. Fetch it first.`);
    }
    return { kind: "worktree", name, checkout: own, fork: forkOf(own) };
  }
  const head = commitOf(checkout.path, name);
  if (head !== null) {
    const own = { ...checkout, head };
    const fork = forkOf(own);
    // A commit of the main branch itself stands for its own change.
    const parent = fork === head && base === null ? commitOf(checkout.path, `${head}^`) : null;
    return { kind: "commit", name, checkout: own, fork: parent ?? fork };
  }
  if (existsSync(path) && !statSync(path).isDirectory()) return { kind: "patch", name, file: path };
  throw new Misuse(`${name} is no branch, commit, worktree or patch file.`);
}

/** Without `--base`, the newest commit from which a candidate started; for patches alone, HEAD. */
function chooseBase(checkout: Checkout, sources: readonly Source[], given: string | null): string {
  const forks = sources.flatMap((one) => (one.kind === "patch" ? [] : one.fork));
  if (given === null && forks.length > 0) {
    const newest = git(checkout.path, "merge-base", "--independent", ...forks);
    if (newest.ok) return newest.value.split("\n", 1)[0] ?? "";
  }
  const commit = commitOf(checkout.path, given ?? "HEAD");
  if (commit !== null) return commit;
  throw new Refusal(`--base ${given} is no branch, tag or commit here. Fetch it first.`);
}

const trunks = ["main", "master", "develop", "development", "dev", "next", "trunk"];

/**
 * Candidates may have left another branch than the main one, and do not answer for its work: a
 * usual one, the one that is checked out, or whichever holds the commits that they all share.
 */
function withNearerForks(checkout: Checkout, sources: readonly Source[]): readonly Source[] {
  const { path } = checkout;
  const own = sources.flatMap((one) => (one.kind === "patch" ? [] : one));
  const heads = own.map((one) => one.checkout.head);
  const shared = heads[1] ? gitFields(path, "merge-base", "--octopus", ...heads) : [];
  const others = heads.map((head) => `--no-contains=${head}`);
  const isOnBranch = (id: string) =>
    heads.includes(id) || gitFields(path, "branch", "--all", `--contains=${id}`, ...others)[0];
  const holdsCandidate = (tip: string): boolean =>
    own.some(
      ({ kind, checkout: its }) =>
        (kind === "commit" || !its.dirty) && isAncestor(path, its.head, tip),
    );
  const usual = trunks.filter((one) => !own.some(({ name }) => name === one));
  // The checkout may itself be a candidate, with commits of its own.
  const isCandidate = own.some((one) => one.kind === "worktree" && one.checkout.path === path);
  const current = isCandidate ? [] : gitFields(path, "merge-base", "--octopus", "HEAD", ...heads);
  const tips = [
    ...usual,
    ...usual.map((one) => `origin/${one}`),
    ...current,
    ...shared.filter(isOnBranch),
  ]
    .flatMap((name) => commitOf(checkout.path, name) ?? [])
    .filter((tip) => !holdsCandidate(tip));
  return sources.map((one) => {
    if (one.kind === "patch") return one;
    const [fork = one.fork] = gitFields(path, "merge-base", one.checkout.head, one.fork, ...tips);
    return { ...one, fork };
  });
}

/** A branch stands only for its commits. */
const uncommittedNotes = ({ path: top }: Checkout, sources: readonly Source[]): string[] =>
  worktreesOf(top)
    .filter(({ branch }) => sources.some(({ kind, name }) => kind === "commit" && name === branch))
    .filter(({ path }) => hasUncommittedWork(path))
    .map(
      ({ path, branch }) =>
        `${branch} has uncommitted work, which was not compared. ` +
        `To include it, name its worktree: ${path}`,
    );

/** Reads through a copy, so that no checkout is written. Throws Refusal. */
export async function readCandidates(
  checkout: Checkout,
  names: readonly string[],
  given: string | null,
  from = callersFolder(),
) {
  const named = names.map((name) => findSource(name, checkout, given, from));
  const sources = given === null ? withNearerForks(checkout, named) : named;
  const commit = chooseBase(checkout, sources, given);
  const known = new Map<string, Entry>();
  const notes = uncommittedNotes(checkout, sources);
  /** The names of those that were not read, or only in part. */
  const unread: string[] = [];
  async function readCommit(dir: string, id: string): Promise<Tree> {
    requireFilesOf(checkout.path, id);
    await copyCommit(dir, checkout.path, id, { branch: `copy-${id}`, shallow: true });
    await copyExternal(dir, checkout.path, id);
    return readTree(dir, id, known);
  }
  async function read(dir: string, source: Source, base: Tree): Promise<Entrant> {
    const { name } = source;
    if (source.kind === "patch") {
      const applied = await applyPatchFile(dir, commit, source.file);
      if (applied.ok ? applied.value.lacks[0] : !applied.error.isRead) unread.push(name);
      if (!applied.ok) return { name, because: applied.error.because };
      const { id, lacks } = applied.value;
      if (lacks[0]) {
        notes.push(
          `${name} was judged without ${shortList(lacks)}, whose content it lacks. ` +
            "`git diff --binary` includes binary files, and `diff -ruN` new ones.",
        );
      }
      return { name, tree: await readTree(dir, id, known) };
    }
    const { checkout: own, fork } = source;
    const sides =
      source.kind === "worktree"
        ? await readSides(own, fork)
        : { base: await readCommit(dir, fork), head: await readCommit(dir, own.head) };
    if ("notes" in sides) notes.push(...sides.notes.map((note) => `${name}: ${note}`));
    const hidden = source.kind === "worktree" ? hiddenWorkIn(own.path) : [];
    if (hidden[0]) {
      unread.push(name);
      notes.push(`${name} was judged without its work in ${shortList(hidden)}. Commit that.`);
    }
    return entrantOf(name, sides, base);
  }
  return await withTemporaryFolder("quorum-copy-", async (dir) => {
    const base = await readCommit(dir, commit);
    const entrants: Entrant[] = [];
    for (const source of sources) entrants.push(await read(dir, source, base));
    return { commit, base, entrants, notes, unread };
  });
}

/** Puts a candidate and the commits on a branch of a new repository in the temporary folder. */
export async function writeOffer(
  checkout: Checkout,
  base: { readonly commit: string; readonly tree?: Tree },
  start: { readonly name: string; readonly tree: Tree },
  commits: readonly OfferedCommit[],
  kind: "vote" | "fix" = "vote",
) {
  const repository = mkdtempSync(join(resultsFolder(), `quorum-${kind}-`));
  await copyCommit(repository, checkout.path, base.commit, { shallow: true });
  if (!base.tree) await copyExternal(repository, checkout.path, base.commit);
  let onto = sha(base.commit);
  let tree = base.tree ?? (await readTree(repository, base.commit));
  async function commit(input: string, next: Tree): Promise<void> {
    const id = await writeTree(repository, { onto, changes: changesBetween(tree, next) });
    onto = sha(await gitInCopy(repository, ["commit-tree", id, "-p", onto], { input }));
    tree = next;
  }
  if (changesBetween(tree, start.tree)[0]) await commit(`Apply ${start.name}`, start.tree);
  for (const { message, edits } of commits) await commit(message, treeAfterEdits(tree, edits));
  const branch = `quorum/${kind}-${onto.slice(0, 7)}`;
  await gitInCopy(repository, ["update-ref", `refs/heads/${branch}`, onto]);
  return { repository, branch };
}
