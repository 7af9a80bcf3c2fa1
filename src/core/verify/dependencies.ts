// The installs, toolchains and compiler caches of a job: the repository's, or those of one
// project's folder.
import { foldersUpFrom, inFolder, isInFolder, pathIn, subtree } from "../../languages/manifests.ts";
import { languageOf, packagingOf, supportAt, supportedLanguages } from "../../languages/table.ts";
import type { BuildCache, ToolCache } from "../../languages/testing.ts";
import {
  offlineVariables,
  publicRegistries,
  type Install,
  type InstallOptions,
  type ToolchainNeed,
  type Tooling,
} from "../../languages/tooling.ts";
import { compilePattern } from "../checkout/git-patterns.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { parsePath, parseStoredPath, type Change, type Path, type Tree } from "../tree.ts";
import type { SandboxJob, SandboxProject } from "./sandbox-port.ts";

interface Dependencies {
  readonly tooling: Tooling;
  /** Where they are installed from; "" is the top. */
  readonly folder: string;
  /** With commands and paths for the top of the tree. */
  readonly installs: readonly Install[];
  readonly toolchains: readonly ToolchainNeed[];
}

type Scope = Pick<SandboxProject, "manifests" | "install" | "folder" | "recipe">;

const knownInstalls = new WeakMap<Tree, { options: string; installs: readonly Install[] }>();

/** The recipe's install, or else the detected ones. Asked for every job, so a tree is read once. */
export function installsOf(project: Scope): readonly Install[] {
  const { manifests, install, folder, recipe } = project;
  const options = JSON.stringify([
    install.scripts,
    folder,
    recipe?.source,
    recipe?.install,
    recipe?.python,
  ]);
  const earlier = knownInstalls.get(manifests);
  if (earlier?.options === options) return earlier.installs;
  const detected = dependenciesOf(project).flatMap((one) => one.installs);
  const installs = recipe?.install
    ? [recipeInstall({ ...recipe, install: recipe.install }, manifests, install.scripts, detected)]
    : detected;
  knownInstalls.set(manifests, { options, installs });
  return installs;
}

/** What is detected, by language. A project gets nothing of a language that it does not use. */
export function dependenciesOf(project: Scope): readonly Dependencies[] {
  const { manifests, folder: own = "" } = project;
  const { scripts } = project.install;
  const install = project.recipe
    ? { scripts, isForTop: own === "", python: project.recipe.python }
    : { scripts: scripts === true, usesOnlyNode: true };
  const trees = new Map(foldersUpFrom(own).map((folder) => [folder, subtree(manifests, folder)]));
  return supportedLanguages.flatMap((support) => {
    const { tooling } = support;
    if (!tooling) return [];
    const places = [...trees].map(([folder, tree]) => ({
      tooling,
      tree,
      folder,
      installs: tooling.installs?.(tree, install) ?? [],
      toolchains: tooling.toolchains?.(tree, install) ?? [],
    }));
    const nearest =
      places.find(({ installs }) => installs.length > 0) ??
      places.find(({ toolchains }) => toolchains.length > 0) ??
      places[0];
    const isUsed = () =>
      [...manifests.keys()].some((path) => isInFolder(own, path) && supportAt(path) === support);
    if (!nearest || (nearest.folder !== own && !isUsed())) return [];
    const workspace = places.find(
      ({ folder, tree }) =>
        folder.length < nearest.folder.length &&
        tooling.hasMember?.(tree, pathIn(folder, nearest.folder)),
    );
    const { folder, installs, toolchains } = workspace ?? nearest;
    // A version file often stands only at the top.
    const versioned = (need: ToolchainNeed): ToolchainNeed =>
      [need, ...places.flatMap((place) => place.toolchains)].find(
        ({ program, version }) => program === need.program && version !== null,
      ) ?? need;
    return {
      tooling,
      folder,
      installs: installs
        .map((one) =>
          one.precompile && isMinor(support, trees.get(own)) ? withoutPrecompile(one) : one,
        )
        .map((one) => installInFolder(one, folder)),
      toolchains: toolchains.map(versioned),
    };
  });
}

