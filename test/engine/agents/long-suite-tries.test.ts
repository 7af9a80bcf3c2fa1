// Which files of a long pytest suite run in a try, and which for the winner.
import { expect, it } from "vitest";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { editsBetween } from "../../../src/core/patch/between.ts";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { tryTests } from "../../../src/engine/agents/solving/test-runs-in-tries.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { judgeWithinLimit } from "../../../src/engine/verification/verify-winner.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
import { workplace } from "./workplace.ts";

const [plain, typed] = ["def test_it(): pass\n", "- case: it\n  main: import lib\n"];
const far = pathAt("typesafety/test_far.yml");
const tree = treeOf({ "tests/test_a.py": plain, "tests/test_b.py": plain, [far]: typed });

function casesOf(path: string, text: string): readonly string[] {
  const group = path.replace(/\.py$/u, "").replaceAll("/", ".");
  if (text === "import absent") return [`<testcase classname="" name="${group}"><error/>`];
  return (text.match(/(?<=^def )test\w+|(?<=^- case: )\w+/gmu) ?? []).map(
    (name) =>
      `<testcase classname="${group}" name="${name}">${/control/u.test(name) ? "<failure/>" : ""}`,
  );
}

function repository(baseMs: number, needsAllFiles = false, terms = {}) {
  let [farRuns, now] = [0, 0];
  const ran: string[] = [];
  async function runTests(job: SandboxJob) {
    farRuns += Number(job.tree.has(far));
    if (needsAllFiles && !job.tree.has(far))
      return { kind: "finished", code: 2, output: "", ms: 1 } as const;
    const cases = [...job.tree].flatMap(([path, { content }]) => casesOf(path, String(content)));
    ran.push(...cases);
    const body = cases.map((one) => `${one.replace("NOW", `${(now += 1)}`)}</testcase>`).join("");
    const totals = `tests="${cases.length}" failures="${body.split("/>").length - 1}"`;
    const suite = `<testsuite name="pytest" ${totals}>${body}</testsuite>`;
    const output = `<?xml version="1.0" encoding="utf-8"?><testsuites>${suite}</testsuites>`;
    return { kind: "finished", code: Number(body.includes("/>")), output, ms: 1 } as const;
  }
  const time = { baseMs, limitMs: 600_000 };
  const test = { command: "pytest", source: "", build: null, time, ...terms };
  const counts = { passed: 3, failed: 0, skipped: 0 };
  const run = withBaseFindings(workplace().run, { test, counts, red: [], lines: [], warnings: [] });
  const sandbox = openRunSandboxes({ run: runTests })(run, () => {});
  const runsOf = (name: string) => ran.filter((one) => one.includes(`"${name}"`)).length;
  return { run, tree, sandbox, farRuns: () => farRuns, runsOf };
}

const create = (path: string, text: string) => [
  { kind: "create", path: pathAt(path), text } as const,
];
const [code, unit, own] = [
  create("typesafety/test_new.yml", typed),
  { outdated: [] },
  "tests/test_own.py",
];

it("runs other cases in YAML only on the base and on the winner", async () => {
  const [place, tests] = [repository(500_000), create(own, plain)];
  const { fresh } = await tryTests(place, unit, code, tests);
  expect(fresh.toSorted()).toEqual([`${own} > test_it`, "typesafety/test_new.yml > it"]);
  expect(place.farRuns()).toBe(0);
  const changed = treeAfterEdits(tree, [...code, ...tests]);
  const elected = { paths: [pathAt(own)], names: fresh };
  const candidate = { ...unit, base: tree, tree: changed, elected, runs: 3 };
  const { verdict } = await judgeWithinLimit(place.run, candidate, place.sandbox, [own]);
  expect([verdict, place.farRuns()]).toEqual(["passed", 2]);
});

it.each([
  [500_000, 0],
  [10_000, 2],
])("refuses a file that does not load; a suite of %i ms runs %i times", async (baseMs, runs) => {
  const place = repository(baseMs);
  const { broken } = await tryTests(place, unit, code, create(own, "import absent"));
  expect([broken, place.farRuns()]).toEqual([expect.stringContaining("does not load"), runs]);
});

it.each([
  [false, []],
  [true, ["waits for the whole test suite, which takes minutes"]],
])(
  "waits for a long suite, and says so, only if no part of it works: %s",
  async (needsAll, said) => {
    const steps: string[] = [];
    const onStep = (step: string) => void steps.push(step);
    const place = { ...repository(500_000, needsAll), onStep };
    const { broken } = await tryTests(place, unit, code, create("tests/rows.json", "[]"));
    expect([broken, steps]).toEqual([null, said]);
  },
);

it.each([
  ["holds the time is neither lost nor new", "test_at_NOW", "test_at_NOW", []],
  ["gets another number by an edit is lost", "test_at_1", "test_at_2", ["test_at_1"]],
])("a test whose name %s", async (_, before, after, lost) => {
  const path = pathAt("tests/test_a.py");
  const place = { ...repository(1000), tree: treeOf({ [path]: `def ${before}(): pass\n` }) };
  const edits = editsBetween(place.tree, treeOf({ [path]: `def ${after}(): pass\n${plain}` }));
  const tried = await tryTests(place, unit, code, edits);
  expect(tried.lost).toEqual(lost.map((name) => `${path} > ${name}`));
  expect(tried.fresh.filter((name) => name.includes("test_at"))).toHaveLength(lost.length);
});

it.each([
  ["long", {}],
  ["too long to run whole", { part: { charsMax: 1 } }],
])(
  "runs an untouched case of an edited file only on the base and the winner: %s",
  async (_, terms) => {
    const path = pathAt("tests/test_a.py");
    const old = `${plain}def test_old(): pass\ndef test_changed(): pass\n`;
    const now = `${old.replace("changed(): pass", "changed(): 1")}def test_new(): pass\n`;
    const base = treeOf({ [path]: old, "tests/test_b.py": plain });
    const place = { ...repository(500_000, false, terms), tree: base };
    const tests = editsBetween(base, treeOf({ [path]: now, "tests/test_b.py": plain }));
    const source = create("lib.py", "limit = 1\n");

    await tryTests(place, unit, source, [], [path], tests);
    expect(place.runsOf("test_changed")).toBeGreaterThan(0);
    const { fresh, lost } = await tryTests(place, unit, source, tests);
    expect([fresh, lost, place.runsOf("test_old")]).toEqual([[`${path} > test_new`], [], 0]);

    const [elected, changed] = [{ paths: [path], names: fresh }, treeAfterEdits(base, tests)];
    const candidate = { ...unit, base, tree: changed, elected, runs: 3 };
    const { verdict } = await judgeWithinLimit(place.run, candidate, place.sandbox, [path]);
    expect([verdict, place.runsOf("test_old")]).toEqual(["passed", 2]);
  },
);
