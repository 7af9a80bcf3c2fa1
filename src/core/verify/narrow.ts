// Running a few test files with any runner's unchanged command: the others are left out.
import { anyOf } from "../language/red-flags.ts";
import { supportAt, supported } from "../language/table.ts";
import { isTestPath } from "../redflag/paths.ts";
import { textAt, type Change, type Path, type Tree } from "../tree.ts";

/** Files that hold nothing but test cases. */
const caseFile = anyOf(supported.flatMap(({ testing }) => testing.standalonePaths ?? []));

/** The test files that a run can do without. */
export function caseFilesIn(tree: Tree): readonly Path[] {
  const declares = (path: Path): boolean =>
    supportAt(path)?.testing.isStandalone?.(path, textAt(tree, path) ?? "") === true;
  return [...tree.keys()].filter(
    (path) => isTestPath(path, tree) && (caseFile.test(path) || declares(path)),
  );
}

/**
 * The deletions that leave only the wanted test files, those that they or the command name, and
 * those that hold an outdated test. A wanted fixture stands for the test files that name it; where
 * none does, any test may read it, and nothing is deleted.
 * @param base still has the outdated tests that the change removes or renames.
 */
export function narrowing(
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  wanted: readonly string[],
  outdated: readonly string[],
  command: string,
): readonly Change[] {
  const files = caseFilesIn(tree);
  const containing = (text: string) =>
    files.filter((path) => [tree, base].some((one) => textAt(one, path)?.includes(text)));
  const reading = wanted
    .filter((path) => !caseFile.test(path) && !files.some((one) => one === path))
    .map((path) => containing(path.slice(path.lastIndexOf("/") + 1)));
  const holding = outdated.map((name) => {
    const title =
      name
        .replace(/\[.*$/u, "")
        .split(/::| > /u)
        .at(-1) ?? "";
    return containing(title.replace(/^\w+\.(?=\w+$)/u, ""));
  });
  const found = [...reading, ...holding];
  if (found.some(({ length }) => length === 0)) return [];
  const kept = [...files.filter((path) => wanted.includes(path)), ...found.flat()];
  const naming = [command, ...kept.map((path) => textAt(tree, path))].join("\n");
  const stem = (path: string): string =>
    path.slice(path.lastIndexOf("/") + 1, path.lastIndexOf("."));
  return files
    .filter((path) => !kept.includes(path) && !naming.includes(stem(path)))
    .map((path) => ({ path, entry: null }));
}
