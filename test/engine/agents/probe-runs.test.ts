// How often a probe runs on an examined patch.
import { expect, it } from "vitest";
import { markLines } from "../../../src/core/comparison/coverage.ts";
import { compareTrees } from "../../../src/core/comparison/undo-one-edit.ts";
import {
  findUnreached,
  observeSteadily,
  type Side,
} from "../../../src/engine/agents/examining/run-probes.ts";
import { javascriptHarness } from "../../../src/languages/javascript/scripts.ts";
import { rowMark } from "../../../src/languages/scripts.ts";
import { syntax } from "../../core/context/repository.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const path = pathAt("a.js");
const treeWith = (value: number) => treeOf({ [path]: `function f() {\n  return ${value};\n}\n` });
const [base, tree] = [treeWith(1), treeWith(2)];
const probe = { script: "", harness: javascriptHarness(path, tree) };

it.each([
  ["gives the same", { 1: "2", marked: "2" }, "2", 1],
  ["changes the result", { 1: "2", marked: "3", 2: "2" }, "2", 1],
  ["shows noise", { 1: "2", marked: "3", 2: "4" }, null, 1],
  ["is left out", { 1: "2", marked: "", 2: "2" }, "2", 0],
])("runs a third time unless the marked run agrees: it %s", async (_, given, result, files) => {
  const [results, runs] = [new Map(Object.entries(given)), new Set<string>()];
  const command: Side["sandbox"]["command"] = async (job, time) => {
    const run = job.isDispensable ? "marked" : String(time);
    runs.add(run);
    const value = results.get(run);
    const output = value ? `${rowMark}input "f()"\n${rowMark}result "${value}"\n` : "";
    return { kind: "finished", code: 0, output, ms: 1 };
  };
  const marked = markLines(compareTrees(base, tree, [path]), syntax);
  const version = { tree, sandbox: { command }, marked };
  const rows = await observeSteadily(probe, version, { tree: base, sandbox: { command } });
  expect(rows).toMatchObject([{ input: "f()", result }]);
  expect((await findUnreached([probe], version)) ?? []).toHaveLength(files);
  expect(runs).toEqual(new Set(results.keys()));
});
