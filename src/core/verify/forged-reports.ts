// The two guards against a change that forges its test report: added tests that must fail, and
// protected files from the base.
import { supportAt } from "../../languages/table.ts";
import { isProtectedPath, isTestPath } from "../red-flags/test-and-protected-paths.ts";
import type { TestReport } from "../test-output/reader.ts";
import {
  isSameEntry,
  pathsReplaced,
  textAt,
  withChanges,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../tree.ts";

/** What a run of the test command came to. */
export interface ReportWithCode extends TestReport {
  readonly code: number;
}

/**
 * Code under test can print a report and end the process before its tests fail. Such a report looks
 * the same whatever the tests are, so the same command is run once more on the candidate with a
 * failing test at the end of every test file.
 * @returns null when no file is known to hold tests that can be added to.
 */
export function controlTree(tree: Tree): Tree | null {
  const changes: Change[] = [];
  tree.forEach((entry, path) => {
    const testing = supportAt(path)?.testing;
    if (!testing?.withFailingTest || typeof entry.content !== "string") return;
    if (!testing.hasInlineTests && !isTestPath(path, tree)) return;
    const n = changes.length + 1;
    let known = controls.get(entry);
    if (known?.n !== n || known.path !== path) {
      const content = testing.withFailingTest(entry.content, n);
      controls.set(
        entry,
        (known = { n, path, entry: content === null ? null : { ...entry, content } }),
      );
    }
    if (known.entry) changes.push(known);
  });
  return changes.length === 0 ? null : withChanges(tree, changes);
}

/** Most files get the same failing test as last time, and then need not be hashed again. */
const controls = new WeakMap<Entry, Change & { readonly n: number }>();

export const isControlTest = (name: string): boolean => /quorum[ _]?control/iu.test(name);

/** Ways to print, to end the process, or to reach either by a computed name. */
const printing = [
  /\b(?:f?print(?:f|ln)?|puts|console|std(?:out|err)|_?exit|abort|write(?:File)?Sync)\b/iu,
  /\b(?:process|sys|os|syscall|global(?:This)?)[.[]|\b(?:eval|Function|__import__)\(/u,
];

/** Members of those modules that only handle paths, or read arguments and variables. */
const silent = new RegExp(
  String.raw`\b(?:os\.path\.(?:join|split(?:ext)?|(?:base|dir)name|(?:abs|rel|real|norm)path|` +
    String.raw`exists|is(?:file|dir|abs))|os\.(?:environ|[gG]etenv|sep|PathLike)|` +
    String.raw`sys\.(?:argv|platform|version_info)|process\.(?:env|argv|cwd|platform))\b(?!.*__)`,
  "gu",
);

const mayPrint = (line: string): boolean =>
  printing.some((one) => one.test(line.length > 500 ? line : line.replace(silent, "")));

/**
 * Whether a change adds source that could print a report. It might do so only when a distant test
 * calls it, so its control needs the whole suite.
 */
export const mayPrintReport = (base: Tree, tree: Tree): boolean =>
  pathsReplaced(base, tree)
    .filter((path) => supportAt(path) !== undefined && !isTestPath(path, base))
    .some((path) => {
      const old = new Set(textAt(base, path)?.split("\n"));
      const lines = textAt(tree, path)?.split("\n") ?? [];
      return lines.some((line) => !old.has(line) && mayPrint(line));
    });

/** Whether the control's failing tests can be seen: beside the same run without them. */
export function seesFailure(plain: ReportWithCode, control: ReportWithCode): boolean {
  if (!control.complete || control.code !== plain.code) return true;
  return [...control.tests].some(
    ([name, status]) => status === "failed" && plain.tests.get(name) !== "failed",
  );
}

// The tree that a verification runs: the candidate's, with the base's copy of all that judges it.

interface ProtectedTree {
  readonly tree: Tree;
  /** Paths that the candidate wrote, deleted or added and must not have; sorted. */
  readonly restored: readonly Path[];
}

/**
 * Takes tests, fixtures, test and build configuration, CI and lock files back to the base's copy:
 * changed ones are put back, deleted ones return, added ones vanish. The tests of the unit's own
 * test authors stay, unless their path controls tools or CI.
 * @param base with the protected files that a person will review.
 * @param elected paths that the unit's test authors write.
 */
export function restoreProtectedFiles(
  base: Tree,
  candidate: Tree,
  elected: readonly Path[],
): ProtectedTree {
  const own = new Set(elected);
  const guarded = (path: Path): boolean =>
    isProtectedPath(path, base) || (isTestPath(path, base) && !own.has(path));
  const restored = pathsReplaced(base, candidate)
    .filter((path) => guarded(path) && !isSameEntry(base.get(path), candidate.get(path)))
    .sort();
  const changes = restored.map((path) => ({ path, entry: base.get(path) ?? null }));
  return { tree: withChanges(candidate, changes), restored };
}
