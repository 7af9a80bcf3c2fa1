// What is taken from a job's log.
import { expect, it } from "vitest";
import { readJobLog } from "../../../src/features/red-ci/model/failure-logs.ts";

const step = (command: string, ...output: readonly string[]): string =>
  [`##[group]Run ${command}`, "env:", "  KEY: value", "##[endgroup]", ...output]
    .map((line) => `2026-01-02T03:04:05.1234567Z ${line}\r\n`)
    .join("");
const exit = "##[error]Process completed with exit code 1.";

it("takes the failing step, without its environment and the steps around it", () => {
  const log =
    step("npm ci", "Error: only a warning") +
    step("npm test", "✔ throws an Error", "\u001B[31m✖ adds\u001B[0m", exit) +
    step("upload", "##[error]No files were found");
  expect(readJobLog(log)).toEqual({
    excerpt: "Run npm test\n✔ throws an Error\n✖ adds\nProcess completed with exit code 1.",
    line: "✖ adds",
    cause: null,
  });
});

it("keeps the first failures and the end of a long step", () => {
  const many = (text: string) => Array.from({ length: 3000 }, (_, i) => `${text} ${i}`);
  const { excerpt } = readJobLog(step("t", ...many("ok"), ...many("FAIL"), "3000 failed", exit));
  expect(excerpt).toMatch(/^Run t\n…\nok 2999\nFAIL 0\n[^]*\n…\n[^]*\n3000 failed\n/u);
  expect(excerpt.length).toBeLessThanOrEqual(6000);
});

it.each([
  ["##[error]The runner has received a shutdown signal.", "machine"],
  ["npm error code ECONNRESET", null],
  ["##[error]The job has exceeded the maximum execution time of 5m0s", "time"],
  ["not ok 1 - the runner has received a shutdown signal", null],
  ["Error: connect ECONNRESET", null],
])("reads the cause of %s as %s", (line, cause) => {
  expect(readJobLog(step("t", line, exit)).cause).toBe(cause);
});

it("names a step's last line, and not its exit code, if no line names a failure", () => {
  expect(readJobLog(step("t", "Checking", "2 labels are missing", exit)).line).toBe(
    "2 labels are missing",
  );
});