/** Whether a language has less than a tenth of the source files, and so hardly the main suite. */
function isMinor(support: (typeof supportedLanguages)[number], tree: Tree = new Map()): boolean {
  const sources = [...tree.keys()].flatMap((path) => supportAt(path) ?? []);
  return 10 * sources.filter((one) => one === support).length < sources.length;
}

/** Its packages are then compiled by the first build that needs them. */
function withoutPrecompile(install: Install): Install {
  const { precompile: _, ...rest } = install;
  return rest;
}

/** The folder whose install a package in this manifest belongs to. */
export function homeOf(project: Scope, manifest: Path): string {
  const { tooling } =
    supportedLanguages.find((one) => one.packaging === packagingOf(manifest)) ?? {};
  return dependenciesOf(project).find((one) => one.tooling === tooling)?.folder ?? "";
}

/** Where the sandbox has the tree. */
const top = /^\/w(?=\/)/u;

function installInFolder(install: Install, folder: string): Install {
  if (folder === "") return install;
  const { command, build, precompile, refresh, source, inputs, programs, env } = install;
  return {
    ...install,
    command: inFolder(folder, command),
    ...(build !== undefined && { build: inFolder(folder, build) }),
    ...(precompile !== undefined && { precompile: inFolder(folder, precompile) }),
    ...(refresh !== undefined && { refresh: inFolder(folder, refresh) }),
    source: `${folder}/${source}`,
    inputs: inputs.flatMap((path) => parseStoredPath(`${folder}/${path}`) ?? []),
    programs: programs.map((path) => (path.startsWith("~/") ? path : `${folder}/${path}`)),
    env: Object.fromEntries(
      Object.entries(env).map(([name, value]) => [name, value.replace(top, () => `/w/${folder}`)]),
    ),
  };
}

// The install that a recipe spells out. Its commands may call any package manager.

const prelude = (part: keyof NonNullable<Tooling["recipePrelude"]>): readonly string[] =>
  supportedLanguages.flatMap(({ tooling }) => tooling?.recipePrelude?.[part] ?? []);

/** Lets every package manager in a command find the registry proxy. */
export const throughProxy = (command: string): string => [...prelude("proxy"), command].join("\n");

/** A syntax error in every language. */
const hiddenCodeMark = ") Quorum hides this code from the install (";

/** Not every runner shows the line of a syntax error. */
export const mayShowHiddenCode = (output: string): boolean =>
  output.includes(hiddenCodeMark) || /SyntaxError|cannot import name/u.test(output);

export const hiddenCodeAdvice =
  "The recipe's install does not get the repository's code, so that tests never run an old copy " +
  "of it. Build that code before the tests, install it as editable, and name each script that " +
  "the install runs in `install.files`.";

