// A verification runs the affected tests first, and passes nothing without the whole suite.
import { expect, it } from "vitest";
import { textAt, type Tree } from "../../../src/core/tree.ts";
import type { RunTests } from "../../../src/engine/verification/suite-run.ts";
import { judgeCandidate } from "../../../src/engine/verification/verify-winner.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const file = (name: string) => `test/${name}.test.js`;
const filesOf = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [file(name), 'test("it", f);\n']));
const deleting = (...names: string[]) =>
  names.map((name) => ({ path: pathAt(file(name)), entry: null }));

type Passes = (name: string, run: { tree: Tree; time: number; isBase: boolean }) => boolean;

/**
 * Each file is one test. Like the engine's sandbox, it runs nothing twice.
 * @param forgesIn the test whose call makes the changed code print a report of its own.
 * @param more further affected files, which report nothing.
 */
async function judged(passes: Passes, forgesIn = "", more: string[] = []) {
  const runs = new Set<string>();
  const tests: RunTests = (tree, time) => {
    const names = ["near", "far", "own"].filter((name) => tree.has(pathAt(file(name))));
    const isBase = textAt(tree, pathAt("src/a.js")) === "old";
    const isControl = [...tree.values()].some((one) => String(one.content).includes("control"));
    runs.add(`${isControl ? "control" : isBase ? "base" : "change"} ${time}: ${names.join(" ")}`);
    const fails = (name: string): boolean =>
      (isControl && (isBase || !names.includes(forgesIn))) || !passes(name, { tree, time, isBase });
    const lines = names.map((name, i) => `${fails(name) ? "not " : ""}ok ${i + 1} - ${name}`);
    const output = [...lines, `1..${names.length}`, "# duration_ms 1", ""].join("\n");
    return Promise.resolve({ kind: "finished", code: names.some(fails) ? 1 : 0, output, ms: 1 });
  };
  const candidate = {
    base: treeOf({ "src/a.js": "old", ...filesOf("near", "far", ...more) }),
    tree: treeOf({ "src/a.js": "new", ...filesOf("near", "far", "own", ...more) }),
    elected: { paths: [pathAt(file("own"))], names: ["own"] },
    outdated: [],
    runs: 3,
    deletions: { unaffected: deleting("far"), others: deleting("near", "far") },
  };
  return { ...(await judgeCandidate(candidate, tests)), runs: [...runs] };
}

it("runs the whole suite once on a change that passes", async () => {
  expect(await judged(() => true)).toMatchObject({
    verdict: "passed",
    tests: 3,
    runs: [
      "base 1: near far",
      "change 1: near own",
      "change 1: near far own",
      "change 1: own",
      "change 2: own",
      "change 3: own",
      "control 1: near own",
    ],
  });
});

it("does not run the affected tests apart where they are most of the suite", async () => {
  const { verdict, runs } = await judged(() => true, "", ["more"]);
  expect(verdict).toBe("passed");
  expect(runs.filter((run) => run.includes("near"))).toEqual([
    "base 1: near far",
    "change 1: near far own",
    "control 1: near far own",
  ]);
  const breaksFar: Passes = (name, { isBase }) => isBase || name !== "far";
  expect(await judged(breaksFar, "", ["more"])).toMatchObject({ verdict: "failed", missed: true });
});

it("refuses a change that breaks an affected test without the whole suite", async () => {
  const { runs, ...said } = await judged((name, { isBase }) => isBase || name !== "near");
  expect(said).toEqual({ verdict: "failed", because: expect.stringContaining("near"), tests: 2 });
  expect(runs.filter((run) => run.includes("far"))).toEqual(["base 1: near far"]);
});

it("refuses a change that breaks any other test, and says that tries missed it", async () => {
  expect(await judged((name, { isBase }) => isBase || name !== "far")).toMatchObject({
    verdict: "failed",
    because: expect.stringContaining("failed: far"),
    missed: true,
  });
});

it.each(["near", "own"])("passes where the test %s needs the other files", async (needy) => {
  const said = await judged((name, { tree }) => name !== needy || tree.has(pathAt(file("far"))));
  expect(said.verdict).toBe("passed");
});

it("still finds a new test that is flaky", async () => {
  const { because } = await judged((name, { time }) => name !== "own" || time !== 3);
  expect(because).toContain("differ in its own tests: own");
});

it.each(["own", "near"])("finds a report that is forged when the test %s runs", async (name) => {
  expect((await judged(() => true, name)).because).toContain("does not come from them");
});
