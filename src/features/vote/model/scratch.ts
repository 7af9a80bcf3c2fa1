// Agents leave their experiments in the top folder. These would pass for changed source and for
// the nearest tests, and fill the diffs that ballots read.
import { isAuxiliary } from "../../../core/context/vendored-files.ts";
import { isProtectedPath, isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { textAt, type Change, type Path, type Tree } from "../../../core/tree.ts";
import { suiteFilesIn } from "../../../core/verify/affected-tests.ts";

/** In these languages, a file has an effect only if something names it. */
const script = /^(?!conftest\.|sitecustomize\.|__)[^/]+\.(?:py|[cm]?[jt]s|rb|php|sh)$/u;
const trialFolder = /^(?:test|debug|repro|scratch|tmp)[_-][^/]+\//u;

const importLine = /^(?:import|from) \S+|\b(?:from |require\w*[ (])["'][^"'\n]{1,200}/gmu;

const wordsIn = (text: string): readonly string[] => text.split(/[^\w-]+/u);
const topOf = (path: string): string => path.replace(/\/.*/su, "");

/**
 * The new scripts and trial projects in the top folder that neither the issue, an import nor the
 * rest of the change names. There are none unless the change also edits code.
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
  const editsCode = rest.some(({ path }) => base.has(path) && !isTestPath(path));
  if (!editsCode || rest.length === changes.length) return [];
  const textOf = ({ entry }: Change) => (typeof entry?.content === "string" ? entry.content : "");
  const imports = [...base.keys()].flatMap((path) => textAt(base, path)?.match(importLine) ?? []);
  const words = new Set([issue, ...imports, ...rest.map(textOf)].flatMap(wordsIn));
  // A file that is used may use others in turn.
  for (let left = changes.filter((one) => !rest.includes(one)); ;) {
    const used = left.filter(({ path }) => words.has(topOf(path).replace(/\..*/u, "")));
    if (used.length === 0) return left.map(({ path }) => path);
    for (const word of used.map(textOf).flatMap(wordsIn)) words.add(word);
    left = left.filter((one) => !used.includes(one));
  }
}
