// Finds the imports of JavaScript and TypeScript, checks that they exist, and resolves them to
// the repository's source files.
import { findPath, textAt, type Path, type Tree } from "../../core/tree.ts";
import { field, readJson } from "../manifests.ts";
import {
  folderOf,
  hasOrPlansFile,
  hasPathWhere,
  importNamed,
  isRelative,
  joinInRepository,
  onlyStringArgument,
  stringContentOf,
  textsOfFilesLike,
  type ImportedName,
  type ImportPlace,
  type ImportResolution,
  type Modules,
} from "../modules.ts";
import { wordSet } from "../red-flags.ts";
import { childAt, textOf } from "../syntax.ts";

export const modules: Modules = {
  namedBy(node, text) {
    if (node.type === "call_expression") {
      if (!/^(?:require|import)$/.test(textOf(childAt(node, "function"), text))) return [];
      const name = onlyStringArgument(node, text);
      return importNamed(name, isRelative(name));
    }
    if (node.type !== "import_statement" && node.type !== "export_statement") return [];
    const name = stringContentOf(childAt(node, "source"), text);
    return importNamed(name, isRelative(name));
  },
  optionalIn: (node) => (node.type === "try_statement" ? "all" : null),
  packageOf: ({ name, relative }) => (relative ? null : packageOf(name)),
  resolve: checkImport,
};

const importEndings = "js mjs cjs ts mts cts tsx jsx d.ts json vue svelte node".split(" ");
/** Folders that a build creates, so their files may be missing from the tree. */
const outputFolder =
  /(?:^|\/)(?:dist|build|out|lib|gen|generated|coverage|\$types|_generated)(?:\/|$)/;
