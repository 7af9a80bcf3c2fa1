// Work that a checkout's own status does not show: in other worktrees, in repositories within it,
// and in files that git was told not to look at.
import { existsSync, globSync, lstatSync } from "node:fs";
import { join, resolve } from "node:path";
import { git, gitFields, isAncestor } from "./git.ts";
import { allSubmodulesOf, hasUncommittedWork } from "./submodules.ts";

/** Each costs a `git status`. */
const placesMax = 30;

export function worktreesOf(top: string) {
  const said = git(top, "worktree", "list", "--porcelain", "-z");
  return (said.ok ? said.value.split("\0\0") : []).flatMap((record) => {
    const [, path, head = "", branch] =
      /^worktree ([^\0]+)\0HEAD (\w+)(?:\0branch refs\/heads\/([^\0]+))?/u.exec(record) ?? [];
    return path && existsSync(join(path, ".git")) ? { path: resolve(path), head, branch } : [];
  });
}

/** Git lists an ignored folder as a whole. One with many entries holds packages or build output. */
function withChildren(folder: string): readonly string[] {
  const names = globSync("*", { cwd: folder });
  return [folder, ...(names.length > placesMax ? [] : names.map((one) => join(folder, one)))];
}

/** The folders of its other worktrees, its submodules and the repositories within it. */
export function otherCheckouts(top: string): readonly string[] {
  const list = (...options: readonly string[]) => gitFields(top, "ls-files", "-z", ...options);
  const others = ["--others", "--exclude-standard"];
  const inner = [
    ...list("--stage").flatMap((one) => /^160000 .*?\t(.+)/su.exec(one)?.[1] ?? []),
    ...[...list(...others), ...list(...others, "--ignored", "--directory")].filter((one) =>
      one.endsWith("/"),
    ),
  ].flatMap((one) => withChildren(resolve(top, one)));
  return [...new Set([...inner, ...worktreesOf(top).map(({ path }) => path)])]
    .filter((path) => path !== resolve(top) && existsSync(join(path, ".git")))
    .slice(0, placesMax);
}

/** A check compares the work in submodules, unlike that in other checkouts. */
export function withoutSubmodules(top: string, folders: readonly string[]): readonly string[] {
  const submodules = folders.length > 0 ? allSubmodulesOf(top) : [];
  return folders.filter((folder) => !submodules.some(({ name }) => resolve(top, name) === folder));
}

/** The places within a checkout whose uncommitted work its status does not show. */
export function hiddenWorkIn(top: string): readonly string[] {
  const worktrees = worktreesOf(top).map(({ path }) => path);
  const inner = otherCheckouts(top).filter((path) => !worktrees.includes(path));
  return [...inner.filter(hasUncommittedWork), ...hiddenEdits(top)];
}

/** Those that are edited, but marked `assume-unchanged` or `skip-worktree`. */
export function hiddenEdits(top: string): readonly string[] {
  return gitFields(top, "ls-files", "-z", "--stage", "-v")
    .flatMap((entry) => {
      const [, id, path] = /^[a-zS] \d+ (\w+) \d\t(.+)/su.exec(entry) ?? [];
      const isFile = path && existsSync(join(top, path)) && lstatSync(join(top, path)).isFile();
      return isFile ? { id, path } : [];
    })
    .slice(0, placesMax)
    .filter(({ id, path }) => gitFields(top, "hash-object", "--no-filters", "--", path)[0] !== id)
    .map(({ path }) => path);
}

/** @param isUnchanged the checkout has no change, so the commits of a worktree may be meant. */
export function uncomparedNotes(top: string, isUnchanged: boolean): readonly string[] {
  const ahead = isUnchanged
    ? worktreesOf(top).filter((one) => !isAncestor(top, one.head, "HEAD"))
    : [];
  const places = new Set([
    ...withoutSubmodules(top, otherCheckouts(top)).filter(hasUncommittedWork),
    ...ahead.map(({ path }) => path),
  ]);
  const hidden = hiddenEdits(top).join(", ");
  return [
    places.size > 0 &&
      "Not compared: the work in another worktree or repository. " +
        `Check it there: ${[...places].join(", ")}`,
    hidden && `Not compared, because of git's assume-unchanged or skip-worktree: ${hidden}`,
  ].flatMap((note) => note || []);
}
