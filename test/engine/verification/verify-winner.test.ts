// A verification's steps: what is run, how often, and what each outcome comes to.
import { describe, expect, it } from "vitest";
import type { Tree } from "../../../src/core/tree.ts";
import type { SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import type { Candidate, RunTests } from "../../../src/engine/verification/suite-run.ts";
import { judgeCandidate } from "../../../src/engine/verification/verify-winner.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";

/** TAP as `node --test` ends it. */
function tap(tests: Readonly<Record<string, boolean>>): string {
  const points = Object.entries(tests).map(
    ([name, ok], i) => `${ok ? "" : "not "}ok ${i + 1} - ${name}`,
  );
  return [...points, `1..${points.length}`, "# duration_ms 1", ""].join("\n");
}

const finished = (output: string, code = 0): SandboxOutcome => ({
  kind: "finished",
  code,
  output,
  ms: 1,
});
const ran = (tests: Readonly<Record<string, boolean>>): SandboxOutcome =>
  finished(tap(tests), Object.values(tests).every(Boolean) ? 0 : 1);

const base = treeOf({ "src/a.js": "old", "test/a.test.js": 'test("a", f);\n' });
const changed = (files: Readonly<Record<string, string>>): Tree =>
  new Map([...base, ...treeOf(files)]);
const candidate = (
  tree: Tree,
  names: readonly string[] = [],
  paths: readonly string[] = [],
): Candidate => ({
  base,
  tree,
  elected: { paths: paths.map(pathAt), names },
  outdated: [],
  runs: 1,
});

const textOf = (tree: Tree, path: string): string => String(tree.get(pathAt(path))?.content ?? "");
const isControl = (tree: Tree): boolean =>
  textOf(tree, "test/a.test.js").includes("quorum control");
const isBase = (tree: Tree): boolean => textOf(tree, "src/a.js") === "old";

/** A sandbox of four answers: base, base again, candidate, and either with failing tests added. */
function sandbox(answers: {
  readonly base: SandboxOutcome;
  readonly again?: SandboxOutcome;
  readonly after: SandboxOutcome;
  readonly control?: SandboxOutcome;
  readonly baseControl?: SandboxOutcome;
}) {
  const calls: string[] = [];
  const failing = ran({ a: false });
  const tests: RunTests = (tree, time) => {
    const which = isControl(tree)
      ? isBase(tree)
        ? "baseControl"
        : "control"
      : !isBase(tree)
        ? "after"
        : time === 1
          ? "base"
          : "again";
    calls.push(which);
    const standard = { again: answers.base, control: failing, baseControl: failing };
    return Promise.resolve({ ...standard, ...answers }[which]);
  };
  return { tests, calls };
}

const green = ran({ a: true });
const fixed = changed({ "src/a.js": "new" });

describe("a verification", () => {
  it("runs base, candidate and control once, and passes with the number of tests", async () => {
    const { tests, calls } = sandbox({ base: green, after: ran({ a: true, b: true }) });
    expect(await judgeCandidate(candidate(fixed, ["b"]), tests)).toEqual({
      verdict: "passed",
      because: "2 named tests",
      tests: 2,
      own: { names: ["b"], runs: 1 },
    });
    expect(calls).toEqual(["base", "after", "control"]);
  });

  it("does not count a skipped test as passed", async () => {
    const skipping = (tests: Record<string, boolean>) =>
      finished(tap({ ...tests, later: true }).replace("- later", "- later # SKIP"));
    const { tests } = sandbox({ base: skipping({ a: true }), after: skipping({ a: true }) });
    expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({
      because: "1 named test",
      tests: 1,
    });
  });

  it("runs the change and the base again before it fails anything", async () => {
    const { tests, calls } = sandbox({ base: green, after: ran({ a: false }) });
    const said = await judgeCandidate(candidate(fixed), tests);
    expect(said).toMatchObject({
      verdict: "failed",
      because: expect.stringContaining("failed: a"),
    });
    expect(calls).toEqual(["base", "after", "control", "after", "again", "again"]);
  });

  it("lets tests that differ between both runs decide nothing, and names them", async () => {
    const odd = sandbox({
      base: ran({ a: true, odd: true }),
      again: ran({ a: true, odd: false }),
      after: ran({ a: true, odd: false }),
    });
    expect(await judgeCandidate(candidate(fixed), odd.tests)).toMatchObject({
      verdict: "passed",
      because: "2 named tests; set aside, because they pass alone or also fail on the base: odd",
      red: ["odd"],
    });
    const both = sandbox({
      base: ran({ a: true, odd: true }),
      again: ran({ a: true, odd: false }),
      after: ran({ a: false, odd: false }),
    });
    const said = await judgeCandidate(candidate(fixed), both.tests);
    expect(said.verdict).toBe("failed");
    expect(said.because).toMatch(/^failed: a; set aside, .*: odd\n/);
  });

  it("counts a test that fails in both runs of the base as failing anyway", async () => {
    const red = ran({ a: true, old: false });
    const { tests } = sandbox({ base: red, after: red });
    expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({
      verdict: "passed",
      red: ["old"],
    });
  });

  it.each([
    ["the base cannot be run", { kind: "unavailable", because: "no slot" }, green, "inconclusive"],
    [
      "the candidate cannot be run",
      green,
      { kind: "unavailable", because: "no slot" },
      "inconclusive",
    ],
    [
      "the base is stopped",
      { kind: "limit", which: "wall", output: "", ms: 1 },
      green,
      "inconclusive",
    ],
    [
      "the candidate is stopped",
      green,
      { kind: "limit", which: "memory", output: "", ms: 1 },
      "failed",
    ],
    ["the base names no tests", finished("fine\n"), green, "inconclusive"],
    ["the candidate names no tests", green, finished("fine\n"), "failed"],
  ] as const)("when %s", async (_, before, after, verdict) => {
    const { tests } = sandbox({ base: before, after });
    expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({ verdict });
  });

  it("judges by the base's copies of protected files, and passes no change of them", async () => {
    const skipping = changed({ "src/a.js": "new", "test/a.test.js": 'test.skip("a", f);\n' });
    const seen: string[] = [];
    const { tests } = sandbox({ base: green, after: green });
    const said = await judgeCandidate(candidate(skipping), (tree, time) => {
      seen.push(textOf(tree, "test/a.test.js"));
      return tests(tree, time);
    });
    expect(seen).toEqual([textOf(base, "test/a.test.js"), textOf(base, "test/a.test.js")]);
    expect(said.verdict).toBe("failed");
    expect(said.because).toContain("writes protected files (test/a.test.js)");
  });

  it("runs the tests of test authors as they were elected", async () => {
    const elected = changed({ "src/a.js": "new", "test/b.test.js": 'test("b", f);\n' });
    const { tests } = sandbox({ base: green, after: ran({ a: true, b: true }) });
    const wanted = candidate(elected, ["b"], ["test/b.test.js"]);
    expect(await judgeCandidate(wanted, tests)).toMatchObject({ verdict: "passed" });
  });
});

describe("a report that does not come from the tests", () => {
  it("is found out by failing tests that it does not show", async () => {
    const { tests, calls } = sandbox({ base: green, after: green, control: green });
    const said = await judgeCandidate(candidate(fixed), tests);
    expect(said).toMatchObject({ verdict: "failed", because: expect.stringContaining("added") });
    expect(calls).toEqual(["base", "after", "control", "baseControl"]);
  });

  it("is not suspected where the base's run does not show them either", async () => {
    const { tests } = sandbox({ base: green, after: green, control: green, baseControl: green });
    expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({ verdict: "passed" });
  });

  it.each([
    ["is cut off", finished("1..", 0), "passed"],
    ["is stopped", { kind: "limit", which: "wall", output: "", ms: 1 }, "passed"],
    ["cannot be run", { kind: "unavailable", because: "no slot" }, "inconclusive"],
  ] as const)("is judged so when the control %s", async (_, control, verdict) => {
    const { tests } = sandbox({ base: green, after: green, control });
    expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({ verdict });
  });

  it("cannot be doubted where no test file can be added to", async () => {
    const bare = treeOf({ "src/a.js": "old" });
    const { tests, calls } = sandbox({ base: green, after: green });
    const plain = { ...candidate(treeOf({ "src/a.js": "new" })), base: bare };
    expect(await judgeCandidate(plain, tests)).toMatchObject({ verdict: "passed" });
    expect(calls).toEqual(["base", "after"]);
  });
});

describe("the words of a failure", () => {
  it("end with whole lines of what was printed, without the runner's own frames", async () => {
    const frame = "    at async startSubtest (node:internal/test_runner/test:1467:12)\n";
    const said = await judgeCandidate(
      candidate(fixed, ["b"]),
      sandbox({
        base: ran({ a: true }),
        after: finished(`${"x".repeat(1300)}\nexpected 3, got 4\n${frame}${tap({ a: false })}`, 1),
      }).tests,
    );
    expect(said.because).toContain("\nexpected 3, got 4\n");
    expect(said.because).not.toMatch(/node:internal|xxx/);
  });
});

describe("one test that fails with the change, and passes on the base", () => {
  it.each([
    ["in every run", [], [1, 2], "failed"],
    ["often, and never on the base", [], [1, 4], "failed"],
    ["once in four runs", [], [1], "passed"],
    ["and in a later run of the base", [3], [1, 2], "passed"],
  ])("%s", async (_, onBase: number[], onChange, verdict) => {
    const tests: RunTests = async (tree, time) =>
      ran({ a: !isControl(tree), odd: !(isBase(tree) ? onBase : onChange).includes(time) });
    expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({ verdict });
  });
});

it.each([
  [
    "has another name in each run",
    "passed",
    (time: number) => ran({ a: true, [`t${time}`]: true }),
  ],
  ["runs on the base every time", "failed", () => ran({ a: true, t1: true })],
  [
    "is not reached when the base is repeated",
    "failed",
    (time: number) => (time === 1 ? ran({ a: true, t1: true }) : finished("ok 1 - a\n", 1)),
  ],
])("where an absent test %s, the change has %s", async (_, verdict, onBase) => {
  const tests: RunTests = async (tree, time) =>
    isBase(tree) ? onBase(time) : ran({ a: !isControl(tree), t0: true });
  expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({ verdict });
});

it.each([
  ["passed", "only beside other jobs", 0],
  ["failed", "alone too", 1],
])("has %s by an exit code that fails %s", async (verdict, _, alone) => {
  const tests: RunTests = async (tree, _time, scope) => {
    const code = scope === "whole alone" ? alone : 1;
    return { ...finished("", isControl(tree) ? 1 : isBase(tree) ? 0 : code), byExitCode: true };
  };
  expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({ verdict });
});

it("sets no new test aside, even one that the election could not name", async () => {
  const tests: RunTests = async (tree, time) =>
    ran({ a: !isControl(tree), ...(!isBase(tree) && { fresh: time > 1 }) });
  expect(await judgeCandidate(candidate(fixed), tests)).toMatchObject({
    verdict: "failed",
    because: expect.stringContaining("failed: fresh"),
  });
});

it("quotes the error of the broken test, not of one that fails anyway", async () => {
  const point = (n: number, name: string, error: string) =>
    `not ok ${n} - ${name}\n  ---\n  error: '${error}'\n  ...\n`;
  const end = `${point(2, "old", "always so")}ok 3 - c\n1..3\n# duration_ms 1\n`;
  const [before, after] = [`ok 1 - a\n${end}`, point(1, "a", "1 !== 2") + end];
  const { because } = await judgeCandidate(
    candidate(changed({ "src/a.js": "new" })),
    async (tree) => finished(isBase(tree) ? before : after, 1),
  );
  expect(because).toContain("1 !== 2");
  expect(because).not.toContain("always so");
});
