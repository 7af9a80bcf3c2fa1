// Whether a change passes, from the test results of the base and of the change, compared by name.
import { without } from "../kernel.ts";
import {
  endsWithTestName,
  statusesOf,
  withoutRepeatNumber,
  type TestReport,
} from "../test-output/reader.ts";
import { listFirst } from "../text/clip.ts";
import { newlyUnbuilt, type Baseline } from "./test-baseline.ts";
import { exitCodeRunner } from "./test-report.ts";

export type ReportVerdict =
  | { readonly kind: "passed" }
  | { readonly kind: "failed"; readonly because: string; readonly tests: readonly string[] }
  | { readonly kind: "inconclusive"; readonly because: string };

type EndedReport = TestReport & { readonly code: number };

const failed = (because: string, tests: readonly string[] = []) =>
  ({ kind: "failed", because, tests }) as const;
const inconclusive = (because: string) => ({ kind: "inconclusive", because }) as const;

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
  after: EndedReport,
  elected: readonly string[],
  retired: readonly string[] = [],
): ReportVerdict {
  if (!base.complete) return inconclusive("the test report of the base does not name every test");
  // With one result for the whole suite, nothing could be told apart from the base's failure.
  if (
    base.runner === exitCodeRunner &&
    after.code !== 0 &&
    ![...base.tests.values()].includes("passed")
  ) {
    return inconclusive("the test command fails without the change as well");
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
    return failed("the test report ends early or contradicts its own counts", broken);
  }
  if (broken.length > 0) return failed(brokenTestsText(after, broken), broken);
  if (after.tests.size === 0) return failed("no test ran");
  const unbuilt = newlyUnbuilt(base, after);
  if (unbuilt.length === 0) return judgeExitCode(base, after);
  return failed(`does not build: ${shortList(unbuilt)}`);
}

/** Every test that must pass did: what is left is new failures, and what the exit code says. */
function judgeExitCode(base: Baseline, after: EndedReport): ReportVerdict {
  const failing = [...after.tests].flatMap(([name, s]) => (s === "failed" ? [name] : []));
  const steady = without(failing, base.flaky);
  const fresh = steady.filter((name) => base.tests.get(name) !== "failed");
  if (fresh.length > 0) return failed(brokenTestsText(after, fresh), fresh);
  if (after.code === 0) return { kind: "passed" };
  if (steady.length > 0 && ![...after.tests.values()].includes("passed")) {
    const names = shortList(steady);
    return inconclusive(`no test passes, and these fail without the change as well: ${names}`);
  }
  // A command that exits with 0 despite its red tests has failed for another reason.
  const ignoresRed = base.code === 0 && steady.length > 0;
  if (failing.length > 0 && !ignoresRed) return { kind: "passed" };
  const tests = ignoresRed ? "no further test failed" : "every test passed";
  return failed(`${tests}, but the command ended with exit code ${after.code}`);
}

/** Whether a test that a text names ran and passed, however often it ran. */
function passes(report: TestReport, name: string): boolean {
  const statuses = statusesOf(report.tests, name);
  return statuses.length > 0 && statuses.every((status) => status === "passed");
}

function brokenTestsText(after: TestReport, names: readonly string[]): string {
  const { red = [], missing = [] } = Object.groupBy(names, (name) =>
    statusesOf(after.tests, name).includes("failed") ? "red" : "missing",
  );
  const parts = [
    red.length > 0 ? `failed: ${shortList(red)}` : "",
    missing.length > 0 ? `did not run or were skipped: ${shortList(missing)}` : "",
  ];
  return parts.filter((part) => part !== "").join("; ");
}

/** The first five names, and how many more there are. */
export const shortList = (names: readonly string[]): string => listFirst(names, 5);
