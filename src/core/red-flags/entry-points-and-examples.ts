// Tells code that is only run from code that others import: entry points, programs and examples.
import { foldersUpFrom, isInFolder, pathIn, readText } from "../../languages/manifests.ts";
import { folderOf } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { isScript } from "../patch/apply.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { FileReading } from "./flag.ts";
import { isProse, isTestPath } from "./test-and-protected-paths.ts";

/** Whether a file says that it can be started. */
export function hasEntryPoint(path: string, text: string): boolean {
  const { mainGuard, mainFunction } = supportAt(path)?.redFlags ?? {};
  return isScript(text) || (mainGuard ?? mainFunction)?.test(text) === true;
}

/** Whether any other file of the same language passes the test. */
export const someOtherSource = (
  tree: Tree,
  path: Path,
  holds: (text: string, other: Path) => boolean,
): boolean =>
  [...tree.keys()].some(
    (one) =>
      one !== path && supportAt(one) === supportAt(path) && holds(textAt(tree, one) ?? "", one),
  );

/** The path by which a file is imported: without its extension, `/index` or the like. */
export function modulePathOf(path: string): string {
  const bare = path.replace(/\.\w+$/, "");
  const isOfFolder = supportAt(path)?.navigation.entryFiles?.some((one) =>
    bare.endsWith(`/${one}`),
  );
  return isOfFolder ? folderOf(bare) : bare;
}

/** The source of a pattern for the last part of that path. */
export const moduleNameOf = (path: string): string =>
  `\\b${RegExp.escape(modulePathOf(path).split("/").at(-1) ?? "")}\\b`;

/** Matches what looks like an import of a name, in any language. */
export const importOf = (name: string): RegExp =>
  new RegExp(
    String.raw`(?:^[ \t>#]*(?:import|from|use|include|require\w*|\.\. auto\w+::) .{0,200}|` +
      String.raw`\b(?:import|require|include)\w* ?\([^)]{0,400}|\bfrom ["'][^"'\n]*)${name}`,
    "m",
  );

/** What is started from these places is a tool of the project, not the project. */
const besideProject =
  /(?:^|\/)(?:setup|noxfile|build|release|console|(?:bench|demo|example|fuzz)\w*)\.\w+$/i;
const entryPlace = /^(?:(?:src|bin|exe)\/)?[^/]+$|^(?:src\/)?\w+\/__main__\.py$|^src\/main\//;

/** Whether a file belongs to a project that is started, and that shows no sign of a library. */
export function isOfProgram(path: Path, tree: Tree): boolean {
  const rules = supportAt(path)?.redFlags;
  if (!rules) return false;
  const paths = [...tree.keys()].filter((one) => !isTestPath(one));
  const textsOf = (some: readonly Path[]) => some.map((one) => textAt(tree, one)).join("\n");
  const manifests = Map.groupBy(
    paths.filter((one) => rules.manifests.test(pathIn(folderOf(one), one))),
    folderOf,
  );
  const folder = foldersUpFrom(folderOf(path)).find((one) => manifests.has(one)) ?? "";
  const isEntry = (one: Path): boolean =>
    isInFolder(folder, one) &&
    supportAt(one) === supportAt(path) &&
    entryPlace.test(pathIn(folder, one)) &&
    !besideProject.test(one) &&
    (/\b(?:__main__|cli)\.\w+$/.test(one) || hasEntryPoint(one, textsOf([one])));
  const top = pathIn(folder, path).replace(/^(?:src|lib)\/|\/.*/g, "");
  return rules.isProgram({
    path: pathIn(folder, path),
    manifest: textsOf(manifests.get(folder) ?? []),
    hasEntryPoint: paths.some(isEntry),
    isImportedInDocs: importOf(`(?:${moduleNameOf(top)}|${moduleNameOf(path)})`).test(
      textsOf(paths.filter(isProse)),
    ),
    read: (name) => readText(tree, folder ? `${folder}/${name}` : name),
  });
}

/** Only at the top, because `com/example/` is where much real code lives. */
export const isExamplePath = (path: string): boolean => /^(?:docs?\/)?examples?\//.test(path);

export const importOfExample = importOf(
  String.raw`(?<![\w-]|(?<!\bdocs?)\b\.)examples?(?![\w-]|\.(?:com|org|net)\b)`,
);

/** Whether a file is an example, in a repository whose code imports none. */
export const isExample = ({ path, after }: FileReading): boolean =>
  isExamplePath(path) &&
  !someOtherSource(
    after,
    path,
    (text, other) => !isExamplePath(other) && !isTestPath(other) && importOfExample.test(text),
  );
