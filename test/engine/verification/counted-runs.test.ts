// Which jobs the status counts as full test runs.
import { expect, it } from "vitest";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import type { TestCommand } from "../../../src/core/verify/test-command-order.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { workplace } from "../agents/workplace.ts";

const passed = { kind: "finished", code: 0, output: "", ms: 1 } as const;
const [base, change] = [treeOf({ "a.js": "1" }), treeOf({ "a.js": "2" })];

function counting(more: Partial<TestCommand>, ...outcomes: SandboxOutcome[]) {
  const test = { command: "node --test", source: "", build: null, ...more };
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const run = withBaseFindings(workplace().run, { test, counts, red: [], lines: [], warnings: [] });
  let count = 0;
  const sandboxOf = openRunSandboxes({ run: async () => outcomes.shift() ?? passed });
  return { sandbox: sandboxOf(run, () => (count += 1)), count: () => count };
}

it.each([
  ["change", 3],
  ["part", 0],
] as const)("counts the repeats after a time limit in the scope %s as %i", async (scope, runs) => {
  const { sandbox, count } = counting({}, { kind: "limit", which: "wall", output: "", ms: 1 });
  await sandbox.tests(change, 1, scope, base);
  expect(count()).toBe(runs);
});

it("counts the whole test script, and none of its other steps", async () => {
  const script = { whole: { command: "npm test", source: "" }, steps: [] };
  const { sandbox, count } = counting({ script });
  await sandbox.step("npm test", change, 1);
  await sandbox.step("tsc", change, 1);
  expect(count()).toBe(1);
});

it("does not count the sample of a suite that is too long", async () => {
  const { sandbox, count } = counting({ part: { charsMax: 100, isInWorkflows: false } });
  await sandbox.tests(base, 1, "base");
  expect(count()).toBe(0);
});
