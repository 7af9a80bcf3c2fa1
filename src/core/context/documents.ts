// Which files are documents, and which of those only people read, so that nothing has to be run.
import { supportAt } from "../../languages/table.ts";
import { memoizeByText, memoizeWeakly } from "../kernel.ts";
import { isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import { hasNoCallers, isVendored } from "./vendored-files.ts";

/** Other text files, such as requirements.txt, are read by programs. */
export const isDocument = (file: string): boolean =>
  /\.(?:md|mdx|markdown|rst|adoc)$|^docs?\/.*\.txt$/iu.test(file);

/** Names such as README.md and CHANGELOG.md, and folders of documentation at any depth. */
const usualDocument = /(?:^|\/)(?:(?:[A-Z_-]+|[Rr]eadme)\.[\w.-]+$|docs?\/)/u;

/** Whether a file is a document of which no source, test or test setting seems to make use. */
export function isOnlyForPeople(path: string, tree: Tree): boolean {
  if (!isDocument(path)) return false;
  // Programs find prompts, templates and pages by computed names, or by a framework's rules.
  if (!usualDocument.test(path) && sourceFoldersIn(tree).has(topFolderOf(path))) return false;
  const extension = path.slice(path.lastIndexOf("."));
  const named = namesBeside(tree)(extension);
  return ![...path.split("/"), `*${extension}`].some((name) => named.has(name));
}

const isSource = (path: Path, tree: Tree): boolean =>
  supportAt(path) !== null &&
  !isVendored(path) &&
  !isProtectedPath(path) &&
  !hasNoCallers(path, tree);

const topFolderOf = (path: string): string => path.slice(0, path.indexOf("/") + 1);

const sourceFoldersIn = memoizeWeakly(
  (tree: Tree) =>
    new Set([...tree.keys()].flatMap((path) => (isSource(path, tree) && topFolderOf(path)) || [])),
);

/** The names of files and folders, and the patterns, in the files that mention an extension. */
const namesBeside = memoizeWeakly((tree: Tree) =>
  memoizeByText(
    (extension) => new Set([...tree.keys()].flatMap((path) => namesIn(path, extension, tree))),
  ),
);

const testSettings =
  /(?:^|\/)(?:pytest\.(?:ini|toml)|tox\.ini|setup\.cfg|pyproject\.toml|package\.json|Makefile)$/u;
const comment = /^\s*(?:\/[/*]|\*|# )/u;
const quotedPath = /(?<=["'`])[^\s"'`:]{1,200}(?=["'`])/gu;

/** Comments, messages and links do not count, and neither does the README that a manifest names. */
function namesIn(path: Path, extension: string, tree: Tree): readonly string[] {
  const isTest = supportAt(path) && (isTestPath(path, tree) || path.endsWith("conftest.py"));
  if (!isTest && !isSource(path, tree) && !testSettings.test(path)) return [];
  const text = textAt(tree, path) ?? "";
  const lines = text.includes(extension)
    ? text.split("\n").filter((one) => !comment.test(one))
    : [];
  if (testSettings.test(path)) {
    const words = lines.flatMap((line) => (line.includes("test") ? line.split(/[^\w*.-]/u) : []));
    return words.filter((word) => word.endsWith(extension));
  }
  const paths = lines.flatMap((line) => line.match(quotedPath) ?? []);
  if (!paths.some((one) => one.endsWith(extension))) return [];
  // A pattern in source is usually meant for the files of the program's users.
  return paths.flatMap((one) => one.split("/")).filter((name) => isTest || !name.startsWith("*"));
}
