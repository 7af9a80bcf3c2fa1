// Agents leave their experiments in the top folder. These would pass for changed source and for
// the nearest tests, and fill the diffs that ballots read.
import { isAuxiliary } from "../../../core/context/vendored-files.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { textAt, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";

/** In these languages, a file has an effect only if something names it. */
const script = /^(?!conftest\.|sitecustomize\.|__)[^/]+\.(?:py|[cm]?[jt]s|rb|php|sh)$/u;
const trialFolder = /^(?:test|debug|repro|scratch|tmp)[_-][^/]+\//u;

const topOf = (path: string): string => path.replace(/\/.*/su, "");

/**
 * The new scripts and trial projects in the top folder that neither the issue nor the rest of the
 * change names. There are none unless the change also edits code.
 */
export function findScratch(base: Tree, changes: readonly Change[], issue: string): Path[] {
  const tops = new Set([...base.keys()].map(topOf));
  const suite = suiteFilesIn(base);
  const hasTestsElsewhere = suite.length > 0 && suite.every((path) => path.includes("/"));
  const mayBeScratch = (path: Path): boolean =>
    !tops.has(topOf(path)) &&
    (trialFolder.test(path) ||
      (script.test(path) && !isProtectedPath(path) && !isAuxiliary(path))) &&
    (hasTestsElsewhere || !isTestPath(path));
  const rest = changes.filter(({ path }) => !mayBeScratch(path));
  if (!rest.some(({ path }) => base.has(path) && !isTestPath(path))) return [];
  const after = new Map(rest.flatMap(({ path, entry }) => (entry ? [[path, entry] as const] : [])));
  const texts = [issue, ...[...after.keys()].map((path) => textAt(after, path) ?? "")];
  const words = new Set(texts.flatMap((text) => text.split(/[^\w-]+/u)));
  return changes
    .map(({ path }) => path)
    .filter((path) => mayBeScratch(path) && !words.has(topOf(path).replace(/\..*/u, "")));
}
