// The folders that the MCP server may read: the repositories that it was started for, and their
// worktrees. The server runs outside its host's sandbox, so an agent must not point it elsewhere.
import { existsSync, realpathSync } from "node:fs";
import { isAbsolute, join, relative, resolve, sep } from "node:path";
import { git, openCheckout } from "../checkout/checkout.ts";
import { Refusal } from "../verb.ts";

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

function isWithin(folder: string, path: string): boolean {
  const inner = relative(folder, path);
  return inner.split(sep)[0] !== ".." && !isAbsolute(inner);
}

/** The folder that holds the history. */
function commonOf(folder: string): string | null {
  const said = git(folder, "rev-parse", "--path-format=absolute", "--git-common-dir");
  return said.ok ? realPathOf(said.value.trim()) : null;
}

/** A worktree counts only if it names the repository in turn, since anybody can list a folder. */
function worktreesOf(top: string): readonly string[] {
  const listed = git(top, "worktree", "list", "--porcelain", "-z");
  const common = commonOf(top);
  const others = (listed.ok ? listed.value.split("\0") : [])
    .flatMap((line) => /^worktree (.+)/su.exec(line)?.[1] ?? [])
    .filter((folder) => existsSync(join(folder, ".git")) && commonOf(folder) === common);
  return [top, ...others.map(realPathOf)];
}

/** @param folders those on the command line. One may become a repository only later. */
export function serveRepositories(folders: readonly string[]) {
  const topOf = (folder: string): string => {
    const said = git(folder, "rev-parse", "--show-toplevel");
    return realPathOf(said.ok ? resolve(said.value.trim()) : folder);
  };
  const tops = folders.map(topOf);
  const histories = [...tops, ...tops.flatMap((top) => commonOf(top) ?? [])];
  const refuse = (name: string): Refusal =>
    new Refusal(`${name} is outside what this server was started for: ${tops.join(", ")}.`);
  const worktrees = (): readonly string[] => tops.flatMap(worktreesOf);

  /** @returns the top of the checkout. Throws Refusal. */
  function findCheckout(given = "."): string {
    const [path, all] = [realPathOf(resolve(tops[0] ?? "", given)), worktrees()];
    if (!all.some((folder) => isWithin(folder, path))) throw refuse(given);
    // A setting of git can place a checkout's files anywhere, and a file `.git` its history.
    const top = realPathOf(resolve(openCheckout(path).path));
    if (!all.some((folder) => isWithin(folder, top))) throw refuse(top);
    const history = commonOf(top) ?? "";
    if (!histories.some((folder) => isWithin(folder, history))) throw refuse(history);
    return top;
  }
  /** A name that is no path is a branch or a commit of the checkout. Throws Refusal. */
  function requireCandidate(name: string, checkout: string): void {
    const path = resolve(checkout, name);
    if (existsSync(join(path, ".git"))) findCheckout(path);
    else if (existsSync(path) && !worktrees().some((one) => isWithin(one, realPathOf(path)))) {
      throw refuse(name);
    }
  }
  return { findCheckout, requireCandidate };
}

export type ServedRepositories = ReturnType<typeof serveRepositories>;
