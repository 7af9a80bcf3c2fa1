// The change in a checkout: its working tree beside the commit at which it left the base.
import { existsSync, lstatSync, mkdirSync, mkdtempSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { copyCommit, git as gitInCopy, listCommitFiles } from "../../adapters/git/git.ts";
import { copyExternal, readTree, submoduleIn } from "../../adapters/git/trees.ts";
import { withTemporaryFolder } from "../../adapters/make-folder.ts";
import { orElse } from "../../core/kernel.ts";
import { listFirst } from "../../core/text/clip.ts";
import { OutsideError } from "../../engine/ports.ts";
import { requireWithinTreeLimits, treeLimits } from "../../engine/tree/size-limits.ts";
import { shellWord } from "../../languages/manifests.ts";
import { Refusal } from "../verb.ts";
import { requireFilesOf, type Checkout } from "./checkout.ts";
import { commitOf, git, gitFields, gitText, isAncestor, isShallow } from "./git.ts";
import { hasUncommittedWork, submodulesOf } from "./submodules.ts";
import { uncommittedWork, type LeftOut } from "./uncommitted-work.ts";

const remoteBases = ["upstream", "origin"].map((remote) =>
  ["HEAD", "main", "master"].map((branch) => `${remote}/${branch}`),
);

const sharedBranch = /^[^/]+\/(dev(?:el(?:op(?:ment)?)?)?|next|trunk|staging|releases?[/-].+)$/u;
const allBranches = "origin '+refs/heads/*:refs/remotes/origin/*'";

/** A branch tracks the one that it left until it is pushed. Any other name may be its own work. */
function trackedBases(path: string, head: string): readonly string[] {
  const format = "--format=%(refname:short) %(upstream:short)";
  return gitFields(path, "for-each-ref", `--points-at=${head}`, format, "refs/heads").flatMap(
    (line) => {
      const [own, tracked = ""] = line.split(" ");
      return (sharedBranch.exec(tracked)?.[1] ?? own) === own ? [] : tracked;
    },
  );
}

/** Without `--base`, the remote that is nearest counts, because another may be stale. */
export function findMergeBase({ path, head }: Checkout, given: string | null) {
  const tipOf = (name: string) => {
    const tip = commitOf(path, name);
    return tip === null ? [] : { name, tip };
  };
  const bases = [...remoteBases, trackedBases(path, head)];
  // A clone does not learn that the remote's HEAD has moved from master to main.
  const isRenamed = (name: string): boolean =>
    gitFields(path, "symbolic-ref", `refs/remotes/${name}`)[0]?.endsWith("/master") === true &&
    isAncestor(path, name, name.replace(/HEAD$/u, "main"));
  const firstOf = (all: readonly string[]) =>
    all.flatMap(tipOf).find(({ name }) => !isRenamed(name)) ?? [];
  const remotes = given === null ? bases.flatMap(firstOf) : [];
  const local = (given === null ? ["main", "master"] : [given]).flatMap(tipOf).slice(0, 1);
  // A branch may have left the local one after commits that are not pushed yet.
  const ahead = local.filter(
    ({ tip }) =>
      !isAncestor(path, head, tip) && !remotes.some((one) => isAncestor(path, tip, one.tip)),
  );
  const tips = remotes.length > 0 ? [...remotes, ...ahead] : local;
  if (tips.length > 0) {
    const name = tips.map((one) => one.name).join(" or ");
    const common = git(path, "merge-base", head, ...tips.map(({ tip }) => tip));
    if (common.ok) return { name, commit: common.value.trim() };
    throw new Refusal(
      `HEAD has no commit in common with ${name}. In a shallow clone, run ` +
        "`git fetch --unshallow`; otherwise name another base with --base.",
    );
  }
  if (isShallow(path)) {
    throw new Refusal(
      `This shallow clone lacks ${given ?? "the main branch"}. Run ` +
        `\`git fetch --unshallow ${allBranches}\`.`,
    );
  }
  const fetch = git(path, "remote", "get-url", "origin").ok
    ? ` If only the remote has it, run \`git fetch --tags ${allBranches}\`.`
    : "";
  const rename = fetch && !given?.startsWith("origin/") ? ` Then name origin/${given}.` : "";
  throw new Refusal(
    given === null
      ? `There is no branch main or master.${fetch} ${adviceOnBase(path)}`
      : `--base ${given} is no branch, tag or commit here.${fetch}${rename}`,
  );
}

/** `--base HEAD` leaves out every commit, so it is suggested only where there is just one. */
function adviceOnBase(path: string): string {
  if (!git(path, "rev-parse", "--verify", "HEAD^").ok) {
    return "To check uncommitted work against the only commit, add --base HEAD.";
  }
  const order = ["--no-contains=HEAD", "--sort=-committerdate", "--format=%(refname:short)"];
  const other = gitText(path, "for-each-ref", "--count=1", ...order, "refs/heads", "refs/remotes");
  return (
    "Name the branch or commit that your work started from with --base" +
    `${other ? `, such as --base ${shellWord(other)}` : ""}. ` +
    "With --base HEAD^, only the last commit and uncommitted work are checked."
  );
}

/** The base once a merge in progress is committed. Its working tree has the merged work already. */
export function baseAfterMerge(checkout: Checkout, given: string | null, base: string): string {
  const [head] = gitFields(checkout.path, "rev-parse", "--verify", "MERGE_HEAD");
  if (head === undefined || !isAncestor(checkout.path, base, head)) return base;
  return findMergeBase({ ...checkout, head }, given).commit;
}

/** Names another branch that has only the older commits of a change, which may be others' work. */
export function stackedNotes({ path, head }: Checkout, base: string): readonly string[] {
  const oldest = gitFields(path, "rev-list", "--first-parent", `${base}..${head}`).at(-1) ?? head;
  const [own = "HEAD"] = gitFields(path, "branch", "--show-current");
  const which = [`--contains=${oldest}`, `--no-contains=${head}`, "--sort=-committerdate"];
  return gitFields(path, "branch", "--all", ...which, "--format=%(refname:short)")
    .filter((name) => !name.endsWith(`/${own}`))
    .slice(0, 1)
    .map(
      (name) =>
        `Commits of ${name} count too. If they are not yours, add --base ${shellWord(name)}.`,
    );
}

/** Oldest first. */
export function commitMessages({ path, head }: Checkout, base: string): string {
  const options = ["--no-show-signature", "--reverse", "--max-count=50", "--format=%B"];
  return gitText(path, "log", ...options, `${base}..${head}`, "--") ?? "";
}

const [dayMs, oldDays] = [86_400_000, 60];

/** The day after the last commit, if that is long ago. Uncommitted work is of today. */
export function dayAfterOldCommit(checkout: Checkout, nowMs: number): string | undefined {
  const { path, head, dirty } = checkout;
  if (dirty) return undefined;
  const said = git(path, "log", "--no-show-signature", "-1", "--format=%ct", head, "--");
  const ms = said.ok ? 1000 * Number(said.value) : nowMs;
  return ms < nowMs - oldDays * dayMs ? new Date(ms + dayMs).toISOString().slice(0, 10) : undefined;
}

interface Reading {
  /** Gets a base that the checkout lacks. */
  readonly fetchInto?: ((dir: string) => Promise<void>) | undefined;
  /** Leaves out the work that is not committed. */
  readonly isCommitOnly?: boolean;
  /** Takes in the uncommitted work in submodules, as commits that exist nowhere else. */
  readonly withSubmodules?: boolean;
}

/** Reads through a copy, so that the checkout is not written and its filters never run. */
export async function readSides(
  checkout: Checkout,
  base: string,
  { fetchInto, isCommitOnly = false, withSubmodules = false }: Reading = {},
) {
  if (!fetchInto) requireFilesOf(checkout.path, base);
  return await withTemporaryFolder("quorum-copy-", async (dir) => {
    // HEAD comes first, so that a server sends only what the base has besides.
    await copyCommit(dir, checkout.path, checkout.head, { branch: "head", shallow: true });
    if (fetchInto) await fetchInto(dir);
    else await copyCommit(dir, checkout.path, base, { branch: "base", shallow: true });
    for (const commit of [base, checkout.head]) await copyExternal(dir, checkout.path, commit);
    const { id, leftOut, unread } = isCommitOnly
      ? { id: checkout.head, leftOut: [], unread: [] }
      : await writeWorkingTree(dir, checkout, withSubmodules);
    const known = new Map();
    return {
      base: await readTree(dir, base, known),
      head: await readTree(dir, id, known),
      unread,
      notes: leftOutNotes(leftOut),
    };
  });
}

function leftOutNotes(files: readonly LeftOut[]): readonly string[] {
  const note = (words: string, cause: LeftOut["because"]) => {
    const paths = files.filter(({ because }) => because === cause).map(({ path }) => path);
    return paths.length > 0 ? [`${words}: ${listFirst(paths, 20)}`] : [];
  };
  return [
    ...note("Left out until you commit it, because it may hold credentials", "credentials"),
    ...note("Left out until you `git add` it", "stray"),
  ];
}

// Writes a checkout's uncommitted work into a copy, so that the checkout is not written and its
// filters never run.

interface WorkingTree {
  readonly id: string;
  readonly leftOut: readonly LeftOut[];
  /** Submodules whose work cannot be copied, each with the cause. */
  readonly unread: readonly string[];
}

type Place = Pick<Checkout, "path" | "head"> & { readonly ignoresUntracked?: boolean };

/** @param dir a bare repository that has the commit `head`. */
async function writeWorkingTree(
  dir: string,
  place: Place,
  withSubmodules: boolean,
): Promise<WorkingTree> {
  const { paths, leftOut } = uncommittedWork(place.path, place.ignoresUntracked);
  const unread: string[] = [];
  const sizes = paths.map((path) => ({ path, size: sizeOf(join(place.path, path)) }));
  requireWithinTreeLimits(sizes, treeLimits);
  const habits = ["core.autocrlf", "core.fileMode"].flatMap((key) => {
    const value = gitText(place.path, "config", "--get", key);
    return value === null ? [] : ["-c", `${key}=${value}`];
  });
  await gitInCopy(dir, ["read-tree", place.head]);
  const update = ["update-index", "--add", "--remove", "--replace", "-z", "--stdin"];
  await gitInCopy(dir, [...habits, `--work-tree=${place.path}`, ...update], {
    input: paths.map((path) => `${path}\0`).join(""),
  });
  const submodules = withSubmodules ? submodulesOf(place.path) : [];
  for (const one of submodules.filter(({ path }) => hasUncommittedWork(path))) {
    try {
      const inner = await commitSubmodule(dir, one);
      const input = `160000 ${inner.id}\t${one.name}\0`;
      await gitInCopy(dir, ["update-index", "-z", "--index-info"], { input });
      for (const file of inner.leftOut) leftOut.push({ ...file, path: `${one.name}/${file.path}` });
      unread.push(...inner.unread.map((path) => `${one.name}/${path}`));
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
      unread.push(`${one.name} (${error.message})`);
    }
  }
  const id = await gitInCopy(dir, ["write-tree"]);
  // A submodule may stand at a commit that no commit of the checkout names.
  if (paths.length > 0) await copyExternal(dir, place.path, id);
  return { id, leftOut, unread };
}

/** The same work always gives the same commit, by which its results are cached. */
const fixedDates = { GIT_AUTHOR_DATE: "@0 +0000", GIT_COMMITTER_DATE: "@0 +0000" };

/** Commits a submodule's work in a copy, and puts that where `readTree` looks for it. */
async function commitSubmodule(dir: string, submodule: Place): Promise<WorkingTree> {
  const { path, head } = submodule;
  const copy = mkdtempSync(join(dir, "submodule-"));
  await copyCommit(copy, path, head, { shallow: true });
  await copyExternal(copy, path, head);
  const working = await writeWorkingTree(copy, submodule, true);
  const isUnchanged = working.id === (await gitInCopy(copy, ["rev-parse", `${head}^{tree}`]));
  if (isUnchanged) return { ...working, id: head };
  requireWithinTreeLimits(await listCommitFiles(copy, working.id), treeLimits);
  const id = await gitInCopy(copy, ["commit-tree", working.id], { env: fixedDates });
  const home = submoduleIn(dir, id);
  mkdirSync(dirname(home), { recursive: true });
  if (!existsSync(home)) renameSync(copy, home);
  return { ...working, id };
}

/** 0 for a file that is deleted. */
const sizeOf = (file: string): number => orElse(() => lstatSync(file).size, 0);
