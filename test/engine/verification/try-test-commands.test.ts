// Which test command is chosen on the base, and what is said when none can verify a change.
import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { no, sha } from "../../../src/core/kernel.ts";
import type {
  PrepareFailure,
  SandboxJob,
  SandboxOutcome,
} from "../../../src/core/verify/sandbox-port.ts";
import { testCandidates, type TestSettings } from "../../../src/core/verify/test-command-order.ts";
import { inspectBase } from "../../../src/engine/verification/try-test-commands.ts";
import { treeOf } from "../../core/patch/trees.ts";

const ended = (output: string, code = 0) => ({ kind: "finished", code, output, ms: 1 }) as const;
const points = (...results: readonly boolean[]): string =>
  results.map((ok, i) => `${ok ? "" : "not "}ok ${i + 1} - t${i + 1}\n`).join("");
const tap = (...results: readonly boolean[]) =>
  ended(
    `${points(...results)}1..${results.length}\n# duration_ms 1\n`,
    results.includes(false) ? 1 : 0,
  );

const files = {
  "package.json": JSON.stringify({ scripts: { test: "xo && node --test" } }),
  Makefile: "test:\n\tnode --test\n",
  "test/a.test.js": "",
};
const tree = treeOf(files);
const project = {
  id: "a/b",
  base: { head: sha("1".repeat(40)), tree },
  manifests: tree,
  install: { scripts: false },
};
const commands = testCandidates(tree, defaultConfig).map(({ command }) => command);
const given = { test: "check", testSource: "--test" };

/** The last outcome repeats. Without a linter to probe, every job is a run of the tests. */
async function inspected(
  outcomes: readonly SandboxOutcome[],
  settings: Partial<TestSettings> = {},
  failure?: PrepareFailure,
) {
  const jobs: SandboxJob[] = [];
  const result = await inspectBase(
    project,
    { ...defaultConfig, format: false, lint: false, ...settings },
    {
      run: async (job) => outcomes[jobs.push(job) - 1] ?? outcomes.at(-1) ?? tap(),
      ...(failure && { prepare: async () => no(failure) }),
    },
  );
  const findings = result.kind === "found" ? result.findings : null;
  return {
    kind: result.kind,
    because: result.kind === "found" ? "" : result.because,
    findings,
    jobs,
  };
}

