// The log of varied tests is written beside the repository's code, which can add anything to it.
import { expect, it } from "vitest";
import { logMark, readLog } from "../../../../src/core/comparison/varied/results.ts";

const logOf = (...lines: readonly unknown[]): string =>
  lines.map((one) => logMark + (typeof one === "string" ? one : JSON.stringify(one))).join("\n");

it.each([
  ["late", "did not end in time"],
  ['["end", "1#0", 0, [[1, "cut', "crashed the process"],
])("takes a test that began, and the line `%s`, for one that %s", (last, text) => {
  const [found] = readLog(logOf(["begin", "1#0", 0], last)).repetitions.values();
  expect(found?.results).toMatchObject([{ place: 1, text, endsTest: true }]);
});

it("leaves out an input that is too large to vary, and one that is nested too deeply", () => {
  const inputs = [[1], Array(50_000).fill(1)].map((list) => [2, "", "/2#0", [list]]);
  const nested = `["end", "3#0", 0, [], [[2, "", "", ${"[".repeat(1e5)}${"]".repeat(1e5)}]], 0]`;
  const { repetitions } = readLog(logOf(["end", "1#0", 0, [], inputs, 0], nested));
  expect([...repetitions.values()]).toMatchObject([{ inputs: [{ given: [[1]] }] }]);
});
