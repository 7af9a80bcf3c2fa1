// Runs git in the user's own repository, so that it writes nothing and starts no program of theirs.
import { execFileSync } from "node:child_process";
import { Refusal } from "../verb.ts";

const bytesMax = 64 * 1024 * 1024;
/** A surrounding git command, such as a hook, sets these; they would point to its repository. */
const gitLocationVariables = ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_OBJECT_DIRECTORY"];

type GitResult =
  | { readonly ok: true; readonly value: string; readonly bytes: Buffer }
  | { readonly ok: false; readonly error: string };

/** Without optional locks, or `git status` would rewrite the index. */
export function git(folder: string, ...args: readonly string[]): GitResult {
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !gitLocationVariables.includes(name)),
  );
  try {
    const options = ["--no-optional-locks", "-c", "core.fsmonitor=false", "-C", folder];
    const bytes = execFileSync("git", [...options, ...args], {
      stdio: ["ignore", "pipe", "pipe"],
      maxBuffer: bytesMax,
      env: { ...env, EMPTY: "", LC_ALL: "C", GIT_NO_LAZY_FETCH: "1" },
    });
    return { ok: true, value: bytes.toString(), bytes };
  } catch (error) {
    const spawned = error instanceof Error && Reflect.get(error, "code") === "ENOENT";
    if (spawned) throw error;
    const said = error instanceof Error ? String(Reflect.get(error, "stderr")) : "";
    const [line = ""] = said.trim().split("\n");
    return { ok: false, error: line.replace(/^fatal: /, "") || "git gave no reason" };
  }
}

/** The output without the whitespace around it. Null if git fails. */
export function gitText(folder: string, ...args: readonly string[]): string | null {
  const said = git(folder, ...args);
  return said.ok ? said.value.trim() : null;
}

/** The lines of the output, or with `-z` its fields. None if git fails. */
export function gitFields(folder: string, ...args: readonly string[]): readonly string[] {
  const said = git(folder, ...args);
  return said.ok ? said.value.split(args.includes("-z") ? "\0" : "\n").filter(Boolean) : [];
}

/** The commit that a name stands for; null if there is none. */
export const commitOf = (folder: string, name: string): string | null =>
  gitFields(folder, "rev-parse", "--verify", "--end-of-options", `${name}^{commit}`)[0] ?? null;

export const isAncestor = (folder: string, older: string, newer: string): boolean =>
  git(folder, "merge-base", "--is-ancestor", "--end-of-options", older, newer).ok;

export const isShallow = (folder: string): boolean =>
  gitFields(folder, "rev-parse", "--is-shallow-repository")[0] === "true";

const everyFile = ["--no-renames", "--untracked-files=all", "--ignore-submodules=dirty"];

/** Git lists a repository within this one as a folder, which does not count. */
export const isDirty = (folder: string): boolean =>
  gitFields(folder, ...statusIn(folder)).some((entry) => !entry.endsWith("/"));

/**
 * The commit on which some commits build. If they merge another branch, it is that one's, so that
 * its work is no part of theirs.
 * @param commits lines of `rev-list --topo-order --parents`.
 */
export function commitBelow(
  folder: string,
  commits: readonly string[],
  start: string,
): string | undefined {
  // A merge before the first commit is part of its base.
  const own = commits.slice(0, commits.findLastIndex((line) => line.split(" ").length === 2) + 1);
  const ids = new Set(own.map((line) => line.split(" ")[0]));
  const parents = own.flatMap((line) => line.split(" ").filter((id) => !ids.has(id)));
  const newest = gitFields(folder, "merge-base", "--independent", ...parents);
  return newest.find((id) => !isAncestor(folder, id, start)) ?? newest[0];
}

/** The arguments of a `git status` that runs no filters on modified files. */
function statusIn(folder: string): readonly string[] {
  const keys = gitFields(folder, "config", "-z", "--name-only", "--get-regexp", "^filter\\.");
  const withoutFilters = keys.map((key) => `--config-env=${key}=EMPTY`);
  return [...withoutFilters, "status", "--porcelain", "-z", ...everyFile];
}

/** Files that may differ from the last commit, without ignored ones. Throws Refusal. */
export function uncommittedFiles(path: string, ignoresUntracked = false) {
  const said = git(path, ...statusIn(path));
  if (!said.ok) {
    const isMisset =
      gitFields(path, "rev-parse", "--is-bare-repository", "--git-dir").join() === "true,.git";
    const advice = isMisset ? ". It is set to be bare: run `git config core.bare false`." : "";
    throw new Refusal(`The working tree of ${path} cannot be read: ${said.error}${advice}`);
  }
  const entries = said.value.split("\0").filter(Boolean);
  return entries
    .map((entry) => ({
      path: entry.slice(3),
      isTracked: !entry.startsWith("??"),
      isStaged: entry[1] === " ",
    }))
    .filter(({ isTracked }) => isTracked || !ignoresUntracked);
}