describe("the chosen command", () => {
  it.each([
    ["passes", [tap(true)], 0, 1],
    ["has a red test that the next has too", [tap(true, false)], 0, 2],
    ["stops at a red test", [tap(true, false), tap(true, false, true)], 1, 2],
    ["names no tests", [ended("fine"), tap(true)], 1, 2],
    ["has only failures", [tap(false), tap(true)], 1, 2],
    ["has no tests", [tap(), tap(true)], 1, 2],
    ["fails after its tests passed", [{ ...tap(true), code: 1 }, tap(true)], 1, 2],
  ])("when the first candidate %s", async (_, outcomes, chosen, runs) => {
    const { findings, jobs } = await inspected(outcomes);
    expect(findings?.test.command).toBe(commands[chosen]);
    expect(jobs.map((job) => job.project)).toEqual(Array.from({ length: runs }, () => project));
  });

  it("may have no tests, unless another shows failing ones", async () => {
    expect((await inspected([tap()])).findings?.counts.passed).toBe(0);
    expect((await inspected([tap(), tap(false)])).because).toContain("0 of 1 pass");
  });

  it("replaces `test:` only if its output cannot be read, and says so", async () => {
    const { findings } = await inspected([ended("fine"), tap(true)], { test: "check" });
    expect(findings?.warnings).toEqual([
      "`check` (`test:` in the settings) is not used: its output names no tests",
    ]);
    expect((await inspected([tap(false), tap(true)], { test: "check" })).kind).toBe("unusable");
  });

  it("of a child run is its parent's, built after `setup`", async () => {
    const inheritedTest = { command: "t", source: "s", build: { command: "b", source: "s" } };
    const { jobs } = await inspected([ended("")], {
      inheritedTest,
      isChildRun: true,
      setup: "cd x # y",
    });
    expect(jobs).toMatchObject([{ command: "t", setup: "(cd x # y\n) && (b\n)" }]);
  });

  it("gets the detected build step if it fails without", async () => {
    const scripts = { build: "tsc", test: "node --test" };
    const tree = treeOf({
      "package.json": JSON.stringify({ scripts }),
      "test/a.test.js": 'require("../dist/a.js");',
    });
    const unbuilt = { ...project, base: { ...project.base, tree } };
    const run = async ({ setup }: SandboxJob) => tap(setup === "npm run build");
    expect(await inspectBase(unbuilt, { ...defaultConfig, ...given }, { run })).toMatchObject({
      findings: { test: { command: "check", build: { command: "npm run build" } } },
    });
  });

  describe("of a package with an extension", () => {
    const tree = treeOf({ "setup.py": "setup(ext_modules=[a])", "a.c": "", "test_a.py": "" });
    const inspect = (run: (job: SandboxJob) => Promise<SandboxOutcome>) =>
      inspectBase({ ...project, base: { ...project.base, tree } }, defaultConfig, { run });

    it("does without a build that fails, and says so", async () => {
      const failure = { ...ended("error: no compiler"), code: 1 };
      expect(await inspect(async ({ setup }) => (setup ? failure : tap(true)))).toMatchObject({
        findings: {
          test: { build: null },
          warnings: [expect.stringMatching(/build_ext.* is not used: .*no compiler/u)],
        },
      });
    });

    it("is not repeated without a build that works", async () => {
      const setups: unknown[] = [];
      await inspect(async ({ setup }) => (setups.push(setup), tap(true, false)));
      expect(setups).not.toContain(null);
    });
  });

  it("is looked for in the main language first", () => {
    const mixed = treeOf({ ...files, "go.mod": "module a\n", "a.go": "", "a_test.go": "" });
    expect(testCandidates(mixed, defaultConfig)[0]?.command).toContain("go test");
  });

  it.each([
    ["all fail", "a_test.go", "=== RUN   T\n--- FAIL: T (0.00s)\nFAIL\ta\t0.1s\n", "unusable"],
    ["do not compile", "a_test.go", "a.go:1:1: syntax error\n", "unusable"],
    ["do not exist", "b.go", "?   \ta\t[no test files]\n", "found"],
  ])("beside another language's, if the main tests %s", async (_, file, output, kind) => {
    const tree = treeOf({ ...files, "go.mod": "module a\n", "a.go": "", [file]: "" });
    const run = async ({ command }: SandboxJob) =>
      command.includes("go test") ? ended(output, kind === "found" ? 0 : 1) : tap(true);
    const mixed = { ...project, base: { ...project.base, tree } };
    expect((await inspectBase(mixed, defaultConfig, { run })).kind).toBe(kind);
  });
});

describe("an unusable base is run once, and the cause is named", () => {
  const dump = "Error: EROFS: read-only file system, open 'x' {\n  errno: -30,\n  code: 'EROFS'\n}";
  const stopped = (output: string) => ({ kind: "limit", which: "wall", output, ms: 1 }) as const;
  it.each<[string, SandboxOutcome]>([
    [
      "0 of 1 pass; the first error: Error: Cannot find module 'x'.",
      ended(`# Error: Cannot find module 'x'\n${tap(false).output}`, 1),
    ],
    [
      "1 passed, 0 failed, but it ended with exit code 1: Error: EROFS: read-only",
      ended(tap(true).output + dump, 1),
    ],
    ["127: sh: 1: cargo: not found. Install", ended("sh: 1: cargo: not found\na\nb\nc\n", 127)],
    ["2 passed, 1 failed, then the tests were stopped", stopped(points(true, true, false))],
    ["base: the tests were stopped at their time limit, after 0 s. No test was", stopped("")],
    ["cannot load this repository: big", { kind: "unavailable", because: "big", lasting: true }],
  ])("%s", async (text, outcome) => {
    const { kind, because, jobs } = await inspected([outcome], given);
    expect([kind, jobs.length]).toEqual(["unusable", 1]);
    expect(because).toContain(text);
  });

  it("without advising the command that was used", async () => {
    const { because } = await inspected([ended("fine")], { ...given, test: "node --test" });
    expect(because).toContain("such as");
    expect(because.match(/node --test/gu)).toHaveLength(1);
  });
});

it("a child run's time limit grows with the suite that it inherits", async () => {
  const output = "ok 1 - a\n1..1\n# duration_ms 1\n";
  const time = { baseMs: 1000, limitMs: 600_000 };
  const inheritedTest = { command: "t", source: "s", build: null, time };
  const child = { inheritedTest, isChildRun: true };
  const { findings } = await inspected([{ ...ended(output), ms: 90_000 }], child);
  expect(findings?.test.time).toEqual({ ...time, baseMs: 90_000 });
});