const versionFile = /(?:^|\/)_*(?:version|about)_*\.\w+$/u;
const emptyModule = `"${hiddenCodeMark}"\ndef __getattr__(_): raise AttributeError(__doc__)\n`;
const versionLine = /^__version__\b[^=\n]*= *(["'])[^"'\n]+\1/mu;

/**
 * An install is kept for jobs on changed trees, so it must not be able to copy or compile code that
 * agents change. An editable install reads only the package's version, and perhaps its docstring.
 */
function withoutCode(tree: Tree, shown: ReadonlySet<string>): Tree {
  const hidden = new Map(tree);
  for (const [path, entry] of tree) {
    if (languageOf(path) === null || !entry.mode.startsWith("100")) continue;
    if (shown.has(path) || isProtectedPath(path) || versionFile.test(path)) continue;
    const version = typeof entry.content === "string" && versionLine.exec(entry.content)?.[0];
    const content = version ? `${emptyModule}${version}\n` : `${hiddenCodeMark}\n`;
    hidden.set(path, { ...entry, content });
  }
  return hidden;
}

/** @param detected the installs that it replaces, whose manifests still decide the result. */
function recipeInstall(
  { source, install }: Required<Pick<Recipe, "source" | "install">>,
  tree: Tree,
  scripts: InstallOptions["scripts"],
  detected: readonly Install[],
): Install {
  const off = scripts === false ? prelude("scriptsOff") : [];
  const script = (lines: readonly string[], command: string) =>
    [...prelude("always"), ...lines, "set -e", command].join("\n");
  // `scripts: true` gives scripts the registries, wherever the recipe runs them.
  const { download, build } =
    scripts === true
      ? { download: `(${install.download}\n)\n${install.build ?? ""}`, build: undefined }
      : install;
  // A name may be a pattern or a folder.
  const patterns = install.files
    .map((name) => name.replace(/^\.?\/|\/$/gu, ""))
    .flatMap((name) => [compilePattern(name), compilePattern(`${name}/**`)]);
  const named = [...tree.keys()].filter(
    (path) => install.files.includes(path) || patterns.some((matches) => matches(path)),
  );
  const manifests = detected.flatMap(({ inputs }) => inputs);
  const refresh = detected.find((one) => one.refresh !== undefined)?.refresh;
  return {
    manager: "the recipe",
    source,
    shown: install.download,
    command: throughProxy(script(scripts === "offline" ? prelude("scriptsLater") : off, download)),
    ...(build !== undefined && { build: script(off, build) }),
    ...(refresh !== undefined && { refresh }),
    inputs: [...new Set([...named, ...manifests])],
    tree: withoutCode(tree, new Set([...install.files, ...manifests])),
    registries: publicRegistries,
    programs: install.path ?? [],
    env: Object.fromEntries(Object.values(offlineVariables).flatMap((one) => Object.entries(one))),
  };
}

// The compilers' caches of a project, and which of them a changed tree may use.

const knownCaches = new WeakMap<
  Tree,
  { folder: string | undefined; caches: readonly BuildCache[] }
>();

/** With commands and paths for the top of the tree. Asked for every job, so a tree is read once. */
export function cachesOf(project: SandboxProject): readonly BuildCache[] {
  const { tree } = project.base;
  const found = knownCaches.get(tree);
  if (found && found.folder === project.folder) return found.caches;
  const caches = dependenciesOf(project)
    .flatMap(({ tooling, folder }) => {
      const support = supportedLanguages.find((one) => one.tooling === tooling);
      return (support?.caches?.(subtree(tree, folder)) ?? []).map((one) =>
        cacheInFolder(one, folder),
      );
    })
    .filter(({ paths }) => paths.every((path) => isUntracked(tree, path)));
  knownCaches.set(tree, { folder: project.folder, caches });
  return caches;
}

function cacheInFolder(cache: BuildCache, folder: string): BuildCache {
  if (folder === "") return cache;
  const moved = (path: string): string => (path.startsWith("~/") ? path : `${folder}/${path}`);
  const { paths, fill, fillForVersion, volatile } = cache;
  return {
    ...cache,
    paths: paths.map(moved),
    ...(fill !== undefined && { fill: inFolder(folder, fill) }),
    ...(fillForVersion && { fillForVersion: inFolder(folder, fillForVersion) }),
    ...(volatile && { volatile: volatile.map(moved) }),
  };
}

/** A repository's own settings name some of these paths, so they may also lead outside. */
const isUntracked = (tree: Tree, path: string): boolean =>
  path.startsWith("~/") ||
  (parsePath(path) === path && ![...tree.keys()].some((one) => `${one}/`.startsWith(`${path}/`)));

/** The cache that a job names, or else the one that its project's probes and tests share. */
export function toolCacheOf(job: SandboxJob, project: SandboxProject): ToolCache | undefined {
  const runsCode = job.printsReport === true || job.buildsOnDemand === true;
  if (job.cache !== undefined || !runsCode || job.isExclusive) return job.cache ?? undefined;
  const { paths, fillForVersion: fill } = cachesOf(project).find((one) => one.fillForVersion) ?? {};
  return paths && fill ? { paths, fill, isForEachVersion: true } : undefined;
}

const enteringFolder = /^cd '?[\w./@ -]+'? \|\| exit; /u;

/** Whether the job lets the cache's tool renew the files before anything else can use them. */
export function isRenewedIn(
  { isRenewedBy, fill, isOnlyWithoutBuild }: BuildCache,
  { setup, command, workspace }: Pick<SandboxJob, "setup" | "command" | "workspace">,
): boolean {
  if (isRenewedBy === undefined) return !(isOnlyWithoutBuild && setup);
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
