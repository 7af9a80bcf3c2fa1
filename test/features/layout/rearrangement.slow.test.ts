// What the agents of a rearrangement hand in, read and are told.
import { expect, it } from "vitest";
import { foldMovedBlocks, numberedDiff } from "../../../src/core/comparison/readable-diff.ts";
import { assert } from "../../../src/core/kernel.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { treeOf } from "../../core/patch/trees.ts";
import {
  ask,
  coding,
  examining,
  fenced,
  inSandbox,
  patchOf,
  probing,
  source,
  swap,
  votingOn,
} from "../../engine/agents/workplace.ts";

const sandboxed = await inSandbox();
const unit = { duty: { kind: "refactoring" }, mechanical: 30, tests: [] } as const;

const roundWith = (steps: number): string =>
  [
    "export function round(x) {",
    "  if (x > -5) return Math.round(x);",
    ...Array.from(
      { length: steps },
      (_, n) => `  x = Math.min(x, Number.MAX_SAFE_INTEGER - ${n});`,
    ),
    "  return Math.round(x);",
    "}",
  ].join("\n");
const sceneOf = (code: string) => ({ unit, files: { [source]: `${code}\n` } });
const moving = (code: string, to = code): string =>
  `${swap('export { round } from "./steps.mjs";', code)}@@ src/steps.mjs new\n${fenced(to)}`;

const long = sandboxed(sceneOf(roundWith(2000)));
function moveByShell(change: string) {
  const lines = [
    `sed '${change}' ${source} > src/steps.mjs`,
    `echo 'export { round } from "./steps.mjs";' > ${source}`,
  ];
  return ask(
    long,
    coding,
    `SHELL\n${fenced(lines.join("\n"))}`,
    "ANSWER\nsummary: Moved.",
    "ANSWER as it is",
  );
}

it.skipIf(!isolates)("accepts 2,000 moved lines, and shows voters the changed one", async () => {
  const { answer, told } = await moveByShell("s/- 1900/+ 1900/");
  assert(answer.kind === "code", told.join());
  expect([...answer.flags, ...answer.warned]).not.toContain("large");
  const [seen] = (await ask(long, votingOn(answer), "TASKS\nCall it.", "approve")).told;
  expect(seen).toMatch(/\[moved with the next 1901 lines\]\n1903 \+.* \+ 1900/u);
});

it.skipIf(!isolates)("refuses as many lines that are written anew", async () => {
  const { answer, told } = await moveByShell("s/min/max/");
  expect(told[1]).toMatch(/Avoid these red flags:\nshrink\n/u);
  expect(answer.kind).toBe("spoiled");
});

it.each([
  ["a block that is indented as a whole", "  if a:\n    b\n\n    c\n", 2],
  ["no block whose nesting changes", "if a:\n  b\n\nc\n", 0],
  ["only one of two copies", "if a:\n  b\n\n  c\n".repeat(2), 2],
])("folds %s", (_, moved, folds) => {
  const before = treeOf({ "a.py": "if a:\n  b\n\n  c\n" });
  const diff = numberedDiff(before, changesBetween(before, treeOf({ "b.py": moved })));
  expect(foldMovedBlocks(diff).match(/\[moved/gu) ?? []).toHaveLength(folds);
});

it.skipIf(!isolates)("has the examiner probe the moved lines that have not run", async () => {
  const code = roundWith(10);
  const { answer, told } = await ask(
    sandboxed(sceneOf(code)),
    examining(patchOf(moving(code))),
    probing("round(1)"),
    "ANSWER as it is",
    probing("round(-9)"),
    "ANSWER as it is",
  );
  expect(told[1]).toMatch(/calls run \d+% of its lines[^]*src\/steps.mjs:3-13/u);
  expect(answer).toMatchObject({ examination: { comparison: { reachedPercent: 100 } } });
});

it.skipIf(!isolates)("tells the examiner of a changed result", async () => {
  const code = roundWith(1);
  const task = examining(patchOf(moving(code, code.replace("min", "max"))));
  const { told } = await ask(
    sandboxed(sceneOf(code)),
    task,
    probing("round(-9)"),
    "ANSWER as it is",
    "ANSWER as it is",
  );
  expect(told[1]).toContain("today's results again:\nround(-9)\n  today: -9");
});
