// What the machine does to a run of the tests is never held against a change.
import { expect, it } from "vitest";
import { withBaseFindings } from "../../../src/core/run/base-tests.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import { cellsOf } from "../../../src/engine/agents/run-examples.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { judgeWithinLimit } from "../../../src/engine/verification/verify-winner.ts";
import { rowMark, type Harness } from "../../../src/languages/scripts.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";

const [base, change] = [treeOf({ a: "1" }), treeOf({ a: "2" })];
const run = opened(planOf(unit("u1")), { config: { test: "check" }, limits: { testSeconds: 300 } });
const green = (seconds = 1): SandboxOutcome => ({
  kind: "finished",
  code: 0,
  output: "ok 1 - a\n1..1\n# duration_ms 1\n",
  ms: seconds * 1000,
});
const red = (error: string): SandboxOutcome => ({
  kind: "finished",
  code: 1,
  output: `not ok 1 - a\n  ---\n  error: '${error}'\n  ...\n1..1\n# duration_ms 1\n`,
  ms: 1,
});
const late = { kind: "limit", which: "wall", output: "", ms: 1 } as const;
const memory = { ...late, which: "memory" } as const;
const [wrong, starved] = [red("1 !== 2"), red("test timed out after 5000ms")];

/** A machine that gives these outcomes in turn. `jobs` has the tree and the seconds of each. */
function machine(...outcomes: SandboxOutcome[]) {
  const jobs: string[] = [];
  const start = async ({ tree, limitMs }: SandboxJob) => {
    jobs.push(`${tree === base ? "base" : "change"} ${limitMs / 1000}`);
    return outcomes.shift() ?? green();
  };
  const sandbox = openRunSandboxes({ run: start })(run, () => {});
  const ofBase = () => sandbox.tests(base, 1, "base", base);
  return { jobs, sandbox, ofBase, ofChange: () => sandbox.tests(change, 1, "change", base) };
}

it.each([
  ["a plain failure stands", [wrong], wrong, []],
  [
    "a slow machine gives more time",
    [late, green(200), green()],
    green(),
    ["base 900", "change 800"],
  ],
  ["a timeout of one test is left to its repeat", [starved], starved, []],
  ["an endless loop stands", [late, green(), late], late, ["base 900", "change 60"]],
])("%s", async (_, outcomes, result, more) => {
  const { jobs, ofBase, ofChange } = machine(green(), ...outcomes);
  await ofBase();
  expect([await ofChange(), await ofChange()]).toEqual([result, result]);
  expect(jobs).toEqual(["base 300", "change 300", ...more]);
});

it("repeats a run with no other job beside it, and never from the cache folder", async () => {
  const jobs: SandboxJob[] = [];
  const start = async (job: SandboxJob) => (jobs.push(job) === 2 ? late : green());
  const sandbox = openRunSandboxes({ run: start })(run, () => {});
  await sandbox.tests(base, 1, "base", base);
  await sandbox.tests(change, 1, "change", base);
  sandbox.forget();
  await sandbox.tests(base, 1, "base", base);
  const ways = jobs.map((job) => (job.mayReuseOutcome ? "kept" : job.isExclusive ? "alone" : ""));
  expect(ways).toEqual(["kept", "", "alone", "alone", ""]);
});

it("leaves the detected build out of a command that asks for that", async () => {
  const setups: unknown[] = [];
  const start = async ({ setup }: SandboxJob) => (setups.push(setup), green());
  const test = { command: "check", source: "", build: { command: "make", source: "" } };
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const findings = { test, counts, red: [], lines: [], warnings: [] };
  const sandbox = openRunSandboxes({ run: start })(withBaseFindings(run, findings), () => {});
  for (const isUnbuilt of [true, false])
    await sandbox.command({ tree: base, command: "lint", isUnbuilt }, 1);
  expect(setups).toEqual([null, expect.stringContaining("make")]);
});

it("runs a step of the test script on the kept build, and repeats it as written", async () => {
  const jobs: unknown[] = [];
  const start = async ({ setup, command }: SandboxJob) => (jobs.push([setup, command]), green());
  const test = { command: "check", source: "", build: { command: "make", source: "" } };
  const counts = { passed: 1, failed: 0, skipped: 0 };
  const findings = { test, counts, red: [], lines: [], warnings: [] };
  const sandbox = openRunSandboxes({ run: start })(withBaseFindings(run, findings), () => {});
  await sandbox.step("make; lint", change, 1);
  await sandbox.step("make; lint", change, 2, base);
  expect(jobs).toEqual([
    [expect.stringContaining("make"), "lint"],
    [null, "make; lint"],
  ]);
});

it.each([
  ["did not end in 3 times their time limit", [late, late]],
  ["hit the sandbox's memory limit", [memory, memory]],
])("pauses if the base's tests too %s, and tries anew afterwards", async (cause, outcomes) => {
  const { ofBase, ofChange } = machine(green(), ...outcomes);
  await ofBase();
  const message = expect.stringContaining(`even without any change, the tests ${cause}`);
  await expect(ofChange()).rejects.toMatchObject({ lasting: true, message });
  expect(await ofChange()).toEqual(green());
});

it("gives later jobs the time that the base needed", async () => {
  const { jobs, ofBase, ofChange } = machine(late, green(400));
  expect([await ofBase(), await ofChange()]).toEqual([green(400), green()]);
  expect(jobs).toEqual(["base 300", "base 900", "change 900"]);
});

it("times the base once for jobs side by side, and gives later ones what they got", async () => {
  const { jobs, sandbox, ofChange } = machine(late, late, green(100));
  const ofOther = (a: string) => sandbox.tests(treeOf({ a }), 1, "change", base);
  await Promise.all([ofChange(), ofOther("control")]);
  await ofOther("later");
  const retries = ["change 400", "change 400"];
  expect(jobs).toEqual(["change 300", "change 300", "base 900", ...retries, "change 400"]);
});

it("stops the control of a change that has failed", async () => {
  const withTest = (a: string) => treeOf({ a, "a.test.js": 'test("a", f);\n' });
  const [old, tree] = [withTest("1"), withTest("2")];
  const start = async (job: SandboxJob): Promise<SandboxOutcome> => {
    const isControl = textAt(job.tree, pathAt("a.test.js"))?.includes("control");
    if (!isControl) return job.tree === old ? green() : late;
    await new Promise<void>((resolve) => job.signal?.addEventListener("abort", resolve));
    return { kind: "unavailable", because: "stopped" };
  };
  const sandbox = openRunSandboxes({ run: start })(run, () => {});
  const candidate = { base: old, tree, elected: { paths: [], names: [] }, outdated: [], runs: 1 };
  expect(await judgeWithinLimit(run, candidate, sandbox)).toMatchObject({ verdict: "failed" });
});

it("gives a script that was stopped more time, instead of a row that did not end", async () => {
  const asked = `${rowMark}input "f()"\n`;
  const whole = { ...green(), output: `${asked}${rowMark}result "1"\n${rowMark}end ""\n` };
  const stopped = { ...late, output: asked };
  const { jobs, sandbox } = machine(stopped, whole, stopped, whole);
  const harness: Harness = {
    language: "any",
    instructions: "",
    setupExample: "",
    job: (tree) => ({ tree, command: "run" }),
    scriptOf: () => "",
  };
  expect(await cellsOf({ tree: change, sandbox }, harness, change, "f()")).toEqual([
    { script: 0, input: "f()", result: "1" },
  ]);
  const seconds = run.started.config.limits.scriptSeconds;
  expect(jobs.slice(0, 2)).toEqual([`change ${seconds}`, `change ${3 * seconds}`]);
});