/** Names that a bundler or a settings file makes up. */
const alias = /^[#~$/]|^@\/|[:?!*]/;
const dependencyKey = /"((?:@[\w.-]+\/)?[\w.-]+)"\s*:/g;

function checkImport({ name, relative }: ImportedName, place: ImportPlace): ImportResolution {
  if (relative) return checkRelativeImport(name, place);
  if (name.startsWith("node:")) return standardLibrary.has(name.slice(5).split("/")[0] ?? "");
  if (alias.test(name)) return null;
  const root = packageOf(name);
  if (standardLibrary.has(root)) return true;
  const manifests = textsOfFilesLike(place, /^package\.json$/);
  if (manifests.length === 0) return null;
  const declared = (text: string): boolean =>
    text.includes(`"@types/${root}"`) ||
    [...text.matchAll(dependencyKey)].some(([, d]) => d === root);
  if (manifests.some((text) => declared(text) || text.includes(`"name": "${root}"`))) return true;
  const locks = textsOfFilesLike(
    place,
    /^(?:package-lock\.json|yarn\.lock|pnpm-lock\.yaml|bun\.lock)$/,
  );
  if (locks.some((text) => isLocked(text, root))) return true;
  return isMapped(root, place) ? null : false;
}

const packageOf = (name: string): string => /^(?:@[^/]+\/)?[^/]+/.exec(name)?.[0] ?? name;

const isLocked = (text: string, root: string): boolean =>
  [
    `node_modules/${root}"`,
    `\n${root}@`,
    `\n"${root}@`,
    `/${root}@`,
    ` ${root}@`,
    `'${root}@`,
  ].some((shape) => text.includes(shape));

/** Whether settings may map this name to a file of the repository, as an alias does. */
function isMapped(root: string, place: ImportPlace): boolean {
  const maps = textsOfFilesLike(
    place,
    /^(?:[jt]sconfig.*\.json|(?:vite|webpack|rollup|jest|next)\..*|babel.*)$/,
  );
  const [first = root] = root.split("/");
  const quoted = new RegExp(`["'\`]${RegExp.escape(first)}\\b`);
  if (maps.some((text) => quoted.test(text))) return true;
  if (
    !maps.some((text) => /"(?:baseUrl|paths)"|\balias\b|moduleDirectories|modulePaths/.test(text))
  )
    return false;
  return hasPathWhere(place, first, (path) =>
    path.split("/").some((part) => part.split(".")[0] === first),
  );
}

function checkRelativeImport(name: string, place: ImportPlace): ImportResolution {
  const target = joinInRepository(folderOf(place.path), name.replace(/[?#].*$/, ""));
  if (target === null) return false;
  if (outputFolder.test(target)) return null;
  const bare = target.replace(/\.(?:[cm]?js|jsx)$/, "");
  const folder = target === "" ? "" : `${target}/`;
  const stems = [target, bare, `${folder}index`];
  const files = stems.flatMap((stem) => importEndings.map((ending) => `${stem}.${ending}`));
  return [target, `${folder}package.json`, ...files].some((path) => hasOrPlansFile(place, path));
}

/** The modules of Node.js, without the prefix `node:` and without subpaths. */
const standardLibrary = wordSet([
  "assert async_hooks buffer child_process cluster console constants crypto dgram",
  "diagnostics_channel dns domain events fs http http2 https inspector module net os path",
  "perf_hooks process punycode querystring readline repl sea sqlite stream string_decoder sys",
  "test timers tls trace_events tty url util v8 vm wasi worker_threads zlib",
]);

// The source files behind imports and behind the entries of packages, found without a build.

interface SourcePackage {
  /** Empty, or with a final slash. */
  readonly folder: string;
  readonly name: string;
  /** What its users import, the main file first. An application has none. */
  readonly entries: readonly Path[];
}

export const isCode = (path: string): boolean =>
  /(?<!\.d)\.[cm]?[jt]sx?$/u.test(path) && !/^\.quorum-|node_modules\//u.test(path);

export const isTest = (path: string): boolean =>
  /(?:^|\/)(?:_{0,2}tests?_{0,2}|specs?)\/|(?:^|[/._-])(?:tests?|spec)\.\w+$/u.test(path);

const sourceEndings = [".js", ".ts", ".tsx", ".mjs", ".mts", ".cjs", ".cts", ".jsx"];
const buildFolder =
  /(?<=^|\/)(?:dist\w*|build|out|lib|esm?|cjs)(?:\/(?:esm?|cjs|commonjs|src))?(?=\/|$)/u;

export function sourceAt(tree: Tree, path: string): Path | undefined {
  const stem = path.replace(/(?:\.min)?\.[cm]?jsx?$/u, "");
  const unbuilt = ["src", "source", "lib", "."].map((folder) => stem.replace(buildFolder, folder));
  // A committed bundle is often older than its sources.
  const stems = /\bdist\b/u.test(path) ? [...unbuilt, path, stem] : [path, stem, ...unbuilt];
  return stems
    .flatMap((one) => [one, `${one}/index`])
    .flatMap((one) => [one, ...sourceEndings.map((ending) => one + ending)])
    .flatMap((one) => findPath(tree, joinInRepository("", one) ?? "") ?? [])
    .find((one) => tree.has(one) && isCode(one));
}

export const stringsIn = (value: unknown): readonly string[] =>
  typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(stringsIn);

function packageAt(tree: Tree, manifest: Path): SourcePackage {
  const folder = manifest.replace(/package\.json$/u, "");
  const fields = readJson(tree, manifest);
  const [name = ""] = stringsIn(field(fields, "name"));
  const find = (paths: readonly string[]) =>
    paths.flatMap((one) => sourceAt(tree, folder + one) ?? []);
  const targets = ["main", "exports", "module"].flatMap((key) => stringsIn(field(fields, key)));
  const usual = ["index", "src/index", "source/index", "lib/index", `src/${name}`, "src/main"];
  const first = find([...targets.slice(0, 1), ...(targets.length > 0 ? usual : ["index"])]);
  const readme = [...tree.keys()].find((one) => one.toLowerCase() === `${folder}readme.md`);
  const documented = ((readme && textAt(tree, readme)) ?? "")
    .split(/["']/u)
    .flatMap((one) => (one.startsWith(`${name}/`) ? [one.slice(name.length + 1)] : []));
  const entries = new Set([...first.slice(0, 1), ...find([...targets, ...documented])]);
  return { folder, name, entries: [...entries] };
}

/** The innermost come first. */
export const packagesOf = (tree: Tree): readonly SourcePackage[] =>
  [...tree.keys()]
    .filter((path) => /(?:^|\/)package\.json$/u.test(path) && !isTest(path))
    .map((path) => packageAt(tree, path))
    .filter(({ folder, name }) => folder === "" || name !== "")
    .toSorted((a, b) => b.folder.length - a.folder.length);
