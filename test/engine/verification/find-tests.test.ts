// Which recipes the fixed check accepts, and when an agent is paid, on a pretended pytest.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { no, ok, sha } from "../../../src/core/kernel.ts";
import { textAt } from "../../../src/core/tree.ts";
import type { Sandbox, SandboxJob, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import type { TestSettings } from "../../../src/core/verify/test-command-order.ts";
import { plantedFault } from "../../../src/core/verify/test-report.ts";
import type { CallModel } from "../../../src/engine/agents/agents.ts";
import type { Clock } from "../../../src/engine/ports.ts";
import { findTests } from "../../../src/engine/verification/find-tests.ts";
import { parseSetup, type Setup } from "../../../src/features/setup-agent/model.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
import { job as ciJob, workflow } from "../../core/recipe/repository.ts";

const suite = (folder: string, count: number, body = "pass") =>
  Object.fromEntries(
    Array.from({ length: count }, (_, i) => [
      `tests/${folder}/test_m${i}.py`,
      `def test_${folder}${i}(): ${body}\n`,
    ]),
  );
const code = { "pyproject.toml": "[tool.pytest.ini_options]\n", "a/x.py": "x = 1\n" };
const ended = (status: number, output = "") =>
  ({ kind: "finished", code: status, output, ms: 1 }) as const;

/** Runs the files under the paths in the command. `--bare` names no file, and `-q` no test. */
function pytest({ tree, command }: SandboxJob): SandboxOutcome {
  if (command === "true") return ended(0);
  const isBroken = (path: string) => textAt(tree, pathAt(path)) === plantedFault;
  if (isBroken("a/x.py")) return ended(2, "SyntaxError");
  if (command.includes("compileall")) return ended(0);
  const paths = command.replace(/tests\.\S+/u, (module) => `${module.replaceAll(".", "/")}.py`);
  const wanted = paths.match(/tests\/[\w/.]*/gu) ?? ["tests/"];
  const files = [...tree].filter(([path]) => wanted.some((one) => path.startsWith(one)));
  if (files.some(([path]) => isBroken(path))) return ended(2, "SyntaxError");
  if (command.includes("quiet")) return ended(0);
  const lines = files.map(([path, { content }], i) => {
    const name = `${command.includes("--bare") ? "" : `${path}::`}${/test_\w+/u.exec(String(content))?.[0]}`;
    return `${String(content).includes("raise") ? "not ok" : "ok"} ${i + 1} - ${name}\n`;
  });
  const output = `TAP version 13\n${lines.join("")}1..${lines.length}\n`;
  return ended(Number(output.includes("not ok")), output);
}

/** Only an agent's recipe makes the tests run. */
const needy = (job: SandboxJob) =>
  job.project && job.project.recipe?.source !== "a setup agent" ? ended(1, "Error") : pytest(job);

const asRecipe = (text: string): string => (/^\w+:/u.test(text) ? text : `test: ${text}`);

/** Each call tests a base. The agent answers with `test`, and gives up if that is refused. */
function repository() {
  const known: Setup[] = [];
  const paid = { agents: 0 };
  const told: string[] = [];
  const time = { ms: 0, wake: () => {} };
  const clock: Clock = { now: () => time.ms, at: (_, wake) => ((time.wake = wake), () => {}) };
  async function find(
    files: Record<string, string>,
    outcomeOf: (job: SandboxJob) => SandboxOutcome,
    test?: string,
    tries: readonly string[] = [],
    more: Partial<TestSettings> = {},
  ) {
    const replies = [
      ...tries.map((one) => ["TRY", "```", asRecipe(one), "```"].join("\n")),
      ...(test ? [`ANSWER\n${asRecipe(test)}`] : []),
    ];
    const sandbox: Sandbox = {
      async run(job) {
        const outcome = outcomeOf(job);
        time.ms += "ms" in outcome ? outcome.ms : 0;
        return outcome;
      },
      async prepare({ recipe }, signal) {
        if (recipe?.install?.download === "endless") time.wake();
        if (recipe?.install?.download.startsWith("slow")) time.ms += 7 * 60_000;
        return signal?.aborted
          ? no({ because: "ended", lasting: false })
          : ok({ lines: [], warnings: [] });
      },
    };
    const call: CallModel = async ({ turns = [] }) => {
      told.push(...turns.slice(-1).map(({ feedback }) => feedback));
      const text = replies[turns.length] ?? "ANSWER\ngiveUp: no idea";
      const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
      return { kind: "answered", text, finish: "stop", usage };
    };
    async function open() {
      paid.agents += 1;
      const stop = new AbortController().signal;
      return { call, sandbox, clock, stop, seed: "seed", isShortOfMoney: () => false };
    }
    const tree = treeOf({ ...code, ...files });
    const base = { head: sha("1".repeat(40)), tree };
    const project = { id: "1", base, manifests: tree, install: defaultConfig.install };
    return findTests(
      { project, settings: { ...defaultConfig, ...more }, sandbox },
      {},
      {
        known: {
          read: async () => known.flatMap((one) => parseSetup(one) ?? []),
          keep: (setup) => void known.unshift(setup),
        },
        agent: { budget: defaultConfig.budget, open },
      },
    );
  }
  return { find, paid, told };
}

describe("an agent's test command", () => {
  const files = { ...suite("unit", 12), ...suite("api", 2), ...suite("e2e", 30) };

  it.each([
    ["run tests/unit/test_m0.py", "names its test files one by one"],
    ["run tests/api", "leaves out 12 of 14 test files"],
    ["run --bare tests/api", "leaves out 12 of 14 test files"],
    ["quiet tests/api", "leaves out 12 of 14 test files"],
    ["quiet tests.api.test_m0", "leaves out 13 of 14 test files"],
    ["python3 -m compileall a", "do not fail when every test file is broken"],
  ])("is refused as `%s`", async (test, cause) => {
    expect(await repository().find(files, needy, test)).toMatchObject({
      kind: "unusable",
      because: expect.stringContaining(cause),
    });
  });

  it.each(["run", "run --bare", "quiet"])(
    "may leave out some files, which are named: %s",
    async (runner) => {
      const warnings = [
        expect.stringMatching(/^32 of 44 test files do not run: .*tests\/api\/test_m0/),
      ];
      const some = await repository().find(files, needy, `${runner} tests/unit`);
      expect(some).toMatchObject({ findings: { warnings } });
      expect(await repository().find(files, needy, runner)).toMatchObject({
        findings: { warnings: [] },
      });
    },
  );
});

describe("an agent's work", () => {
  const files = suite("unit", 60);
  const isWhole = ({ tree, command }: SandboxJob) => command.startsWith("run") && tree.size > 60;

  it("runs the whole suite once, and only samples in tries and in the check", async () => {
    const jobs: SandboxJob[] = [];
    const { find, told } = repository();
    const watched = (job: SandboxJob) => (jobs.push(job), needy(job));
    const result = await find(files, watched, "run -c", ["run -a", "run -b"]);
    expect(result).toMatchObject({ findings: { counts: { passed: 60 } } });
    expect(jobs.filter(isWhole).map(({ command }) => command)).toEqual(["run -c"]);
    expect(told[0]).toMatch(/10 passed.*10 of 60 test files.*10 min are left/su);
  });

  it("is not charged for the first ten minutes of installs", async () => {
    const { find, told } = repository();
    const tries = ["a", "b"].map((one) => `run\ninstall: {download: slow ${one}}`);
    await find(files, needy, "run", tries);
    expect(told.slice(0, 2).map((one) => /\d+(?= min are left)/u.exec(one)?.[0])).toEqual([
      "10",
      "6",
    ]);
  });

  it("is tried on the files that failed", async () => {
    const { find, told } = repository();
    const many = (job: SandboxJob): SandboxOutcome => {
      const outcome = pytest(job);
      if (outcome.kind !== "finished" || !outcome.output.includes("not ok")) return outcome;
      let number = 0;
      const output = outcome.output
        .replace(/^not ok .*\n/gmu, (line) =>
          Array.from({ length: 30 }, (_, i) => `${line.trim()}_${i}\n`).join(""),
        )
        .replace(/(?<=ok )\d+/gu, () => String((number += 1)))
        .replace(/(?<=^1\.\.)\d+/mu, () => String(number));
      return { ...outcome, output };
    };
    await find({ ...files, ...suite("z", 1, "raise") }, many, undefined, ["run"]);
    expect(told[0]).toContain("9 passed, 30 failed");
  });

  it("is judged on the whole suite if its command needs every file", async () => {
    const listed = (job: SandboxJob) =>
      job.project && job.tree.size < 60 ? ended(1, "ImportError: no test_m0") : needy(job);
    expect(await repository().find(files, listed, "run")).toMatchObject({
      findings: { counts: { passed: 60 } },
    });
  });

  it.each([
    ["tests", "run --hang"],
    ["install", "run -b\ninstall: {download: endless}"],
  ])("ends with the best recipe when the time runs out in the %s", async (_, slow) => {
    const { find, told } = repository();
    const hanging = (job: SandboxJob): SandboxOutcome =>
      job.command.includes("--hang")
        ? { kind: "limit", which: "wall", output: "", ms: job.limitMs }
        : needy(job);
    expect(await find(files, hanging, "run -c", ["run -a", slow])).toMatchObject({
      findings: { test: { command: "run -a" }, counts: { passed: 60 } },
    });
    expect(told[1]).toContain("The time is up.");
  });
});

describe("an earlier recipe", () => {
  it("sets a file aside only as long as it blocks the suite", async () => {
    const { find, paid } = repository();
    const [files, path] = [suite("unit", 8), "tests/unit/test_m3.py"];
    const hanging = (job: SandboxJob): SandboxOutcome => {
      const outcome = needy(job);
      const isRun = outcome.kind === "finished" && outcome.output.includes(path);
      return isRun ? { kind: "limit", which: "wall", output: "", ms: 10, silentMs: 9 } : outcome;
    };
    expect(await find(files, hanging, "run")).toMatchObject({
      findings: { test: { setAside: [path] }, counts: { passed: 7 } },
    });
    expect(await find(files, needy)).toMatchObject({ findings: { counts: { passed: 8 } } });
    expect(paid.agents).toBe(1);
  });

  it("gives way to detection once it runs far fewer tests", async () => {
    const { find, paid } = repository();
    await find(suite("unit", 20), needy, "run tests/unit");
    const moved = { ...suite("unit", 1), ...suite("core", 19), "requirements.txt": "a\n" };
    expect(await find(moved, pytest)).toMatchObject({ findings: { counts: { passed: 20 } } });
    expect(paid.agents).toBe(1);
  });
});

describe("an agent", () => {
  it.each([
    ["is not paid if tests were still passing", "ok 1 - a\n", 0],
    ["is paid if none had passed", "", 1],
    [
      "is paid if many had failed",
      ["ok 1 - a", ...[2, 3, 4, 5, 6].map((n) => `not ok ${n} - t${n}`)].join("\n"),
      1,
    ],
  ])("%s at the time limit", async (_, output, agents) => {
    const { find, paid } = repository();
    const late = { kind: "limit", which: "wall", output, ms: 1 } as const;
    const result = await find(suite("unit", 1), (job) => (job.project ? late : pytest(job)));
    expect([result.kind, paid.agents]).toEqual(["unusable", agents]);
  });

  it.each([
    [30, 1],
    [10, 0],
  ])("for a failing command with %i more tests is paid %i times", async (more, agents) => {
    const { find, paid } = repository();
    const files = { ...suite("unit", 20), Makefile: "test:\n\t./check\n" };
    const all = treeOf({ ...code, ...suite("unit", 20 + more) });
    let commands = 0;
    const result = await find(files, (job) => {
      if (!/pytest|make/u.test(job.command) || commands++ > 0) return pytest(job);
      return { ...pytest({ ...job, tree: all, command: "run" }), code: 1 };
    });
    expect(result).toMatchObject({ findings: { counts: { passed: 20 } } });
    expect(paid.agents).toBe(agents);
  });

  it.each([
    ["has tests", "tests/CartTest.php", 1],
    ["has none", "src/Cart.php", 0],
  ])("is paid for another language's command if the main one %s", async (_, path, agents) => {
    const { find, paid } = repository();
    const main = Object.fromEntries(["a.php", "b.php", "c.php", path].map((one) => [one, "<?php"]));
    const result = await find({ ...suite("unit", 1), ...main }, (job) =>
      pytest({ ...job, tree: new Map([...job.tree].filter(([one]) => !(one in main))) }),
    );
    expect(result).toMatchObject({ findings: { counts: { passed: 1 } } });
    expect(paid.agents).toBe(agents);
  });

  it("is paid if a known runner passes without naming a test", async () => {
    const silent = (job: SandboxJob) =>
      pytest(job.command.includes("pytest") ? { ...job, command: "quiet" } : job);
    const result = await repository().find(suite("unit", 3), silent, "run");
    expect(result).toMatchObject({ findings: { test: { command: "run" }, counts: { passed: 3 } } });
  });

  it("that could not improve usable tests is paid again only for another workflow", async () => {
    const { find, paid } = repository();
    const files = { ...suite("unit", 20), ...suite("net", 8, "raise") };
    const first = await find(files, pytest);
    const second = await find({ ...files, "requirements.txt": "a\n" }, pytest);
    expect([paid.agents, second.setup]).toEqual([1, first.setup]);
    await find({ ...files, ".github/workflows/ci.yml": "on: push\n" }, pytest);
    expect(paid.agents).toBe(2);
  });

  it("that could not improve usable tests is paid again once a manifest breaks them", async () => {
    const { find, paid } = repository();
    const files = { ...suite("unit", 20), ...suite("net", 8, "raise") };
    await find(files, pytest);
    await find({ ...files, "requirements.txt": "a\n" }, needy);
    expect(paid.agents).toBe(2);
  });
});

describe("a long suite whose sample needs a recipe", () => {
  const files = { ...suite("unit", 45), ...suite("z", 3) };

  /** Each file has a second test, which needs the recipe. `--half` leaves that one out. */
  function long(job: SandboxJob): SandboxOutcome {
    const hasRecipe = job.project?.recipe?.source === "a setup agent";
    const outcome = pytest(job);
    if (outcome.kind !== "finished" || !outcome.output.startsWith("TAP")) return outcome;
    if (job.command.includes("--half")) return outcome;
    if (job.tree.size > 48 && (!hasRecipe || job.command.includes("--slow"))) {
      return { kind: "limit", which: "wall", output: "", ms: job.limitMs };
    }
    let number = 0;
    const output = outcome.output
      .replace(/^ok .*\n/gmu, (line) => `${line}${hasRecipe ? "" : "not "}${line.trim()}_db\n`)
      .replace(/(?<=ok )\d+/gu, () => String((number += 1)))
      .replace(/(?<=^1\.\.)\d+/mu, () => String(number));
    return { ...outcome, code: hasRecipe ? 0 : 1, output };
  }

  it("runs whole if the recipe lets it finish", async () => {
    expect(await repository().find(files, long, "run")).toMatchObject({
      findings: { counts: { passed: 96, failed: 0 } },
    });
  });

  it.each(["run tests/unit", "run --half"])("does not give way to `%s`", async (test) => {
    expect(await repository().find(files, long, test)).toMatchObject({
      setup: { failure: expect.stringContaining("shorter by leaving tests out") },
    });
  });

  it("waits for its limit again only for the recipe that is handed in", async () => {
    const jobs: SandboxJob[] = [];
    const watched = (job: SandboxJob) => (jobs.push(job), long(job));
    const tries = ["run --slow -a", "run --slow -b"];
    expect(await repository().find(files, watched, "run --slow", tries)).toMatchObject({
      findings: { counts: { passed: 10, failed: 0 } },
    });
    expect(jobs.filter(({ command }) => /--slow -[ab]/u.test(command))).toHaveLength(2);
    expect(jobs.map(long).filter(({ kind }) => kind === "limit")).toHaveLength(2);
  });
});

describe("the other steps of CI", () => {
  const source = ".github/workflows/ci.yml";
  const withSteps = (...steps: readonly string[]) => ({
    ...suite("unit", 3),
    [source]: workflow({ test: ciJob(["pytest"]), style: ciJob(steps) }),
  });

  /** mypy and ruff read the code, `blind` does not, and pyright is missing. */
  function tools(job: SandboxJob): SandboxOutcome {
    const isBroken = textAt(job.tree, pathAt("a/x.py")) === plantedFault;
    if (/^(?:mypy|ruff)/u.test(job.command)) return ended(Number(isBroken));
    if (job.command.startsWith("pyright")) return ended(127, "sh: 1: pyright: not found");
    return job.command === "blind" ? ended(0) : pytest(job);
  }
  const testOf = (result: Awaited<ReturnType<typeof findTests>>) =>
    result.kind === "found" ? result.findings.test : expect.unreachable(result.because);

  it("need no agent if they are checks that pass on the base", async () => {
    const { find, paid } = repository();
    const test = testOf(await find(withSteps("uv run mypy a"), tools));
    expect(test.checks).toEqual([expect.objectContaining({ command: "mypy a", source })]);
    expect([test.skippedSteps, paid.agents]).toEqual([undefined, 0]);
  });

  it("stay named if the agent gives up, and it is not asked again", async () => {
    const { find, paid } = repository();
    const files = withSteps("pyright", "./style.sh");
    await find(files, tools);
    expect(testOf(await find(files, tools)).skippedSteps).toEqual([
      { text: "pyright", source, cause: expect.stringContaining("pyright: not found") },
      { text: "./style.sh", source },
    ]);
    expect(paid.agents).toBe(1);
  });

  it("get the agent's checks without another run of the suite, also in later runs", async () => {
    const { find, paid } = repository();
    const jobs: string[] = [];
    const watched = (job: SandboxJob) => (jobs.push(job.command), tools(job));
    const files = withSteps("pre-commit run", "./scan.sh");
    const first = testOf(await find(files, watched, "checks: [ruff check]\nsettled: [1]"));
    expect(jobs.filter((command) => command.includes("pytest"))).toHaveLength(1);
    const later = testOf(await find({ ...files, "requirements.txt": "a\n" }, tools));
    for (const { checks, skippedSteps } of [first, later]) {
      expect(checks).toEqual([expect.objectContaining({ command: "ruff check" })]);
      expect(skippedSteps).toEqual([
        { text: "pre-commit run", source, isSettled: true },
        { text: "./scan.sh", source },
      ]);
    }
    expect(paid.agents).toBe(1);
  });

  it("go to an agent again only once there is a new one", async () => {
    const { find, paid } = repository();
    await find(withSteps("./a.sh"), tools, "settled: [1]");
    await find(withSteps("./a.sh", "echo hello"), tools);
    expect(paid.agents).toBe(1);
    await find(withSteps("./a.sh", "./b.sh"), tools);
    expect(paid.agents).toBe(2);
  });

  it("never count a check that notices no broken code, and keep naming it", async () => {
    const { find } = repository();
    const files = withSteps("./style.sh");
    const replies = "checks: [blind]\nsettled: [1]";
    const first = testOf(await find(files, tools, replies, [replies]));
    for (const { checks, skippedSteps } of [first, testOf(await find(files, tools))]) {
      expect(checks).toBeUndefined();
      expect(skippedSteps?.[0]).toMatchObject({ text: "blind", cause: expect.any(String) });
    }
  });

  it("are not settled by the agent's word alone if they are checks", async () => {
    const { find } = repository();
    const result = await find(withSteps("pyright"), tools, "settled: [1]", ["settled: [1]"]);
    expect(result.setup?.accepted?.ci).toMatchObject({ settled: [], left: ["pyright"] });
  });

  it("follow the settings, which replace the checks or turn the linters off", async () => {
    const { find, paid } = repository();
    const files = withSteps("mypy a");
    const own = testOf(await find(files, tools, undefined, [], { recipe: { checks: ["ruff"] } }));
    expect(own).toMatchObject({
      checks: [{ command: "ruff" }],
      skippedSteps: [{ text: "mypy a" }],
    });
    const off = await find(files, tools, undefined, [], { lint: false });
    expect([testOf(off).checks, paid.agents]).toEqual([undefined, 0]);
  });

  it("do not matter where only the tests are wanted", async () => {
    const { find, paid } = repository();
    const files = { ...withSteps("mypy a", "./a.sh"), ...suite("net", 1, "raise") };
    const test = testOf(await find(files, tools, undefined, [], { wantsOnlyTests: true }));
    expect([test.checks, test.skippedSteps, paid.agents]).toEqual([undefined, undefined, 0]);
  });
});

it("asks an agent about a single test that fails on the base", async () => {
  const { find, paid } = repository();
  await find({ ...suite("unit", 20), ...suite("net", 1, "raise") }, pytest);
  expect(paid.agents).toBe(1);
});

it("names optional extensions that are not built", async () => {
  const files = { ...suite("unit", 1), "setup.py": 'RustExtension("a", optional=True)' };
  expect(await repository().find(files, pytest)).toMatchObject({
    findings: { warnings: ["Left to CI: the Rust extensions of setup.py."] },
  });
});
