// Finds the source files behind imports and behind the entries of packages, without a build.
import { z } from "zod";
import { findPath, type Path, textAt, type Tree } from "../../core/tree.ts";
import { folderOf, isRelative, joined } from "../modules.ts";

interface Package {
  /** Empty, or with a final slash. */
  readonly folder: string;
  readonly name: string;
  /** What its users import, the main file first. An application has none. */
  readonly entries: readonly Path[];
  /** It exports a whole folder, so any file may be public. */
  readonly hasWildcard: boolean;
}

export const isCode = (path: string): boolean =>
  /(?<!\.d)\.[cm]?[jt]sx?$/u.test(path) && !/^\.quorum-|node_modules\//u.test(path);

export const isTest = (path: string): boolean =>
  /(?:^|\/)(?:tests?|specs?|__tests?__)\/|(?:^|[/._-])(?:tests?|spec)\.\w+$/u.test(path);

const endings = [".js", ".ts", ".tsx", ".mjs", ".mts", ".cjs", ".cts", ".jsx"];
const built =
  /(?<=^|\/)(?:dist\w*|build|out|lib|esm?|cjs)(?:\/(?:esm?|cjs|commonjs|src))?(?=\/|$)/u;

function sourceAt(tree: Tree, path: string): Path | undefined {
  const stem = path.replace(/(?:\.min)?\.[cm]?jsx?$/u, "");
  const unbuilt = ["src", "source", "lib", "."].map((folder) => stem.replace(built, folder));
  // A committed bundle is often older than its sources.
  const stems = /\bdist\b/u.test(path) ? [...unbuilt, path, stem] : [path, stem, ...unbuilt];
  return stems
    .flatMap((one) => [one, `${one}/index`])
    .flatMap((one) => [one, ...endings.map((ending) => one + ending)])
    .flatMap((one) => findPath(tree, joined("", one) ?? "") ?? [])
    .find((one) => tree.has(one) && isCode(one));
}

const stringsIn = (value: unknown): readonly string[] =>
  typeof value === "string" ? [value] : Object.values(value ?? {}).flatMap(stringsIn);

function readManifest(text: string | null) {
  try {
    return z.record(z.string(), z.unknown()).parse(JSON.parse(text ?? ""));
  } catch {
    return {};
  }
}

function packageAt(tree: Tree, manifest: Path): Package {
  const folder = manifest.replace(/package\.json$/u, "");
  const { exports, main, module, ...rest } = readManifest(textAt(tree, manifest));
  const [name = ""] = stringsIn(rest["name"]);
  const find = (paths: readonly string[]) =>
    paths.flatMap((one) => sourceAt(tree, folder + one) ?? []);
  const targets = stringsIn([main, exports, module]);
  const usual = ["index", "src/index", "source/index", "lib/index", `src/${name}`, "src/main"];
  const first = find([...targets.slice(0, 1), ...(targets.length > 0 ? usual : ["index"])]);
  const hasWildcard = targets.some((one) => /\w\/\*/u.test(one));
  const readme = [...tree.keys()].find((one) => one.toLowerCase() === `${folder}readme.md`);
  const documented = ((readme && textAt(tree, readme)) ?? "")
    .split(/["']/u)
    .flatMap((one) => (one.startsWith(`${name}/`) ? [one.slice(name.length + 1)] : []));
  const entries = new Set([...first.slice(0, 1), ...find([...targets, ...documented])]);
  return { folder, name, entries: [...entries], hasWildcard };
}

/** The innermost come first. */
export const packagesOf = (tree: Tree): readonly Package[] =>
  [...tree.keys()]
    .filter((path) => /(?:^|\/)package\.json$/u.test(path) && !isTest(path))
    .map((path) => packageAt(tree, path))
    .filter(({ folder, name }) => folder === "" || name !== "")
    .toSorted((a, b) => b.folder.length - a.folder.length);

/** The repository's file that `name` stands for in the file `from`. */
export function resolveImport(
  tree: Tree,
  packages: readonly Package[],
  from: Path,
  name: string,
): Path | undefined {
  const ownerOf = (path: string) => packages.find(({ folder }) => `${path}/`.startsWith(folder));
  const inside = (folder: string, rest: string) =>
    sourceAt(tree, folder + rest) ?? sourceAt(tree, `${folder}src/${rest}`);
  const mainOf = (one?: Package) => one?.entries[0] ?? inside(one?.folder ?? "", "");
  if (isRelative(name)) {
    const path = joined(folderOf(from), name) ?? "";
    const owner = ownerOf(path);
    if (path.length <= (owner?.folder.length ?? 0)) return mainOf(owner);
    return sourceAt(tree, path) ?? (built.test(path) ? mainOf(owner) : undefined);
  }
  const named = packages.find((one) => `${name}/`.startsWith(`${one.name}/`));
  if (named?.name === name) return mainOf(named);
  if (named) return inside(named.folder, name.slice(named.name.length + 1));
  const aliased = /^(?:[@~]\/|#|@?(?=src\/|lib\/))(.+)/u.exec(name)?.[1];
  return aliased === undefined ? undefined : inside(ownerOf(from)?.folder ?? "", aliased);
}
