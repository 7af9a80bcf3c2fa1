// Writes a checkout's uncommitted work into a copy, so that the checkout is not written and its
// filters never run.
import { existsSync, lstatSync, mkdirSync, mkdtempSync, renameSync } from "node:fs";
import { dirname, join } from "node:path";
import { copyCommit, git as gitInCopy, listCommitFiles } from "../../adapters/git/git.ts";
import { copyExternal, submoduleIn } from "../../adapters/git/trees.ts";
import { orElse } from "../../core/kernel.ts";
import { OutsideError } from "../../engine/ports.ts";
import { requireWithinTreeLimits, treeLimits } from "../../engine/tree/size-limits.ts";
import { git, neverMeant, uncommittedFiles } from "./git.ts";
import { hasUncommittedWork, submodulesOf } from "./submodules.ts";

interface WorkingTree {
  readonly id: string;
  /** Untracked files that nobody means to commit. */
  readonly leftOut: readonly string[];
  /** Submodules whose work cannot be copied, each with the cause. */
  readonly unread: readonly string[];
}

type Place = Parameters<typeof uncommittedFiles>[0] & { readonly head: string };

/** @param dir a bare repository that has the commit `head`. */
export async function writeWorkingTree(
  dir: string,
  place: Place,
  withSubmodules: boolean,
): Promise<WorkingTree> {
  const [leftOut, unread] = [new Set<string>(), [] as string[]];
  const paths = uncommittedFiles(place).flatMap(({ path, isTracked }) => {
    const found = isTracked ? null : neverMeant.map((one) => one.exec(path)).find(Boolean);
    if (found) leftOut.add(path.slice(0, found.index + found[0].length));
    return found ? [] : path;
  });
  const sizes = paths.map((path) => ({ path, size: sizeOf(join(place.path, path)) }));
  requireWithinTreeLimits(sizes, treeLimits);
  const habits = ["core.autocrlf", "core.fileMode"].flatMap((key) => {
    const said = git(place.path, "config", "--get", key);
    return said.ok ? ["-c", `${key}=${said.value.trim()}`] : [];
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
      for (const path of inner.leftOut) leftOut.add(`${one.name}/${path}`);
      unread.push(...inner.unread.map((path) => `${one.name}/${path}`));
    } catch (error) {
      if (!(error instanceof OutsideError)) throw error;
      unread.push(`${one.name} (${error.message})`);
    }
  }
  const id = await gitInCopy(dir, ["write-tree"]);
  // A submodule may stand at a commit that no commit of the checkout names.
  if (paths.length > 0) await copyExternal(dir, place.path, id);
  return { id, leftOut: [...leftOut], unread };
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
function sizeOf(file: string): number {
  return orElse(() => lstatSync(file).size, 0);
}
