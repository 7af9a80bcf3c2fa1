// Which tests a check runs on each side, with which command, and what it concludes from them.
import { describe, expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { sha } from "../../../src/core/kernel.ts";
import { textAt, type Tree } from "../../../src/core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import { baseProject } from "../../../src/engine/verification/sandbox.ts";
import { openCheckContext } from "../../../src/features/check/engine/context.ts";
import { findSuites, firstTestsOf } from "../../../src/features/check/engine/suites.ts";
import { testChange } from "../../../src/features/check/engine/tests.ts";
import { syntax, treeOf } from "../../core/context/repository.ts";
import { pathAt } from "../../core/patch/trees.ts";

type Files = Readonly<Record<string, string>>;

const testsIn = (tree: Tree) => [...tree.keys()].filter((path) => path.endsWith(".test.js"));

/**
 * Each test file is one test. It says how many seconds it takes, and fails if `src/a.js` holds its
 * path. With `needsAll`, the command fails unless it finds so many files.
 */
function simulate({ tree, limitMs }: SandboxJob, needsAll: number): SandboxOutcome {
  const files = testsIn(tree);
  if (files.length < needsAll) return { kind: "finished", code: 1, output: "too few", ms: 10 };
  const seconds = files.map((path) => Number(/takes (\d+)/u.exec(textAt(tree, path) ?? "")?.[1]));
  const ms = 1000 * seconds.reduce((a, b) => a + b, 0);
  if (ms > limitMs) return { kind: "limit", which: "wall", output: "", ms: limitMs };
  const fails = (path: string) => textAt(tree, pathAt("src/a.js"))?.includes(path);
  const lines = files.map((path, i) => `${fails(path) ? "not ok" : "ok"} ${i + 1} - ${path}`);
  const output = ["TAP version 13", ...lines, `1..${files.length}`, ""].join("\n");
  return { kind: "finished", code: Number(files.some(fails)), output, ms };
}

async function check(base: Files, head: Files, { needsAll = 0, ...options }: Options = {}) {
  const jobs: SandboxJob[] = [];
  const sandbox = { run: async (job: SandboxJob) => (jobs.push(job), simulate(job, needsAll)) };
  const repository = { installation: 0, id: 1, owner: "a", name: "b" };
  const commit = { head: sha("a".repeat(40)), tree: treeOf(base) };
  const change = {
    project: baseProject(repository, commit, defaultConfig),
    settings: defaultConfig,
    head: treeOf(head),
    description: "",
    trustsManifests: true,
    ...options,
  };
  const means = { sandbox, syntax, agent: null };
  const suites = await findSuites(change, means);
  const context = openCheckContext(change, means, suites);
  const { broken, idle } = await testChange(context, firstTestsOf(change));
  const commands = [context.base.tests?.command, context.head.tests?.command];
  const plain = jobs.filter(({ command }) => commands.includes(command));
  const ran = [...new Set(plain.flatMap(({ tree }) => testsIn(tree)))].toSorted();
  return { ...context, broken, idle, jobs: plain, ran, all: jobs };
}

interface Options {
  readonly needsAll?: number;
  readonly runsAllTests?: boolean;
  readonly trustsManifests?: boolean;
}

const testOf = (module: string, seconds = 1) => `import "../src/${module}.js"; // takes ${seconds}`;
const manifest = (test: string) => ({ "package.json": JSON.stringify({ scripts: { test } }) });
const small: Files = {
  ...manifest("node --test"),
  "src/a.js": "",
  "src/b.js": "",
  "test/a.test.js": testOf("a"),
  "test/b.test.js": testOf("b", 200),
};
/** Forty more test files, which all import the change. */
const libraryOf = (seconds: number): Files => ({
  ...small,
  "test/a.test.js": testOf("a", seconds),
  ...Object.fromEntries(
    Array.from({ length: 40 }, (_, i) => [`test/t${10 + i}.test.js`, testOf("a", seconds)]),
  ),
});
const edited = (files: Files, text = "// edited"): Files => ({ ...files, "src/a.js": text });

describe("the test files of a check", () => {
  it("are those that import the change, also while the command is searched", async () => {
    const { jobs, notes } = await check(small, edited(small));
    expect(jobs.map(({ tree, limitMs }) => [testsIn(tree), limitMs <= 6000])).toEqual([
      [["test/a.test.js"], false],
      [["test/a.test.js"], false],
      [["test/b.test.js"], true],
    ]);
    expect(notes).toContainEqual(expect.stringMatching(/^Ran 1 of 2 test files: the others/u));
  });

  it.each([
    [1, true],
    [70, false],
  ])("that take %d s and partly fail are tried with another command: %s", async (seconds, is) => {
    const base = {
      ...small,
      "package.json": '{ "scripts": { "test": "node --test", "test:unit": "node --test test" } }',
      "src/a.js": "// test/c.test.js",
      "test/c.test.js": testOf("a", seconds),
    };
    const { all } = await check(base, edited(base, "// test/c.test.js, still"));
    expect(new Set(all.map(({ command }) => command)).size > 1).toBe(is);
  });

  it("are all of a quick suite, whose imports may not show the way to the change", async () => {
    const base = { ...small, "test/b.test.js": testOf("b") };
    const { broken, notes } = await check(base, edited(base, "// test/b.test.js"));
    expect([broken, notes.filter((one) => one.startsWith("Ran"))]).toEqual([
      ["test/b.test.js"],
      [],
    ]);
  });

  it("include those that import the change through a component", async () => {
    const component = { "src/Cart.vue": '<script>import "./a.js";</script>' };
    const base = {
      ...small,
      ...component,
      "test/c.test.js": 'import "../src/Cart.vue"; // takes 1',
    };
    expect((await check(base, edited(base))).nearTests).toEqual([
      "test/a.test.js",
      "test/c.test.js",
    ]);
  });

  it("start with those whose folder is named like that of the change", async () => {
    const test = 'import "../../src/cart/sum.js"; // takes 1';
    const base = {
      ...small,
      "src/cart/sum.js": "",
      "test/ads/x.test.js": test,
      "test/cart/x.test.js": test,
    };
    const { nearTests } = await check(base, { ...base, "src/cart/sum.js": "// edited" });
    expect(nearTests).toEqual(["test/cart/x.test.js", "test/ads/x.test.js"]);
  });

  it("are the nearest within the time, where all of them do", async () => {
    const { ran, notes } = await check(libraryOf(5), edited(libraryOf(5)));
    expect([ran.length, ran[0]]).toEqual([6, "test/a.test.js"]);
    expect(notes).toContainEqual(expect.stringMatching(/^Ran 6 of 42 .*nearest of 41 files/u));
  });

  it("are all that import it if they are quick, and a far one counts as broken", async () => {
    const result = await check(libraryOf(0), edited(libraryOf(0), "// test/t49.test.js"));
    expect(result.ran).toEqual(expect.arrayContaining([...result.nearTests]));
    expect(result.broken).toEqual(["test/t49.test.js"]);
  });

  it("do not include a round that turns out to be slow on the base", async () => {
    const base = { ...libraryOf(1), "test/t20.test.js": testOf("a", 500) };
    const { jobs, broken, notes } = await check(base, edited(base));
    const slow = jobs.filter(({ tree }) => tree.has(pathAt("test/t20.test.js")));
    expect(slow).toMatchObject([{ limitMs: 60_000, isTimeBoxed: true, mayReuseOutcome: true }]);
    expect([broken, notes[0]]).toEqual([[], expect.stringContaining("Ran 3 of 42")]);
  });

  it("are the whole suite on request", async () => {
    const { ran, jobs } = await check(small, edited(small), { runsAllTests: true });
    expect([ran.length, jobs.length]).toEqual([2, 2]);
  });

  it("are the whole suite if its command needs every file", async () => {
    const { broken } = await check(small, edited(small, "// test/b.test.js"), { needsAll: 2 });
    expect(broken).toEqual(["test/b.test.js"]);
  });

  it("may reuse every outcome of the base, except where a broken test is repeated", async () => {
    const { jobs } = await check(libraryOf(5), edited(libraryOf(5), "// test/t10.test.js"));
    const sideOf = ({ tree }: SandboxJob) => (textAt(tree, pathAt("src/a.js")) ? "head" : "base");
    expect(jobs.map((job) => `${sideOf(job)}${job.mayReuseOutcome ? " kept" : ""}`)).toEqual([
      "base kept",
      "head",
      "base kept",
      "head",
      "head",
      "base",
    ]);
  });
});

describe("each side", () => {
  const mocha = { ...small, ...manifest("mocha"), "test/b.test.js": testOf("b") };
  const moved = { ...mocha, ...manifest("node --test") };

  it("has its own command", async () => {
    const { base, head, broken } = await check(mocha, moved);
    expect(head.tests?.command).not.toBe(base.tests?.command);
    expect([head.tests?.command, broken]).toEqual([
      (await check(moved, edited(moved))).base.tests?.command,
      [],
    ]);
  });

  it("has the base's command if the change is a stranger's", async () => {
    const { base, head } = await check(mocha, moved, { trustsManifests: false });
    expect(head.tests).toEqual(base.tests);
  });

  it("has its own name for a test file, whose broken test is found", async () => {
    const { "test/a.test.js": text = "", ...rest } = edited(small, "// test/new.test.js");
    const base = { ...small, "test/c.test.js": `${testOf("a")} again` };
    const result = await check(base, {
      ...rest,
      "test/c.test.js": base["test/c.test.js"],
      "test/new.test.js": text,
    });
    expect(result.broken).toEqual(["test/new.test.js"]);
  });

  it("has its own name for a source file, of which only the edits count", async () => {
    const code = (end: string) => `export function f() {\n  start();\n  ${end}();\n}\n`;
    const { hunks, compared, moves } = await check(
      { ...small, "src/old.js": code("stop") },
      { ...small, "lib/new.js": code("halt") },
    );
    expect([...moves]).toEqual([["lib/new.js", "src/old.js"]]);
    expect([...compared.lines]).toEqual([["lib/new.js", [3]]]);
    expect(hunks).toEqual([{ path: "lib/new.js", line: 3, added: 1, removed: ["  stop();\n"] }]);
  });
});
