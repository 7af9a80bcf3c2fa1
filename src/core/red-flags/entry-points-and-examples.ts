// Tells code that is only run from code that others import: entry points, programs and examples.
import type { LanguageSupport } from "../../languages/language.ts";
import { foldersUpFrom, isInFolder, pathIn, readText } from "../../languages/manifests.ts";
import { folderOf } from "../../languages/modules.ts";
import { supportAt } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { isScript } from "../patch/apply.ts";
import { fileNameOf, selectPaths, textAt, type Path, type Tree } from "../tree.ts";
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

/** The last part of that path. */
export const moduleNameOf = (path: string): string => fileNameOf(modulePathOf(path));

/** Matches what looks like an import of a name, in any language. */
const importOf = (name: string): RegExp =>
  new RegExp(
    String.raw`(?:^[ \t>#]*(?:import|from|use|include|require\w*|\.\. auto\w+::) .{0,200}|` +
      String.raw`\b(?:import|require|include)\w* ?\([^)]{0,400}|\bfrom ["'][^"'\n]*)${name}`,
    "m",
  );

export const importOfModule = (name: string, before = ""): RegExp =>
  importOf(`${before}\\b${RegExp.escape(name)}\\b`);

/** What is started from these places is a tool of the project, not the project. */
const besideProject =
  /(?:^|\/)(?:setup|noxfile|build|release|console|(?:bench|demo|example|fuzz)\w*)\.\w+$/i;
const entryPlace = /^(?:(?:src|bin|exe)\/)?[^/]+$|^(?:src\/)?\w+\/__main__\.py$|^src\/main\//;

/** What a tree shows of its projects in one language. Each is read once for all of its files. */
const projectsIn = memoizeWeakly((tree: Tree) =>
  memoizeWeakly((language: LanguageSupport) => {
    const paths = [...tree.keys()].filter((one) => !isTestPath(one));
    const textsOf = (some: readonly Path[]) => some.map((one) => textAt(tree, one)).join("\n");
    const manifests = Map.groupBy(
      paths.filter((one) => language.redFlags.manifests.test(pathIn(folderOf(one), one))),
      folderOf,
    );
    const isEntry = (folder: string, one: Path): boolean =>
      isInFolder(folder, one) &&
      supportAt(one) === language &&
      entryPlace.test(pathIn(folder, one)) &&
      !besideProject.test(one) &&
      (/\b(?:__main__|cli)\.\w+$/.test(one) || hasEntryPoint(one, textsOf([one])));
    const docs = textsOf(paths.filter(isProse));
    const wordsOfDocs = new Set(docs.match(/\w+/g));
    return {
      manifests,
      projectIn: memoizeByText((folder) => ({
        manifest: textsOf(manifests.get(folder) ?? []),
        hasEntryPoint: paths.some((one) => isEntry(folder, one)),
      })),
      isImportedInDocs: memoizeByText(
        (name) =>
          (name.match(/\w+/g) ?? []).every((word) => wordsOfDocs.has(word)) &&
          importOfModule(name).test(docs),
      ),
    };
  }),
);

/** Whether a file belongs to a project that is started, and that shows no sign of a library. */
export function isOfProgram(path: Path, tree: Tree): boolean {
  const language = supportAt(path);
  if (!language) return false;
  const { manifests, projectIn, isImportedInDocs } = projectsIn(tree)(language);
  const folder = foldersUpFrom(folderOf(path)).find((one) => manifests.has(one)) ?? "";
  const top = pathIn(folder, path).replace(/^(?:src|lib)\/|\/.*/g, "");
  return language.redFlags.isProgram({
    ...projectIn(folder),
    path: pathIn(folder, path),
    isImportedInDocs: [top, path].some((one) => isImportedInDocs(moduleNameOf(one))),
    read: (name) => readText(tree, folder ? `${folder}/${name}` : name),
  });
}

/** Only at the top, because `com/example/` is where much real code lives. */
export const isExamplePath = (path: string): boolean => /^(?:docs?\/)?examples?\//.test(path);

export const importOfExample = importOf(
  String.raw`(?<![\w-]|(?<!\bdocs?)\b\.)examples?(?![\w-]|\.(?:com|org|net)\b)`,
);

const importersOfExamples = memoizeWeakly(
  selectPaths(
    (path, { content }) =>
      !isExamplePath(path) &&
      !isTestPath(path) &&
      typeof content === "string" &&
      supportAt(path) !== null &&
      importOfExample.test(content),
  ),
);

/** Whether a file is an example, in a repository whose code imports none. */
export const isExample = ({ path, after }: FileReading): boolean =>
  isExamplePath(path) &&
  !importersOfExamples(after).some((one) => supportAt(one) === supportAt(path));
