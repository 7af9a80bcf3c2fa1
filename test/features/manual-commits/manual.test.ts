// Red flags on what a person changed.
import { expect, it } from "vitest";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { treeOf } from "../../core/patch/trees.ts";
import {
  agents,
  imports,
  source,
  suite,
  testCase,
  workplace,
} from "../../engine/agents/workplace.ts";

const code = (line: string): string =>
  `export function round(x) {\n  ${line}\n  return Math.round(x);\n}\n`;

it.each([
  [[], { [source]: code("x += 0;"), "test/more.test.mjs": imports + testCase("two", 2, 2) }],
  [["breakpoint"], { [source]: code("debugger;") }],
  [expect.arrayContaining(["test-weakened"]), { [suite]: imports }],
])("a person may change code and tests, and each is checked by its rules: %#", (ids, files) => {
  const place = workplace();
  const changes = changesBetween(place.tree, new Map([...place.tree, ...treeOf(files)]));
  expect(agents.flag(0, changes, place).map(({ id }) => id)).toEqual(ids);
});