describe("a command that names no tests", () => {
  const totals = ended("652 passed, 0 failed");

  it("is judged by its exit code if a person named it and broken code fails it", async () => {
    const { findings } = await inspected([totals, ended("", 2)], given);
    expect(findings?.test).toMatchObject({ command: "check", byExitCode: true });
    const child = await inspected([totals], { inheritedTest: findings?.test });
    expect([child.kind, child.jobs.length]).toEqual(["found", 1]);
  });

  it("is refused if it passes on broken code", async () => {
    const { because } = await inspected([ended("")], given);
    expect(because).toContain("it printed nothing, and it passes even when the code is broken");
  });

  it("is refused if only `setup` fails on broken code", async () => {
    const run = async ({ tree: tried, setup }: SandboxJob) => {
      const build = `build() { ${tried === tree ? "true" : "false"}; }`;
      return ended("", spawnSync("sh", ["-c", `${build}; ${setup}`]).status ?? 1);
    };
    const settings = { ...defaultConfig, ...given, setup: "build" };
    expect(
      await inspectBase(project, { ...settings, format: false, lint: false }, { run }),
    ).toMatchObject({
      because: expect.stringContaining("it passes even when the code is broken"),
    });
  });

  it("is asked to name them, if it is a script around unittest", async () => {
    const end = `\n${"-".repeat(70)}\nRan 1 test in 0.1s\n\nOK\n`;
    const outcomes = [
      ended(`.${end}`),
      ended("-v requires an argument", 2),
      ended(`test_a (t.A) ... ok\n${end}`),
    ];
    const { findings } = await inspected(outcomes, given);
    expect(findings?.test).toMatchObject({ command: "check -v 2", source: "--test", build: null });
  });

  it("is judged so too if it was detected, once no candidate has named its tests", async () => {
    const run = async (job: SandboxJob) => (job.tree === tree ? totals : ended("", 2));
    expect(await inspectBase(project, { ...defaultConfig, lint: false }, { run })).toMatchObject({
      findings: { test: { command: commands[0], byExitCode: true } },
    });
    expect((await inspected([totals])).because).toContain("passes even when the code is broken");
  });

  it("is refused if it is CTest without tests, which no new file would change", async () => {
    const { because } = await inspected([ended("Test project /w\nNo tests were found!!!\n")]);
    expect(because).toMatch(/CTest knows no tests here. Set `test:` .* and `setup:`/u);
    const sources = treeOf({ "CMakeLists.txt": "", "test/spec.txt": "" });
    const cmake = { ...project, base: { ...project.base, tree: sources } };
    const run = async () => ended('<?xml version="1.0"?>\n<testsuite tests="0">\n</testsuite>\n');
    expect(await inspectBase(cmake, defaultConfig, { run })).toMatchObject({
      because: expect.stringContaining("CTest knows no tests here"),
    });
  });
});

describe("a failed install", () => {
  it.each([
    [true, "unusable"],
    [false, "unavailable"],
  ])("that is lasting: %s, explains failing tests", async (lasting, kind) => {
    const result = await inspected([tap(true, false)], {}, { because: "no registry", lasting });
    expect(result).toMatchObject({ kind, because: "no registry" });
  });

  it.each([true, false])("that is lasting: %s, lets a configured command run", async (lasting) => {
    const outcomes = [tap(true, false), tap(true, false)];
    const { findings } = await inspected(outcomes, given, { because: "down", lasting });
    expect(findings).toMatchObject({ warnings: ["down"] });
  });

  it("is only a warning if all tests pass without it", async () => {
    const { findings, jobs } = await inspected(
      [tap(true)],
      {},
      { because: "down", lasting: false },
    );
    expect(findings).toMatchObject({ withoutInstall: true, warnings: ["down"] });
    expect(jobs[0]?.project?.install.enabled).toBe(false);
  });
});

it.each([
  [50, "found"],
  [5, "unusable"],
])("after a failed install, a part with one red and %i green tests is %s", async (n, kind) => {
  const outcome = tap(false, ...Array<boolean>(n).fill(true));
  const failure = { because: "no lockfile", lasting: true };
  expect((await inspected([outcome], { testFiles: [...tree.keys()] }, failure)).kind).toBe(kind);
});
