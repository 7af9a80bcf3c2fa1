// Which cases of a Go package run between the whole suite on the base and that on the winner.
import { expect, it } from "vitest";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { textAt, type Tree } from "../../../src/core/tree.ts";
import {
  deletionsToNarrow,
  testsNear,
  withoutCases,
} from "../../../src/core/verify/affected-tests.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { tryTests } from "../../../src/engine/agents/solving/test-runs-in-tries.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { judgeWithinLimit } from "../../../src/engine/verification/verify-winner.ts";
import { pathAt } from "../../core/patch/trees.ts";
import { workplace } from "./workplace.ts";

const cases = (...names: string[]) =>
  names.map((one) => `func Test${one}(t *testing.T) {}\n`).join("");
const casesIn = (tree: Tree) =>
  [...tree.values()]
    .flatMap(({ content }) => String(content).match(/(?<=^func Test)\w+/gmu) ?? [])
    .sort();
const [a, b, fixture] = ["p/alpha_test.go", "p/beta_test.go", "p/testdata/new/input.txt"];
const files = { [a]: cases("A"), [b]: cases("B"), "q/c_test.go": cases("C") };

function narrow(more: Record<string, string>, wanted = a) {
  const { tree } = workplace({ files: { ...files, ...more } });
  return withoutCases(tree, deletionsToNarrow({ base: tree, tree }, [wanted], [], "go test"));
}

it("keeps the helpers and strings of the package's other files, without their cases", () => {
  const rest = `func TestMain(m *testing.M) {}\nvar source = \`\n${cases("Quoted")}\`\n`;
  const tree = narrow({ [b]: cases("B") + rest });
  expect(textAt(tree, pathAt(b))).toBe(`func _TestB(t *testing.T) {}\n${rest}`);
});

it.each<[string, Record<string, string>, string]>([
  ["another test starts", { [a]: `${cases("A")}var flag = "-test.run=TestB"` }, a],
  [
    "reads a wanted table",
    { [a]: `${cases("A")}var (\n\trows = 1\n)`, [b]: `${cases("B")}rows` },
    a,
  ],
  ["runs a suite", { [b]: "func TestB(t *testing.T) { RunSpecs(t) }" }, a],
  ["may use a wanted helper", { "p/util_test.go": "func help() {}" }, "p/util_test.go"],
  ["may read a wanted fixture", { [fixture]: "" }, fixture],
  ["is itself a fixture", { [b]: "", "p/testdata/x_test.go": cases("B") }, a],
])("keeps a case that %s", (_, more, wanted) => {
  expect(casesIn(narrow(more, wanted))).toEqual(["A", "B"]);
});

it("counts only the nearest files of a package as near", () => {
  const { tree } = workplace({ files });
  const change = { base: tree, tree, changed: [pathAt("p/alpha.go")] };
  expect(testsNear(change, null, { baseMs: 60_000 })).toEqual([a]);
});

const secondsOf = (name: string) => (name === "Slow" ? 90 : 0);

/** One file holds a quick case and a slow one. The reader has a subtest for the new fixture. */
function repository(reader: string) {
  const runs: string[][] = [];
  async function runTests({ tree }: SandboxJob) {
    const names = [...casesIn(tree)];
    if (tree.has(pathAt(fixture)) && names.includes(reader)) names.push(`${reader}/new`);
    runs.push(names);
    const lines = names.flatMap((name) => [
      `=== RUN   Test${name}`,
      `--- ${/Control/u.test(name) ? "FAIL" : "PASS"}: Test${name} (${secondsOf(name)}.00s)`,
    ]);
    const code = Number(names.some((name) => /Control/u.test(name)));
    const output = [...lines, code ? "FAIL\tp\t1s" : "PASS\nok  \tp\t1s"].join("\n");
    return { kind: "finished", code, output, ms: 1 } as const;
  }
  const place = workplace({ files: { [a]: cases("Quick", "Slow") } });
  const sandbox = openRunSandboxes({ run: runTests })(place.run, () => {});
  return { ...place, sandbox, slowRuns: () => runs.filter((one) => one.includes("Slow")).length };
}

const create = (path: string) => [{ kind: "create", path: pathAt(path), text: "x\n" } as const];
const [code, tests, unit] = [create("p/new.go"), create(fixture), { outdated: [] }];

it("runs a slow case only on the base and on the winner", async () => {
  const place = repository("Quick");
  await tryTests(place, unit, code, [], [a]);
  const { fresh } = await tryTests(place, unit, code, tests);
  expect([fresh, place.slowRuns()]).toEqual([["p > TestQuick > new"], 1]);
  const tree = treeAfterEdits(place.tree, [...code, ...tests]);
  const elected = { paths: [pathAt(fixture)], names: fresh };
  const candidate = { ...unit, base: place.tree, tree, elected, runs: 3 };
  const { verdict } = await judgeWithinLimit(place.run, candidate, place.sandbox);
  expect([verdict, place.slowRuns()]).toEqual(["passed", 2]);
});

it("runs a slow case where the author's tests show nothing without it", async () => {
  const { fresh } = await tryTests(repository("Slow"), unit, code, tests);
  expect(fresh).toEqual(["p > TestSlow > new"]);
});

it("runs a slow case where the author edits existing tests", async () => {
  const place = repository("Quick");
  await tryTests(place, unit, code, [], [a], [{ kind: "delete", path: pathAt(a) }]);
  expect(place.slowRuns()).toBe(2);
});
