// Reads Maven's surefire with -Dsurefire.reportFormat=plain: a line for each test, sums by module.
import { asserted, failure, parts, type FailureReader } from "../../core/test-output/failure.ts";
import {
  collect,
  nested,
  numberIn,
  type Reader,
  type Status,
} from "../../core/test-output/reader.ts";

const line =
  /^\[\w+\] (\S+)\.(\S(?:.*?[^ ])??) +(?:-- )?Time elapsed: [\d.,]+ s(?: <<< (FAILURE|ERROR)!)?$/u;
const sums =
  /^\[\w+\] Tests run: (\d+), Failures: (\d+), Errors: (\d+), Skipped: (\d+)(?:, Flakes: \d+)?$/u;
const rerun = /^\[\w+\] +Run 2: /u;

type Result = readonly [name: string, status: Status];

/**
 * Skipped tests have a count and no name. Without the plain format only failing tests are named:
 * then nothing is. Surefire's XML reports take precedence where they are printed too.
 */
export const readSurefire: Reader = (lines, whole) => {
  if (!lines.some((text) => sums.test(text))) return null;
  if (whole.some((text) => text.startsWith("<testsuite "))) return null;
  const found = collect();
  let results: Result[] = [];
  let hasReruns = false;
  let complete = true;
  for (const text of lines) {
    const [, group, name = "", mark] = line.exec(text) ?? [];
    if (group !== undefined) {
      results.push([[...group.split(/[.$]/u), name].join(nested), mark ? "failed" : "passed"]);
    }
    hasReruns ||= rerun.test(text);
    const sum = sums.exec(text);
    if (!sum) continue;
    // A test that ran again has the result of its last attempt.
    if (hasReruns) results = [...new Map(results)];
    for (const [test, status] of results) found.add([test], status);
    const failed = results.filter(([, status]) => status === "failed");
    complete &&= results.length + numberIn(sum, 4) === numberIn(sum, 1);
    complete &&= failed.length === numberIn(sum, 2) + numberIn(sum, 3);
    [results, hasReruns] = [[], false];
  }
  complete &&= results.length === 0;
  return { runner: "surefire", tests: complete ? found.tests : new Map(), complete };
};

const title = /^\[\w+\] (\S.*?) +-- Time elapsed: [\d.]+ s <<< (FAILURE|ERROR)!/u;

/** A failed assertion is a FAILURE, anything else an ERROR; its stack ends with an empty line. */
export const whySurefire: FailureReader = (lines) =>
  parts(
    lines,
    (line) => {
      const [, name, word = ""] = title.exec(line) ?? [];
      return name === undefined ? null : { name, word };
    },
    (line) => line === "",
  ).map(({ head, lines: own }) => {
    const test = head.name.replace(/^[\w.$]+/u, (path) => path.split(/[.$]/u).join(nested));
    return failure(test, head.word === "FAILURE" ? [asserted, ...own] : own);
  });
