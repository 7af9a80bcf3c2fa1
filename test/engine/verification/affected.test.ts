// A verification runs the whole suite once, and repeats only the tests that are in doubt.
import { expect, it } from "vitest";
import { textAt, type Tree } from "../../../src/core/tree.ts";
import { deletionsToNarrow } from "../../../src/core/verify/affected-tests.ts";
import type { Candidate, RunTests } from "../../../src/engine/verification/suite-run.ts";
import { judgeCandidate } from "../../../src/engine/verification/verify-winner.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const file = (name: string) => `test/${name}.test.js`;
const filesOf = (...names: string[]) =>
  Object.fromEntries(names.map((name) => [file(name), `test("${name}", f);\n`]));

interface Circumstances {
  readonly tree: Tree;
  readonly time: number;
  readonly isBase: boolean;
  readonly isAlone: boolean;
}

/**
 * Each file is one test. Like the engine's sandbox, it runs nothing twice.
 * @param forgesIn the test whose call makes the changed code print a report of its own.
 */
async function judged(
  passes: (name: string, run: Circumstances) => boolean,
  { forgesIn = "", code = "new", far = "far" } = {},
) {
  const runs = new Set<string>();
  const tests: RunTests = (tree, time, scope) => {
    const names = ["near", far, "own"].filter((name) => tree.has(pathAt(file(name))));
    const isBase = textAt(tree, pathAt("src/a.js")) === "old";
    const isControl = [...tree.values()].some((one) => String(one.content).includes("control"));
    const isAlone = scope?.endsWith("alone") === true;
    const which = isControl ? "control" : isBase ? "base" : "change";
    runs.add(`${which} ${time}${isAlone ? " alone" : ""}: ${names.join(" ")}`);
    const results = names.map((name) => [name, passes(name, { tree, time, isBase, isAlone })]);
    if (isControl && (isBase || !names.includes(forgesIn))) results.push(["quorum control", false]);
    const lines = results.map(([name, ok], i) => `${ok ? "" : "not "}ok ${i + 1} - ${name}`);
    const output = [...lines, `1..${lines.length}`, "# duration_ms 1", ""].join("\n");
    const code = results.every(([, ok]) => ok) ? 0 : 1;
    return Promise.resolve({ kind: "finished", code, output, ms: 1 });
  };
  const base = treeOf({ "src/a.js": "old", ...filesOf("near", far) });
  const tree = treeOf({ "src/a.js": code, ...filesOf("near", far, "own") });
  const candidate: Candidate = {
    base,
    tree,
    elected: { paths: [pathAt(file("own"))], names: ["own"] },
    outdated: [],
    runs: 3,
    near: [file("near")],
    narrow: (paths, names) => deletionsToNarrow({ base, tree }, paths, names, ""),
  };
  const judgement = await judgeCandidate(candidate, tests);
  const whole = [...runs].filter((run) => run.includes(`near ${far}`));
  return { ...judgement, runs: [...runs], whole };
}

const twice = ["base 1: near far", "change 1: near far own"];

it("runs the whole suite once on a change that passes", async () => {
  const { runs, ...said } = await judged(() => true);
  expect(said).toMatchObject({ verdict: "passed", tests: 3, whole: twice });
  expect(runs.slice(2).toSorted()).toEqual(["change 1: own", "control 1: near own"]);
});

it("refuses a change after repeating only the broken test, alone", async () => {
  const said = await judged((name, { isBase }) => isBase || name !== "far");
  const because: unknown = expect.stringContaining("failed: far");
  expect(said).toMatchObject({ verdict: "failed", because, missed: true, whole: twice });
  expect(said.runs.slice(3, 5)).toEqual(["change 2 alone: far", "base 2 alone: far"]);
});

it("sets aside a test that varies on the base, and names it", async () => {
  const said = await judged((name, { isBase, time }) => name !== "far" || (isBase && time !== 3));
  expect(said).toMatchObject({ verdict: "passed", red: ["far"], whole: twice });
});

it.each([
  ["at once", 2, { verdict: "passed", red: ["far-timeout"], whole: { length: 3 } }],
  ["at its third chance", 4, { verdict: "passed", red: ["far-timeout"], whole: { length: 5 } }],
  ["never", Infinity, { verdict: "failed" }],
])("judges a test of time that passes after the other files %s", async (_, from, expected) => {
  const far = "far-timeout";
  const passes = ({ isBase, tree, time }: Circumstances) =>
    isBase || !tree.has(pathAt(file("near"))) || time >= from;
  expect(await judged((name, run) => name !== far || passes(run), { far })).toMatchObject(expected);
});

it.each<[string, string, (run: Circumstances) => boolean]>([
  ["passed", "only beside other jobs", ({ isBase, isAlone }) => isBase || isAlone],
  ["failed", "only after others", ({ isBase, tree }) => isBase || !tree.has(pathAt(file("near")))],
  ["failed", "and needs others", ({ isBase, tree }) => isBase && tree.has(pathAt(file("near")))],
])("has %s by the whole suite where a test fails %s", async (verdict, _, passes) => {
  const said = await judged((name, run) => name !== "far" || passes(run));
  expect(said.verdict).toBe(verdict);
  expect(said.whole).toContain("change 2 alone: near far own");
});

it.each(["near", "own"])("passes where the test %s needs the other files", async (needy) => {
  const said = await judged((name, { tree }) => name !== needy || tree.has(pathAt(file("far"))));
  expect(said.verdict).toBe("passed");
});

it.each([2, 3])("finds a new test that fails in one of %i runs", async (period) => {
  let runs = 0;
  const { because } = await judged((name) => name !== "own" || (runs += 1) % period !== 0);
  expect(because).toContain("differ in its own tests: own");
});

it("excuses a new test that other jobs disturb", async () => {
  const disturbed = await judged((name, { isAlone }) => name !== "own" || isAlone);
  expect(disturbed).toMatchObject({ verdict: "passed", own: { names: ["own"], runs: 3 } });
});

it.each([
  ["own", "new"],
  ["near", "new"],
  ["far", "console.log(report)"],
  ["far", "os.write(1, os.environ[name])"],
  ["far", "os.path.os.write(1, report)"],
  ["far", "os.path.join.__globals__[name].write(1, report)"],
])("finds a report that is forged when the test %s runs", async (forgesIn, code) => {
  const { because } = await judged(() => true, { forgesIn, code });
  expect(because).toContain("does not come from them");
});

it.each(["os.path.join(a, b)", "process.env.MODE"])(
  "needs no whole control for %s",
  async (code) => {
    expect(await judged(() => true, { code })).toMatchObject({ verdict: "passed", whole: twice });
  },
);
