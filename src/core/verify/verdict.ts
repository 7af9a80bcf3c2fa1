// The verdict on a change from the reports of the base and of the change, and the two guards
// against a change that fakes its report: a control run, and protected files.
import { supportAt } from "../../languages/table.ts";
import { isProtectedPath, isTestPath } from "../red-flags/paths.ts";
import {
  endsWithTestName,
  statusesOf,
  withoutRepeatNumber,
  type TestReport,
} from "../test-output/reader.ts";
import {
  isSameEntry,
  pathsReplaced,
  withChanges,
  type Change,
  type Entry,
  type Path,
  type Tree,
} from "../tree.ts";
import { newlyUnbuilt, type Baseline } from "./cases.ts";
import { exitCodeRunner } from "./test-report.ts";

export type ReportVerdict =
  | { readonly kind: "passed" }
  | { readonly kind: "failed"; readonly because: string; readonly tests: readonly string[] }
  | { readonly kind: "inconclusive"; readonly because: string };

/**
 * Judges a change by the names in its report; see `readOutcome` for a command that prints none.
 * Passed: the report is complete, at least one test ran, every test that passed on the base passed
 * again, every elected test passed, and the exit code is 0 unless tests that are flaky or red on
 * the base explain it: those count as they were there.
 * @param elected full names of elected tests (`suite > name`); a file in front and parameters
 * behind are not needed. They decide even where the base's own test of that name is flaky.
 * @param retired tests that the change is meant to remove, named likewise: they may be absent.
 * @returns inconclusive when the base gives nothing to compare with.
 */
export function judgeTestReport(
  base: Baseline,
  after: TestReport & { readonly code: number },
  elected: readonly string[],
  retired: readonly string[] = [],
): ReportVerdict {
  if (!base.complete) {
    return {
      kind: "inconclusive",
      because: "the test report of the base does not name every test",
    };
  }
  // With one result for the whole suite, nothing could be told apart from the base's failure.
  if (
    base.runner === exitCodeRunner &&
    after.code !== 0 &&
    ![...base.tests.values()].includes("passed")
  ) {
    return { kind: "inconclusive", because: "the test command fails without the change as well" };
  }
  const isGone = (name: string): boolean =>
    !after.tests.has(name) && retired.some((one) => one === name || endsWithTestName(name, one));
  const lost = [...base.tests].flatMap(([name, status]) =>
    status === "passed" && after.tests.get(name) !== "passed" && !isGone(name) ? [name] : [],
  );
  // A name that comes once more than on the base could hide what became of the first.
  const again = [...after.tests].flatMap(([name, status]) => {
    const first = base.tests.get(withoutRepeatNumber(name));
    const more = first === "passed" && status !== "passed" && !base.tests.has(name);
    return more ? [name] : [];
  });
  const unmet = elected.filter((name) => !passes(after, name));
  const broken = [...new Set([...lost, ...again, ...unmet])];
  if (!after.complete || after.runner !== base.runner) {
    const because = "the test report ends early or contradicts its own counts";
    return { kind: "failed", because, tests: broken };
  }
  if (broken.length > 0)
    return { kind: "failed", because: brokenTestsText(after, broken), tests: broken };
  if (after.tests.size === 0) return { kind: "failed", because: "no test ran", tests: [] };
  const unbuilt = newlyUnbuilt(base, after);
  if (unbuilt.length === 0) return judgeExitCode(base, after);
  return { kind: "failed", because: `does not build: ${shortList(unbuilt)}`, tests: [] };
}

/** Every test that must pass did: what is left is new failures, and what the exit code says. */
function judgeExitCode(
  base: Baseline,
  after: TestReport & { readonly code: number },
): ReportVerdict {
  const failing = [...after.tests].flatMap(([name, s]) => (s === "failed" ? [name] : []));
  const steady = failing.filter((name) => !base.flaky.includes(name));
  const fresh = steady.filter((name) => base.tests.get(name) !== "failed");
  if (fresh.length > 0)
    return { kind: "failed", because: brokenTestsText(after, fresh), tests: fresh };
  if (after.code === 0) return { kind: "passed" };
  if (steady.length > 0 && ![...after.tests.values()].includes("passed")) {
    const because =
      "no test passes, and these fail without " + `the change as well: ${shortList(steady)}`;
    return { kind: "inconclusive", because };
  }
  // A command that exits with 0 despite its red tests has failed for another reason.
  const ignoresRed = base.code === 0 && steady.length > 0;
  if (failing.length > 0 && !ignoresRed) return { kind: "passed" };
  const tests = ignoresRed ? "no further test failed" : "every test passed";
  const because = `${tests}, but the command ended with exit code ${after.code}`;
  return { kind: "failed", because, tests: [] };
}

/** Whether a test that a text names ran and passed, however often it ran. */
function passes(report: TestReport, name: string): boolean {
  const statuses = statusesOf(report.tests, name);
  return statuses.length > 0 && statuses.every((status) => status === "passed");
}

function brokenTestsText(after: TestReport, names: readonly string[]): string {
  const fails = (name: string): boolean => statusesOf(after.tests, name).includes("failed");
  const failed = names.filter(fails);
  const missing = names.filter((name) => !fails(name));
  const parts = [
    failed.length > 0 ? `failed: ${shortList(failed)}` : "",
    missing.length > 0 ? `did not run or were skipped: ${shortList(missing)}` : "",
  ];
  return parts.filter((part) => part !== "").join("; ");
}

/** The first five names, and how many more there are. */
export function shortList(names: readonly string[]): string {
  const shown = names.slice(0, 5).join(", ");
  return names.length > 5 ? `${shown} and ${names.length - 5} more` : shown;
}

// The control of a verification: the same tree with failing tests, which a true report must show.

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
 * @param elected paths that the unit's test authors write.
 */
export function restoreProtectedFiles(
  base: Tree,
  candidate: Tree,
  elected: readonly Path[],
): ProtectedTree {
  const own = new Set(elected);
  const guarded = (path: Path): boolean =>
    isProtectedPath(path) || (isTestPath(path, base) && !own.has(path));
  const restored = pathsReplaced(base, candidate)
    .filter((path) => guarded(path) && !isSameEntry(base.get(path), candidate.get(path)))
    .sort();
  const changes = restored.map((path) => ({ path, entry: base.get(path) ?? null }));
  return { tree: withChanges(candidate, changes), restored };
}
