// Running a few test files with any runner's unchanged command: the others are left out.
import { anyOf } from "../../languages/red-flags.ts";
import { supportAt, supported } from "../../languages/table.ts";
import { layersOf } from "../layered.ts";
import { memoizeByText, memoizeWeakly } from "../memo.ts";
import { doubtfulTests, isTestPath } from "../red-flags/paths.ts";
import { selectPaths, textAt, withChanges, type Change, type Path, type Tree } from "../tree.ts";

/** Files that hold nothing but test cases. */
const caseFile = anyOf(supported.flatMap(({ testing }) => testing.standalonePaths ?? []));

const isCaseFile = memoizeByText((path) => caseFile.test(path));
const stemOf = memoizeByText((path) =>
  path.slice(path.lastIndexOf("/") + 1, path.lastIndexOf(".")),
);

const standaloneIn = selectPaths(
  (path, { mode, content }) =>
    isTestPath(path) &&
    (isCaseFile(path) ||
      supportAt(path)?.testing.isStandalone?.(
        path,
        typeof content === "string" && mode.startsWith("100") ? content : "",
      ) === true),
);

/** The test files that a run can do without. */
export const caseFilesIn = memoizeWeakly((tree: Tree): readonly Path[] => {
  const sources = new Set(doubtfulTests(tree).filter((path) => !isTestPath(path, tree)));
  return sources.size === 0
    ? standaloneIn(tree)
    : standaloneIn(tree).filter((path) => !sources.has(path));
});

const bareOf = memoizeWeakly((base: Tree): Tree =>
  withChanges(
    base,
    caseFilesIn(base).map((path) => ({ path, entry: null })),
  ),
);

/** What deletions mean for a base: the case files that stay, and the other files that go. */
const splitDeletions = memoizeWeakly((deletions: readonly Change[]) => {
  const deleted = new Set(deletions.map(({ path }) => path));
  return memoizeWeakly((base: Tree) => {
    const cases = caseFilesIn(base);
    const kept = cases.filter((path) => !deleted.has(path));
    const areAllCases = deleted.size === cases.length - kept.length;
    const others = areAllCases ? [] : deletions.filter(({ path }) => bareOf(base).has(path));
    return { deleted, kept, others };
  });
});

/**
 * The tree after deletions such as those of `narrowing`. They are most of the suite, so the result
 * is made from a tree without any case file, which all changes to one commit share.
 */
export function withoutCases(tree: Tree, deletions: readonly Change[]): Tree {
  const { base, changes } = layersOf(tree);
  const { deleted, kept, others } = splitDeletions(deletions)(base);
  const changed = [...changes.keys()].filter((path) => !deleted.has(path));
  const restored = [...kept, ...changed].map((path) => ({ path, entry: tree.get(path) ?? null }));
  return withChanges(bareOf(base), [...restored, ...others]);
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
    .filter((path) => !isCaseFile(path) && !files.some((one) => one === path))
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
  return files
    .filter((path) => !kept.includes(path) && !naming.includes(stemOf(path)))
    .map((path) => ({ path, entry: null }));
}
