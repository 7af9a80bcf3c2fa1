// Uncommitted work inside a checkout's submodules. Each is asked by itself, because the status of
// the outer repository would run their filters.
import { existsSync, realpathSync } from "node:fs";
import { join, resolve } from "node:path";
import { gitFields, isDirty, uncommittedFiles } from "./git.ts";

/** Those that are checked out, without those within them. */
export function submodulesOf(top: string) {
  const paths = gitFields(top, "ls-files", "-z", "--stage").flatMap(
    (entry) => /^160000 .*?\t(.+)/su.exec(entry)?.[1] ?? [],
  );
  return [...new Set(paths)].flatMap((name) => {
    const path = join(realpathSync.native(top), name);
    if (!existsSync(join(path, ".git"))) return [];
    const [head, own] = gitFields(path, "rev-parse", "HEAD", "--show-toplevel");
    // A link or a setting of git can lead out of the checkout.
    if (!head || !own || resolve(own) !== path) return [];
    return { name, path, head, ignoresUntracked: ignoresUntracked(top, name) };
  });
}

/** `submodule.NAME.ignore` is how a repository says that its build leaves files there. */
function ignoresUntracked(top: string, path: string): boolean {
  const listed = ["config", "--file", ".gitmodules"];
  const key = gitFields(top, ...listed, "-z", "--get-regexp", String.raw`\.path$`)
    .find((entry) => entry.endsWith(`\n${path}`))
    ?.replace(/path\n.*/su, "ignore");
  if (key === undefined) return false;
  const [value = "none"] = [["config"], listed].flatMap((from) =>
    gitFields(top, ...from, "--get", "--", key),
  );
  return value !== "none";
}

type Submodule = ReturnType<typeof submodulesOf>[number];

/** At any depth. `name` is the path from `top`. */
export const allSubmodulesOf = (top: string): readonly Submodule[] =>
  submodulesOf(top).flatMap((outer) => [
    outer,
    ...allSubmodulesOf(outer.path).map((one) => ({ ...one, name: `${outer.name}/${one.name}` })),
  ]);

/**
 * The uncommitted files of a checkout and of all its submodules. Throws Refusal.
 * @param list finds those of one repository.
 */
export const allUncommittedPaths = (top: string, list = everyPath): readonly string[] => [
  ...list(top, false),
  ...allSubmodulesOf(top).flatMap((one) =>
    list(one.path, one.ignoresUntracked).map((path) => `${one.name}/${path}`),
  ),
];

const everyPath = (top: string, skipsUntracked: boolean): readonly string[] =>
  uncommittedFiles(top, skipsUntracked).map(({ path }) => path);

export const hasUncommittedWork = (top: string): boolean =>
  isDirty(top) || submodulesOf(top).some(({ path }) => hasUncommittedWork(path));
