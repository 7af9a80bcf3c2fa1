// The code that a commit takes from other git repositories: its submodules, and the dependencies
// that its manifests name on GitHub.
import { entriesOf, readJson, readText } from "../../languages/manifests.ts";
import type { Install } from "../../languages/tooling.ts";
import { isBuildFile, isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { selectPaths, type Tree } from "../tree.ts";
import { installsOf } from "./dependencies.ts";
import type { SandboxProject } from "./sandbox-port.ts";

export const githubUrl = "https://github.com";

/** The URL prefixes below which GitHub serves a repository, given as `owner/name`. */
export const prefixesOf = (repository: string): readonly string[] => [
  `${githubUrl}/${repository}/`,
  `https://codeload.github.com/${repository}/`,
  `https://raw.githubusercontent.com/${repository}/`,
];

const repositoryName = String.raw`([a-z\d][\w-]*/[\w.-]*[\w-])`;
const withoutEnding = (name: string): string => name.replace(/\.git$/u, "");

/** @returns `owner/name`; null for the address of anything but a repository on GitHub. */
export function repositoryAt(url: string): string | null {
  const name = new RegExp(`^https://github\\.com/${repositoryName}$`, "iu").exec(url)?.[1];
  return name === undefined ? null : withoutEnding(name);
}

// Dependencies. Manifests also link to home pages and sponsors, so an address counts only in a
// form or a place that makes it a download.

const site = String.raw`(?:www\.)?github\.com`;
const downloadPatterns = [
  String.raw`\b(?:git\+https?|(?:git\+)?ssh|git)://(?:[^\s/@]{1,200}@)?${site}[/:]NAME`,
  String.raw`\bgit@${site}[/:]NAME`,
  String.raw`\bgithub:NAME`,
  String.raw`\bcodeload\.github\.com/NAME`,
  String.raw`//${site}/NAME/(?:archive|tarball|zipball|releases/download)/`,
  String.raw`//${site}/NAME#(?:commit=|[\da-f]+")`,
  String.raw`(?:\bgit|\btype = "git"\s+url)"? *[=:] *["']https://${site}/NAME`,
].map((text) => new RegExp(text.replace("NAME", repositoryName), "giu"));

/** In a dependency's version, npm also takes `owner/name` and a plain link. */
const npmShorthand = new RegExp(`^(?:https://${site}/)?${repositoryName}/?(?:#|$)`, "giu");
const npmTables = /^(?:(?:dev|optional|peer)D|d)ependencies$|^(?:overrides|resolutions|pnpm)$/u;

const stringsBelow = (value: unknown): readonly string[] =>
  typeof value === "string" ? [value] : entriesOf(value).flatMap(([, one]) => stringsBelow(one));

const namesIn = (text: string, patterns: readonly RegExp[]): readonly string[] =>
  patterns.flatMap((pattern) => [...text.matchAll(pattern)].map(([, name = ""]) => name));

function repositoriesInFile(tree: Tree, path: string): readonly string[] {
  if (!/(?:^|\/)package\.json$/u.test(path)) {
    return namesIn(readText(tree, path) ?? "", downloadPatterns);
  }
  return entriesOf(readJson(tree, path))
    .flatMap(([key, table]) => (npmTables.test(key) ? stringsBelow(table) : []))
    .filter((version) => !version.endsWith(".patch"))
    .flatMap((version) => namesIn(version, [...downloadPatterns, npmShorthand]));
}

/** Bundler runs a gem's code while it downloads it from git, and so does pip in a recipe. */
const rubyFile = /(?:^|\/)Gemfile[^/]*$|\.gemspec$/u;
const nodeOrCargoFile = /(?:^|\/)(?:package|npm-|pnpm-|yarn\.|Cargo\.)[^/]*$/u;

/** Asked for every job, so the files are read once. */
const knownRepositories = new WeakMap<readonly Install[], readonly string[]>();

/**
 * The repositories on GitHub from which installs may download, each as `owner/name`. Only the base
 * commit decides, also where the packages are installed from other manifests.
 */
export function dependencyRepositoriesOf(project: SandboxProject): readonly string[] {
  const { tree } = project.base;
  const installs = installsOf({ ...project, manifests: tree });
  const known = knownRepositories.get(installs);
  if (known) return known;
  const runsNoCode = (path: string): boolean =>
    project.recipe?.install ? nodeOrCargoFile.test(path) : !rubyFile.test(path);
  const names = [...new Set([...installs.flatMap(({ inputs }) => inputs), "tox.ini"])]
    // Only files count in which an agent cannot add a source without a person.
    .filter((path) => isProtectedPath(path) && !(isTestPath(path) && isBuildFile(path)))
    .filter((path) => project.install.scripts === true || runsNoCode(path))
    .flatMap((path) => repositoriesInFile(tree, path));
  const repositories = [...new Set(names.map(withoutEnding))].sort();
  knownRepositories.set(installs, repositories);
  return repositories;
}

// Submodules.

export const submodulePathsIn = selectPaths((_, { mode }) => mode === "160000");

interface SubmoduleSettings {
  /** As it is written, which may be relative. */
  readonly url: string;
  /** `update = none`: git does not check it out either, unless it is asked for by name. */
  readonly isOptional: boolean;
}

/** What .gitmodules says, by path. Source: Git documentation, gitmodules(5). */
export function readGitmodules(tree: Tree): ReadonlyMap<string, SubmoduleSettings> {
  const sections = (readText(tree, ".gitmodules") ?? "").split(/^[ \t]*\[(?=submodule\b)/imu);
  return new Map(
    sections.slice(1).flatMap((section) => {
      const lines = section.matchAll(/^[ \t]*(\w+)[ \t]*=[ \t]*(?:"([^"\n]*)"|([^#;\n]*))/gmu);
      const values = new Map(
        [...lines].map(([, key = "", quoted, plain = ""]) => [
          key.toLowerCase(),
          quoted ?? plain.trim(),
        ]),
      );
      const [path, url] = [values.get("path"), values.get("url")];
      const isOptional = values.get("update") === "none";
      return path && url ? [[path.replace(/\/$/u, ""), { url, isOptional }] as const] : [];
    }),
  );
}

/**
 * Where a submodule is served over HTTP. The address has no credentials, and SSH becomes https.
 * @param parent the address of the repository that contains it, for a relative URL.
 * @returns null for a folder, a helper such as `ext::`, or a relative URL without a parent.
 */
export function resolveSubmoduleUrl(url: string, parent: string | null): string | null {
  if (/^\.\.?\//u.test(url)) {
    const parts = parent?.split("/") ?? [];
    for (const part of url.split("/")) {
      if (part === "..") parts.pop();
      else if (part !== "." && part !== "") parts.push(part);
      // The first three parts are the scheme and the host.
      if (parts.length < 3) return null;
    }
    return resolveSubmoduleUrl(parts.join("/"), null);
  }
  const full = url.replace(/^[\w.-]+@([\w.-]+):\/?/u, "ssh://$1/");
  const [, scheme = "", host = "", port = "", path] =
    /^(https?|git|(?:git\+)?ssh):\/\/(?:[^/@]*@)?([\w.-]+)(:\d+)?\/([\w.~/-]+)$/u.exec(full) ?? [];
  if (path === undefined || /(?:^|\/)\.\.?(?:\/|$)/u.test(path)) return null;
  const isGithub = new RegExp(`^(?:ssh\\.)?${site}$`, "iu").test(host);
  const other = scheme.startsWith("http") ? `${scheme}://${host}${port}` : `https://${host}`;
  return `${isGithub ? githubUrl : other}/${path.replace(/\/$/u, "")}`;
}

/** Whether a change names a repository that its base does not. */
export function namesOtherSources(project: SandboxProject, changed: Tree): boolean {
  const sourcesIn = (tree: Tree) => [
    ...dependencyRepositoriesOf({ ...project, base: { ...project.base, tree } }),
    ...[...readGitmodules(tree).values()].map(({ url }) => url),
  ];
  const known = new Set(sourcesIn(project.base.tree));
  return sourcesIn(changed).some((one) => !known.has(one));
}
