// Which results of a setup agent's recipe are better than those without it.
import { expect, it } from "vitest";
import { isImprovement } from "../../../src/features/setup-agent/model.ts";

const whole = (passed: number, failed: number, more = {}) => ({
  test: { command: "pytest", source: "a test", build: null, ...more },
  counts: { passed, failed, skipped: 0 },
});
const sample = (passed: number, failed: number) => whole(passed, failed, { part: { charsMax: 1 } });

it.each([
  ["a suite that now finishes and passes", true, whole(500, 1)],
  ["a sample with fewer failures", true, sample(28, 2)],
  ["a suite that finishes because its tests fail early", false, whole(100, 400)],
  ["fewer tests than the sample had", false, whole(10, 0)],
  ["an exit code", false, whole(1, 0, { byExitCode: true })],
])("takes %s as better than a failing sample of a long suite: %s", (_, isBetter, after) => {
  expect(isImprovement(after, sample(20, 10))).toBe(isBetter);
});
