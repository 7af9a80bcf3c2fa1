// What the inspection finds where tests are missing or slow, and the time limits that follow.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";
import { checksSection } from "../../../src/core/prompts/weak-evidence.ts";
import { weakerEvidence } from "../../../src/core/report/evidence.ts";
import { partFor } from "../../../src/core/verify/affected-tests.ts";
import type { SandboxJob, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import type { TestSettings } from "../../../src/core/verify/test-command-order.ts";
import { testLimitMs } from "../../../src/core/verify/time-limits.ts";
import { workflowsRunSuite } from "../../../src/core/verify/workflow-test-commands.ts";
import { inspectBase } from "../../../src/engine/verification/try-test-commands.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

const ended = (output: string, code = 0, ms = 1) =>
  ({ kind: "finished", code, output, ms }) as const;
const passing = "TAP version 13\nok 1 - a\n1..1\n";
const late = ({ limitMs }: SandboxJob) =>
  ({ kind: "limit", which: "wall", output: "", ms: limitMs }) as const;
const scripts = (all: Record<string, string>) => ({
  "package.json": JSON.stringify({ scripts: all }),
  "a.js": "",
});

async function inspected(
  files: Record<string, string>,
  outcomeOf: (job: SandboxJob) => SandboxOutcome,
  settings: Partial<TestSettings> = {},
) {
  const tree = treeOf(files);
  const base = { head: sha("1".repeat(40)), tree };
  const jobs: SandboxJob[] = [];
  const result = await inspectBase(
    { id: "a/b", base, manifests: tree, install: { scripts: false } },
    { ...defaultConfig, format: false, lint: false, ...settings },
    { run: async (job) => (jobs.push(job), outcomeOf(job)) },
  );
  return { result, jobs, test: result.kind === "found" ? result.findings.test : null };
}

describe("a repository has no tests", () => {
  const placeholder = (job: SandboxJob) =>
    job.command === "npm test" ? ended("Error: no test specified", 1) : ended("");

  it.each([
    ["npm run build && npm run typecheck", scripts({ typecheck: "tsc", build: "vite build" })],
    ["npm run build", scripts({ test: "exit 1", build: "vite build" })],
    ["make all", { "a.zig": "", Makefile: "deploy:\n\tship\nall:\n\tzig build\n" }],
    ["", { "a.sh": "echo" }],
  ])("and is checked by `%s`", async (shown, files) => {
    expect((await inspected(files, placeholder)).test).toMatchObject({ shown, isBuildOnly: true });
  });

  const ci = "on: push\njobs: {a: {steps: [{run: 'zig build test ${{ matrix.a }}'}]}}";
  it.each<[string, Record<string, string>, Partial<TestSettings>?]>([
    ["it has test files", { "a.zig": "", "tests/a.zig": "" }],
    ["its workflow runs some", { "a.zig": "", ".github/workflows/ci.yml": ci }],
    ["its test script fails", scripts({ test: "sh check.sh" })],
    ["a person names a command", { "a.sh": "" }, { test: "check" }],
  ])("unless %s", async (_, files, settings = {}) => {
    const { result } = await inspected(files, () => ended("connection refused", 1), settings);
    expect(result.kind).toBe("unusable");
  });
});

describe("a test file that blocks the suite on the base", () => {
  const names = Array.from({ length: 9 }, (_, i) => `test/t${i}.test.js`);
  const files = {
    ...scripts({ test: "node --test" }),
    ...Object.fromEntries(names.map((name) => [name, ""])),
  };
  const hung = (job: SandboxJob) => ({ ...late(job), silentMs: job.limitMs - 3000 });
  const crashed = () => ended("TAP version 13\nok 1 - a\nSegmentation fault\n", 139);
  const blockedBy =
    (blocking: readonly string[], outcomeOf: (job: SandboxJob) => SandboxOutcome) =>
    (job: SandboxJob) =>
      blocking.some((name) => job.tree.has(pathAt(name))) ? outcomeOf(job) : ended(passing);

  it.each([
    ["hang", hung],
    ["end the test run early", crashed],
  ])("is set aside and named if its tests %s", async (does, outcomeOf) => {
    const blocking = ["test/t2.test.js", "test/t7.test.js"];
    const { result, test, jobs } = await inspected(files, blockedBy(blocking, outcomeOf));
    expect([test?.setAside, test?.part]).toEqual([blocking, undefined]);
    const warning = `set aside, because they ${does} on the base: ${blocking.join(", ")}`;
    expect(result).toMatchObject({ findings: { warnings: [warning] } });
    expect(jobs.at(-2)?.limitMs).toBe(20_000);
  });

  it("is not looked for where the suite ends once no other job runs", async () => {
    const starved = (job: SandboxJob) => (job.isExclusive ? ended(passing) : crashed());
    const { test, jobs } = await inspected(files, starved);
    expect([test?.command, test?.setAside, jobs.length]).toEqual(["npm test", undefined, 2]);
  });

  it.each([
    ["works", ended(passing), undefined],
    ["fails", ended("no such reporter", 1), ["test/t2.test.js"]],
  ])("is looked for last in a loud suite, whose sample %s", async (_, sample, setAside) => {
    const { result, test } = await inspected(files, (job) => {
      if (!job.command.includes("--test-reporter"))
        return blockedBy(["test/t2.test.js"], crashed)(job);
      const isWhole = names.every((name) => job.tree.has(pathAt(name)));
      return isWhole ? { kind: "limit", which: "output", output: passing, ms: 1 } : sample;
    });
    expect([result.kind, test?.setAside]).toEqual(["found", setAside]);
  });

  it("is not looked for long where every file blocks", async () => {
    const { result, jobs } = await inspected(files, blockedBy(names, hung));
    expect(result.kind).toBe("unusable");
    expect(jobs.filter(({ limitMs }) => limitMs === 20_000)).toHaveLength(6);
  });
});

describe("a suite that runs into its limit", () => {
  const cases = Array.from({ length: 20 }, (_, i) => [`test/t${i}.test.js`, "x".repeat(100)]);
  const files = {
    ...scripts({ test: "xo && node --test" }),
    Makefile: "test:\n\tnode --test\n",
    ...Object.fromEntries(cases),
  };
  const isWhole = ({ tree }: SandboxJob) => tree.size > 20;

  it("is run in parts whose size follows from a sample, and never by its script", async () => {
    const slow = (job: SandboxJob) => (isWhole(job) ? late(job) : ended(passing, 0, 80_000));
    const { test, jobs } = await inspected(files, slow);
    expect(jobs.map(isWhole)).toEqual([true, false]);
    expect(test).toMatchObject({ part: { charsMax: 250 }, script: { whole: null } });
    const again = await inspected(files, slow, { inheritedTest: test ?? undefined });
    expect([again.test?.part, again.jobs.map(isWhole)]).toEqual([test?.part, [false]]);
  });

  const red = "ok 1 - a\nnot ok 2 - b\n";
  const flooded = (ms: number, start = passing) =>
    ({ kind: "limit", which: "output", output: start.padEnd(4000), ms }) as const;

  it.each([
    [100, 500],
    [1000, 200],
  ])("on output, whose sample prints %i characters, gets parts of %i", async (size, charsMax) => {
    const { test, jobs } = await inspected(files, (job) =>
      isWhole(job) ? flooded(90_000, red) : ended(passing.padEnd(size)),
    );
    expect([jobs.map(isWhole), test?.part?.charsMax]).toEqual([[true, true, false], charsMax]);
    expect(test && weakerEvidence(test)).toContain("The whole suite prints too much");
    expect(checksSection(test ?? undefined, 1)[1]).toContain("The whole suite prints more than");
  });

  it.each([
    ["quick", flooded(1, red)],
    ["green", flooded(90_000)],
    ["slow and red", flooded(90_000, red)],
  ])("on output stays whole if it is %s, and has a quieter command", async (_, outcome) => {
    const { test } = await inspected(files, ({ command }) =>
      command.includes("--test-reporter") ? outcome : ended(passing),
    );
    expect([test?.command, test?.part]).toEqual(["npm test", undefined]);
  });

  it("on output runs in part if the quieter command fails without naming its tests", async () => {
    const { test } = await inspected(files, (job) => {
      if (!job.command.includes("--test-reporter")) return ended("1 test failed", 1, 90_000);
      return isWhole(job) ? flooded(90_000, red) : ended(passing);
    });
    expect(test?.part).toMatchObject({ printsTooMuch: true });
  });

  it.each([
    [passing, "found"],
    ["retrying", "unusable"],
  ])("on output with every command, after %j, is %s", async (start, kind) => {
    const loud = (job: SandboxJob) => (isWhole(job) ? flooded(1, start) : ended(passing));
    expect((await inspected(files, loud)).result.kind).toBe(kind);
  });

  it.each([
    ["pull_request", "test", "npm test", true],
    ["pull_request", "test", "ruff check src tests", false],
    ["schedule", "test", "npm test", false],
    ["push", "e2e", "npm run test:e2e", false],
    ["push", "test", "pytest", false],
    ["push", "test", "npx mocha test/*.test.js", true],
    ["push", "test", "npx mocha test/t1.test.js", false],
    ["push", "test", "npx mocha --grep smoke", false],
    [{ push: { branches: ["main"] } }, "test", "npm test", false],
  ])("is left to CI if on %j the job %s runs `%s`: %s", async (on, id, run, isInWorkflows) => {
    const ci = JSON.stringify({ on, jobs: { [id]: { steps: [{ run }] } } });
    const slow = (job: SandboxJob) => (isWhole(job) ? late(job) : ended(passing));
    const { test } = await inspected({ ...files, ".github/workflows/ci.yml": ci }, slow);
    expect(test?.part).toMatchObject({ isInWorkflows });
  });

  it.each([
    ["python -m pytest -v", "pytest", true],
    ["python -m pytest -m smoke", "pytest", false],
    ["pytest --ignore=tests/db", "pytest", false],
    ["pytest --ignore=tests/db", "pytest --ignore=tests/db -v", true],
    ["pytest --ignore=tests/db", "pytest --ignore=tests/db/slow", false],
  ])("is left to CI that runs `%s` in place of `%s`: %s", (run, command, isLeft) => {
    const ci = JSON.stringify({ on: "pull_request", jobs: { test: { steps: [{ run }] } } });
    const tree = treeOf({ "tests/db/test_a.py": "", ".github/workflows/ci.yml": ci });
    expect(workflowsRunSuite(tree, "", { command, source: "" })).toBe(isLeft);
  });

  it("gets three times a written limit if it was detected and its tests were passing", async () => {
    const limits = { ...defaultConfig.limits, testSeconds: 300 };
    const needs400 = (job: SandboxJob) =>
      job.limitMs < 400_000 ? { ...late(job), output: "ok 1 - a\n" } : ended(passing, 0, 400_000);
    const single = { ...scripts({ test: "node --test" }), "a.test.js": "" };
    const { test } = await inspected(single, needs400, { limits });
    expect(test?.time).toEqual({ baseMs: 400_000, limitMs: 900_000 });
    expect(testLimitMs(limits, test ?? undefined)).toBe(900_000);
    for (const [outcomeOf, own] of [
      [late, null],
      [needs400, "check"],
    ] as const) {
      const { jobs } = await inspected(single, outcomeOf, { limits, test: own });
      expect(jobs.map(({ limitMs }) => limitMs)).toEqual([300_000]);
    }
  });

  it("is not merely slow if a sample hangs too, although tests passed before", async () => {
    const { result } = await inspected(files, (job) => ({ ...late(job), output: "ok 1 - a\n" }));
    expect(result).toEqual({
      kind: "unusable",
      because: expect.stringContaining("a sample of the test files does not work either"),
      cause: expect.stringMatching(/^`node --test` on the base: .* --test`$/u),
    });
  });

  it.each([
    ["test_a.py ..F.s  [  5%]\n.E [ 10%]\ntest_b.py ..", "6 passed, 2 failed, then"],
    ["Waiting for the database\n......", "No test was seen to pass"],
  ])("says how far it got after %j", async (output, words) => {
    const { result } = await inspected(files, (job) => ({ ...late(job), output }));
    expect(result).toMatchObject({ because: expect.stringContaining(words) });
  });

  it("names the variable for more memory", async () => {
    const { result } = await inspected(files, (job) => ({ ...late(job), which: "memory" }));
    expect(result).toMatchObject({ because: expect.stringContaining("QUORUM_SANDBOX_MEMORY_MB") });
  });

  it("is refused for that, and tried in no other spelling, if a part hangs too", async () => {
    const { result, jobs } = await inspected(files, late);
    expect(new Set(jobs.map(({ command }) => command)).size).toBe(1);
    expect(result).toMatchObject({
      kind: "unusable",
      because: expect.stringContaining("after 600 s"),
    });
  });
});

it("shows the options of Quorum's own with which a command failed", async () => {
  const files = { ...scripts({ test: "vitest" }), "a.test.js": "" };
  const { result } = await inspected(files, () => ended("Error: unknown option", 1));
  expect(result).toMatchObject({
    because: expect.stringMatching(
      /^`vitest run` on the base: .* code 1: Error: unknown option\..*run --no-coverage/u,
    ),
  });
});

it.each<[number | undefined, number | null, number]>([
  [undefined, 3, 120],
  [undefined, 280, 1120],
  [300, 280, 300],
  [10, 3, 10],
  [300, null, 900],
])("with testSeconds %s and a base of %s s, tests get %s s", (testSeconds, base, seconds) => {
  const measured = base ? { time: { baseMs: base * 1000, limitMs: 0 } } : { isSlow: true as const };
  const test = { command: "t", source: "s", build: null, ...measured };
  expect(testLimitMs({ testSeconds }, test)).toBe(seconds * 1000);
});

describe("the part for a change", () => {
  const filesFor = (files: Record<string, string>, changed: string, charsMax: number) => {
    const tree = treeOf(files);
    const change = { base: tree, tree, changed: [pathAt(changed)] };
    return partFor(change, null, { command: "t", charsMax }).files;
  };

  it("has the nearest files that fit, with those whose helpers they import", () => {
    const files = {
      "tests/test_a.py": "import other",
      "tests/test_b.py": "import cart",
      "tests/test_cart.py": "from test_z import make",
      "tests/test_z.py": "",
    };
    expect(filesFor(files, "shop/cart.py", 1)).toEqual(["tests/test_cart.py", "tests/test_z.py"]);
    expect(filesFor(files, "shop/cart.py", 40)).toContain("tests/test_b.py");
    expect(filesFor(files, "shop/cart.py", 40)).not.toContain("tests/test_a.py");
  });

  it("keeps a Go package whole", () => {
    const files = { "a/x_test.go": "package a", "b/x_test.go": "package b", "b/y_test.go": "" };
    expect(filesFor(files, "b/cart.go", 1)).toEqual(["b/x_test.go", "b/y_test.go"]);
  });
});

it.each([
  [false, 1],
  [true, 2],
])("repeats the suite with a build only if that cures a red test: %s", async (cures, runs) => {
  const files = {
    ...scripts({ test: "node --test", build: "tsc" }),
    "test/a.test.js": 'test("adds", f);',
    "test/b.test.js": 'test("reads", f);',
  };
  const isWhole = ({ tree }: SandboxJob) => tree.has(pathAt("test/a.test.js"));
  const { test, jobs } = await inspected(files, (job) => {
    const isCured = cures && Boolean(job.setup);
    const rest = isWhole(job) ? "ok 2 - adds\n1..2" : "1..1";
    return ended(
      `TAP version 13\n${isCured ? "" : "not "}ok 1 - reads\n${rest}\n`,
      isCured ? 0 : 1,
    );
  });
  expect([Boolean(test?.build), jobs.filter(isWhole).length]).toEqual([cures, runs]);
});
