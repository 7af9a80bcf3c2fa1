// The folders that the MCP server may read: the repositories that it was started for, and their
// worktrees. The server runs outside its host's sandbox, so an agent must not point it elsewhere.
import { existsSync, realpathSync } from "node:fs";
import { isAbsolute, join, relative, resolve, sep } from "node:path";
import { openCheckout } from "../checkout/checkout.ts";
import { worktreesOf } from "../checkout/elsewhere.ts";
import { git, gitText } from "../checkout/git.ts";
import { Refusal } from "../verb.ts";

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

function isWithin(folder: string, path: string): boolean {
  const inner = relative(folder, path);
  return inner.split(sep)[0] !== ".." && !isAbsolute(inner);
}

/** The folder that holds the history. */
function commonOf(folder: string): string | null {
  const common = gitText(folder, "rev-parse", "--path-format=absolute", "--git-common-dir");
  return common && realPathOf(common);
}

/** A worktree counts only if it names the repository in turn, since anybody can list a folder. */
function ownWorktrees(top: string): readonly string[] {
  const common = commonOf(top);
  const others = worktreesOf(top)
    .map(({ path }) => path)
    .filter((folder) => commonOf(folder) === common);
  return [top, ...others.map(realPathOf)];
}

const otherFolder =
  "To serve another folder, add `--repo PATH` to this server's arguments, without variables.";

/** @param folders those on the command line. One may become a repository only later. */
export function serveRepositories(folders: readonly string[]) {
  const topOf = (folder: string): string =>
    realPathOf(resolve(gitText(folder, "rev-parse", "--show-toplevel") ?? folder));
  const tops = folders.map(topOf);
  const histories = [...tops, ...tops.flatMap((top) => commonOf(top) ?? [])];
  const refuse = (name: string): Refusal =>
    new Refusal(
      `${name} is outside what this server was started for: ${tops.join(", ")}. ${otherFolder}`,
    );
  const worktrees = (): readonly string[] => tops.flatMap(ownWorktrees);

  /** @returns the top of the checkout. Throws Refusal. */
  function findCheckout(given = "."): string {
    const [path, all] = [realPathOf(resolve(tops[0] ?? "", given)), worktrees()];
    if (!all.some((folder) => isWithin(folder, path))) throw refuse(given);
    const said = git(path, "rev-parse", "--git-dir");
    if (!said.ok && /^(?:not a git repository|cannot change)/u.test(said.error)) {
      throw new Refusal(
        `${path} is in no git repository. Name one as \`repository\`. ${otherFolder}`,
      );
    }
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
