// Reads ctest: one numbered line for each test, then a sum.
import { failure, type FailureReader } from "../../runner/failure.ts";
import { collect, numberIn, onlyMatch, type Reader, type Status } from "../../runner/reader.ts";

const line = /^ *(\d+)\/(\d+) Test +#\d+: (.+?) \.{3,}(.*?) +\d+\.\d+ sec\b/u;
const summary = /^\d+% tests passed, (\d+) tests? failed out of (\d+)$/u;

/** Lines are numbered 1 … n in the order in which they end; disabled tests are not in the sum. */
export const readCtest: Reader = (lines) => {
  const sum = onlyMatch(lines, summary);
  if (!sum) return null;
  const found = collect();
  let expected = 0;
  let disabled = 0;
  let garbled = false;
  for (const text of lines) {
    const match = line.exec(text);
    if (!match) continue;
    const [, number, of, name = "", outcome = ""] = match;
    expected = Number(of);
    if (outcome.includes("(Disabled)")) disabled += 1;
    // GoogleTest's names, as CMake takes them over.
    const path = /^\w+\.\w+$/u.test(name) ? name.split(".") : [name];
    found.add(path, statusOf(outcome));
    garbled ||= Number(number) !== found.tests.size;
  }
  const complete =
    !garbled &&
    found.tests.size === expected &&
    found.counts.failed === numberIn(sum.match) &&
    expected - disabled === numberIn(sum.match, 2);
  return { runner: "ctest", tests: found.tests, complete };
};

function statusOf(outcome: string): Status {
  if (outcome.trim() === "Passed") return "passed";
  return /\*\*\*(?:Skipped|Not Run \(Disabled\))/u.test(outcome) ? "skipped" : "failed";
}

const aborted = /^ *\d+\/\d+ Test +#\d+: (.+?) \.{3,}(.*?)\*\*\*(Timeout|Exception)/u;

/** Nothing for a test that merely failed. */
export const whyCtest: FailureReader = (lines) =>
  lines.flatMap((text) => {
    const [, name = "", words = "", mark] = aborted.exec(text) ?? [];
    if (mark === undefined) return [];
    return [failure(name, [mark === "Timeout" ? "timed out" : `crashed: ${words}`])];
  });
