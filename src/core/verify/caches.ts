// The compilers' caches of a project, and which of them a changed tree may use.
import type { BuildCache } from "../../languages/caches.ts";
import { supported } from "../../languages/table.ts";
import { inFolder, subtree } from "../../languages/folder.ts";
import { isTestPath } from "../red-flags/paths.ts";
import { parsePath, type Change, type Tree } from "../tree.ts";
import { dependenciesOf } from "./dependencies.ts";
import type { Project, SandboxJob } from "./sandbox-port.ts";

const known = new WeakMap<Tree, { folder: string | undefined; caches: readonly BuildCache[] }>();

/** With commands and paths for the top of the tree. Asked for every job, so a tree is read once. */
export function cachesOf(project: Project): readonly BuildCache[] {
  const { tree } = project.base;
  const found = known.get(tree);
  if (found && found.folder === project.folder) return found.caches;
  const caches = dependenciesOf(project)
    .flatMap(({ tooling, folder }) => {
      const support = supported.find((one) => one.tooling === tooling);
      return (support?.caches?.(subtree(tree, folder)) ?? []).map((one) => placed(one, folder));
    })
    .filter(({ paths }) => paths.every((path) => isUntracked(tree, path)));
  known.set(tree, { folder: project.folder, caches });
  return caches;
}

function placed(cache: BuildCache, folder: string): BuildCache {
  if (folder === "") return cache;
  const moved = (path: string): string => (path.startsWith("~/") ? path : `${folder}/${path}`);
  const { paths, fill, volatile } = cache;
  return {
    ...cache,
    paths: paths.map(moved),
    ...(fill !== undefined && { fill: inFolder(folder, fill) }),
    ...(volatile && { volatile: volatile.map(moved) }),
  };
}

/** A repository's own settings name some of these paths, so they may also lead outside. */
const isUntracked = (tree: Tree, path: string): boolean =>
  path.startsWith("~/") ||
  (parsePath(path) === path && ![...tree.keys()].some((one) => `${one}/`.startsWith(`${path}/`)));

const enteringFolder = /^cd '?[\w./@ -]+'? \|\| exit; /u;

/** Whether the job lets the cache's tool renew the files before anything else can use them. */
export function isRenewedIn(
  { isRenewedBy, fill }: BuildCache,
  { setup, command, workspace }: Pick<SandboxJob, "setup" | "command" | "workspace">,
): boolean {
  if (isRenewedBy === undefined) return true;
  const renews = (text: string): boolean => isRenewedBy(text.replace(enteringFolder, ""));
  // Without `fill`, it holds only what the same setup builds again.
  if (fill === undefined) return renews(setup ?? "");
  // An agent's commands decide no verdict.
  return (!setup || renews(setup)) && (workspace !== undefined || renews(command));
}

/** Whether the cache's tool notices each of these changes, and leaves no old output behind. */
export function isValidAfter(cache: BuildCache, base: Tree, changes: readonly Change[]): boolean {
  const { sources, standalone, volatile = [] } = cache;
  if (sources === undefined) return true;
  return changes.every(({ path, entry }) => {
    const old = base.get(path);
    if (volatile.includes(path) || [old, entry].some((one) => one?.mode === "120000")) return false;
    if (old === undefined || entry === null) return standalone?.test(path) === true;
    return sources.test(path) || (path.endsWith(".md") && !isTestPath(path, base));
  });
}

/** The commands that do in turn what a build does; none if it cannot be split. */
export const splitBuild = (tree: Tree, command: string): readonly string[] =>
  supported.flatMap(({ tooling }) => tooling?.splitBuild?.(tree, command) ?? []);
