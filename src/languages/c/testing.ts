// How tests in C and C++ are found, run and read.
import {
  collectTests,
  numberIn,
  testFailureOf,
  type FailureReader,
  type ReportReader,
  type TestStatus,
} from "../../core/test-output/reader.ts";
import type { Testing } from "../testing.ts";

const resultLine =
  /^ *(\d+)\/(\d+) Test +#\d+: (.+?) \.{3,}( *[^ .](?:.*?[^ ])??) +\d+\.\d+ sec\b/u;
const summary = /^\d+% tests passed(?:, (\d+) tests? failed)? out of (\d+)$/u;

/**
 * Reads ctest: a line for each test, numbered in the order in which they end, then a sum that
 * leaves out disabled tests.
 */
const readCtest: ReportReader = (lines) => {
  if (!lines.some((text) => summary.test(text))) return null;
  const found = collectTests();
  let results: RegExpExecArray[] = [];
  let complete = true;
  for (const text of lines) {
    const match = resultLine.exec(text);
    if (match) {
      results.push(match);
      found.add(pathOf(match[3] ?? ""), statusOf(match[4] ?? ""));
    }
    const sum = summary.exec(text);
    if (!sum) continue;
    complete &&= agreesWithSummary(results, sum);
    results = [];
  }
  return { runner: "ctest", tests: found.tests, complete: complete && results.length === 0 };
};

function agreesWithSummary(results: readonly RegExpExecArray[], sum: RegExpExecArray): boolean {
  const outcomes = results.map((match) => match[4] ?? "");
  return (
    results.every((one, i) => numberIn(one) === i + 1 && numberIn(one, 2) === results.length) &&
    outcomes.filter((one) => statusOf(one) === "failed").length === numberIn(sum) &&
    outcomes.filter((one) => !one.includes("(Disabled)")).length === numberIn(sum, 2)
  );
}

/** GoogleTest's names, as CMake takes them over, are `Suite.Name`. */
const pathOf = (name: string) => (/^\w+\.\w+$/u.test(name) ? name.split(".") : [name]);

function statusOf(outcome: string): TestStatus {
  if (outcome.trim() === "Passed") return "passed";
  return /\*\*\*(?:Skipped|Not Run \(Disabled\))/u.test(outcome) ? "skipped" : "failed";
}

const aborted = /^ *\d+\/\d+ Test +#\d+: (.+?) \.{3,}(.*?)\*\*\*(Timeout|Exception)/u;

/** These lines give a reason only for a test that timed out or crashed. */
const whyCtest: FailureReader = (lines) =>
  lines.flatMap((text) => {
    const [, name = "", words = "", mark] = aborted.exec(text) ?? [];
    if (mark === undefined) return [];
    return [testFailureOf(name, [mark === "Timeout" ? "timed out" : `crashed: ${words}`])];
  });

export const testing: Testing = {
  inWorkflows: {
    commands: [/\b(?:ctest|meson test)\b/u],
    setups: [
      { program: "cmake", actions: /setup-cmake$/u, input: "cmake-version", allowsNewer: "always" },
    ],
    toolVariables: /^(?:CC|CXX|(?:C|CXX|CPP|LD)FLAGS|C(?:MAKE|TEST)_\w+)$/u,
  },
  runners: [
    {
      id: "ctest",
      name: "ctest",
      command: "ctest --test-dir build",
      read: readCtest,
      why: whyCtest,
      none: /^No tests were found!!!$/u,
    },
  ],
  fileNames: [
    /_unittest\.(?:c|cc|cpp|cxx)$|^test_.*\.(?:c|cc|cpp|cxx|h|hpp)$/i,
    /(?:Test|Tests|TestCase|[a-z0-9_]IT)\.(?:cc|cpp|cxx)$/,
  ],
};
