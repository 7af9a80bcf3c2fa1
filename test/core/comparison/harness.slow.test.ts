// Scripts of every language run in the sandbox on tiny repositories.
import { spawnSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { OpenSandbox } from "../../../src/adapters/sandbox/sandbox.ts";
import { harnessFor, harnessOrShellFor } from "../../../src/core/comparison/harness.ts";
import { readRows } from "../../../src/core/comparison/script-output.ts";
import { assert } from "../../../src/core/kernel.ts";
import { projectWith, treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";
import { withLessPatience } from "../../features/sharing.ts";
import { quickGo } from "./quick-go.ts";

let sandbox: OpenSandbox;

const lacks = (tool: string): boolean => spawnSync("sh", ["-c", `command -v ${tool}`]).status !== 0;

const endless = ["for (;;);", "[[0] * 999 for _ in iter(int, 1)]"];

/** Runs the example import of the first file, then the statements, then the calls. */
const runner =
  (files: Readonly<Record<string, string>>, env = {}) =>
  async (statements: readonly string[], calls: readonly string[] = []) => {
    const tree = treeOf(files);
    const harness = harnessFor(tree, Object.keys(files));
    assert(harness !== null, "the language has a harness");
    const script = harness.scriptOf([harness.setupExample, ...statements].join("\n"), calls);
    const job = { ...harness.job(tree, script), project: projectWith(tree), env };
    const hangs = calls.some((call) => endless.includes(call));
    const given = hangs ? withLessPatience(job, ".quorum-run.cjs") : job;
    const outcome = await sandbox.run({ ...given, limitMs: 150_000 });
    const read = readRows(finished(outcome).output);
    return { ...read, rows: read.rows.map(({ input, result }) => `${input} → ${result}`) };
  };

const typescript = runner({
  "src/a.ts": `import { Kind, Size } from "./b"; export { Size } from "./b.js";
export function f(n: Size) { return { n, kind: Kind.B }; }`,
  "src/b.ts": "export enum Kind { A, B }\nexport type Size = number;",
});
const commonjs = runner({ "a.js": "let n = 0;\nmodule.exports = () => ++n;" });
const python = runner({ "src/a/__init__.py": "def f(n): return {'n': {1: 1}[n]}" });
const ruby = runner({ "lib/a.rb": "def f(n)\n  [1 / n]\nend" });
const go = runner(
  {
    "a.go": "package a\nfunc F(n int) (int, error) { return 1 / n, nil }\nfunc V() {}",
    "go.mod": "module example.test/a\ngo 1.12",
  },
  quickGo,
);
const rust = runner({
  "src/lib.rs": "pub fn f(n: i32) -> Option<i32> { Some(1 / n) }",
  "Cargo.toml": '[package]\nname = "a-b"\nversion = "0.1.0"',
});

it("chooses the first path that has a harness, and keeps scripts out of the command", () => {
  const tree = treeOf({});
  const harness = harnessFor(tree, ["README.md", "a.d.ts", "new.py", "b.js"]);
  expect(harness?.language).toBe("Python");
  expect(harness?.job(tree, "a").command).toBe(harnessFor(tree, ["b/c.py"])?.job(tree, "").command);
  expect(harnessFor(tree, ["README.md", "../a.py"])).toBeNull();
});

it.each([
  [["A.java"], "shell"],
  [["src/main.rs"], "shell"],
  [["README.md", "bin/tool"], "shell"],
  [["a.c", "a.py"], "Python"],
  [["README.md", "pom.xml", "a.d.ts"], undefined],
])("compares %j in %s", (paths, language) => {
  expect(harnessOrShellFor(treeOf({ "bin/tool": "#!/bin/sh" }), paths)?.language).toBe(language);
});

describe.skipIf(!isolates)("a script", { timeout: 180_000 }, () => {
  beforeAll(async () => void (sandbox = await opened({ slots: 1 })));
  afterAll(() => sandbox.close());

  it("loads TypeScript, awaits in order, and survives missing imports", async () => {
    const script = [
      'import { g } from "./src/a"; import { h } from "./new";',
      'const { k } = require("./new");',
      'const { m } = await import("./new");',
      "show(async () => f(1 as number));",
      "show(() => `import a from 'b'`);",
      'show("print", () => console.log("hi"));',
    ];
    const calls = ["g()", "h()", "k", "m()", "f(", "await new Map([[1n, [-0]]])"];
    expect(await typescript(script, calls)).toMatchInlineSnapshot(`
      {
        "ended": true,
        "noise": "Error: Cannot find module './new'
      Error: Cannot find module './new'
      Error: Cannot find module './new'",
        "rows": [
          "f(1 as number) → { n: 1, kind: 1 }",
          "\`import a from 'b'\` → "import a from 'b'"",
          "print → undefined, prints "hi\\n"",
          "g() → throws TypeError: g is not a function",
          "h() → throws Error: Cannot find module './new'",
          "k → throws Error: Cannot find module './new'",
          "m() → throws Error: Cannot find module './new'",
          "f( → throws SyntaxError: Expression expected",
          "await new Map([[1n, [-0]]]) → Map([[1n, [-0]]])",
        ],
      }
    `);
  });

  it("runs enums, namespaces and parameter properties, in sources and in itself", async () => {
    const declarations = [
      "enum Kind { A, B }",
      "namespace Sizes { export const small = 2; }",
      "class Box { constructor(readonly n: number) {} }",
    ];
    const sum = "new Box(Kind.B + Sizes.small).n";
    const run = runner({
      "a.ts": `${declarations.join("\n")}\nexport function f() { return ${sum}; }`,
    });
    expect(await run(declarations, ["f()", sum])).toMatchObject({
      rows: ["f() → 3", `${sum} → 3`],
      noise: "",
    });
  });

  it("drops the imports of a source that only name types, and keeps the others", async () => {
    const run = runner({
      "a.ts": `import Shape from "absent"; import * as all from "absent"; import { Size } from "absent";
import "./effect";
export function f(n: Shape | all.Size | Size) { return globalThis.effect; }`,
      "effect.ts": "globalThis.effect = 1 as number;",
    });
    expect(await run([], ["f()"])).toMatchObject({ rows: ["f() → 1"], noise: "" });
  });

  it("keeps the numbers of its lines where it has types", async () => {
    const { noise } = await commonjs(["interface A {", "  n: number;", "}", "nope();"]);
    expect(noise).toContain("script:5:1");
  });

  it("gives a source's syntax error as one", async () => {
    const run = runner({ "a.ts": "export function f() { return (1 as number; }" });
    expect((await run([], ["f()"])).rows).toEqual([
      expect.stringContaining("throws SyntaxError: Expected"),
    ]);
  });

  it("keeps later rows and earlier effects after a loop, an exit and a crash", async () => {
    const calls = ["lib()", "for (;;);", "process.exit(3)", "process.abort()", "lib()"];
    expect(await commonjs([], calls)).toMatchInlineSnapshot(`
      {
        "ended": true,
        "noise": "",
        "rows": [
          "lib() → 1",
          "for (;;); → did not end in time",
          "process.exit(3) → exits with code 3",
          "process.abort() → crashed the process",
          "lib() #2 → 2",
        ],
      }
    `);
  });

  it("reports an error outside of its rows", async () => {
    expect(await commonjs(["show(() => 1); nope();"])).toMatchObject({
      rows: ["1 → 1"],
      ended: false,
      noise: expect.stringContaining("nope is not defined"),
    });
  });

  it.skipIf(lacks("python3"))("runs in Python", async () => {
    const script = ["from a import g, f", "async def h(): return object()", "show(lambda: f( 1 ))"];
    const calls = [
      "f(0)",
      "g()",
      "f(",
      "[[0] * 999 for _ in iter(int, 1)]",
      "h()",
      "print(1)",
      "set('ba')",
      "exit(2)",
    ];
    expect(await python(script, calls)).toMatchInlineSnapshot(`
      {
        "ended": true,
        "noise": "script, line 2: ImportError: cannot import name 'g' from 'a' (/w/src/a/__init__.py)",
        "rows": [
          "f( 1 ) → {'n': 1}",
          "f(0) → throws KeyError: 0",
          "g() → throws NameError: name 'g' is not defined",
          "f( → throws SyntaxError: '(' was never closed (call, line 1)",
          "[[0] * 999 for _ in iter(int, 1)] → did not end in time",
          "h() → object()",
          "print(1) → None, prints "1\\n"",
          "set('ba') → {'a', 'b'}",
          "exit(2) → exits with code 2",
        ],
      }
    `);
  });

  it.skipIf(lacks("ruby"))("runs in Ruby", async () => {
    const script = ['require "new"', "show { f(1) }"];
    const calls = ["f(0)", "New", "exit!(2)", "Object.new", "puts 'é'"];
    expect(await ruby(script, calls)).toMatchInlineSnapshot(`
      {
        "ended": true,
        "noise": "cannot load such file -- new",
        "rows": [
          "f(1) → [1]",
          "f(0) → throws ZeroDivisionError: divided by 0",
          "New → throws NameError: uninitialized constant New",
          "exit!(2) → exits with code 2",
          "Object.new → #<Object>",
          "puts 'é' → nil, prints "é\\n"",
        ],
      }
    `);
  });

  it.skipIf(lacks("go"))("runs in Go", async () => {
    const script = [
      'import "example.test/a/missing"',
      "n := 1 // unused once its row is replaced",
      'for _, s := range []string{"é"} { show("loop", func() any { return a.G(s) }) }',
      'show("two", func() any { return a.F(1) })',
      'show(func() any { return values(a.F(len(`")show(`))) })',
      "show(func() any { m := 1; m--; return m })",
      "show(func() any { return a.G(2) })",
      `show("long", func() any { return len("${"x".repeat(300)}") + a.G() })`,
    ];
    const calls = ["a.F(0)", "a.G(n)", "a.F(", "a.F(1 1)", "a.V()", "os.Exit(2)", "missing.F()"];
    expect(await go(script, [...calls, "&map[int]int{2: 1, 1: 2}"])).toMatchInlineSnapshot(`
      {
        "ended": true,
        "noise": "no required module provides package example.test/a/missing; to add it:",
        "rows": [
          "loop → does not compile: undefined: a.G",
          "two → (1, nil)",
          "a.F(len(\`")show(\`)) → (0, nil)",
          "func() any { m := 1; m--; return m }() → 0",
          "a.G(2) → does not compile: undefined: a.G",
          "long → does not compile: undefined: a.G",
          "a.F(0) → panics: runtime error: integer divide by zero",
          "a.G(n) → does not compile: undefined: a.G",
          "a.F( → does not compile: syntax error",
          "a.F(1 1) → does not compile: syntax error: unexpected literal 1 in argument list; possibly missing comma or )",
          "a.V() → nil",
          "os.Exit(2) → exits with code 2",
          "missing.F() → does not compile: undefined: missing",
          "&map[int]int{2: 1, 1: 2} → &{1: 2, 2: 1}",
        ],
      }
    `);
  });

  it.skipIf(lacks("cargo"))("runs in Rust", async () => {
    const script = ["use a_b::{f, g};", "use std::collections::HashSet;", "show(|| (f(2), ')'));"];
    const calls = ["f(1)", "f(0)", 'g("é")', "std::process::exit(2)", "HashSet::from([3, 1, 2])"];
    expect(await rust(script, calls)).toMatchInlineSnapshot(`
      {
        "ended": true,
        "noise": "",
        "rows": [
          "(f(2), ')') → (Some(0), ')')",
          "f(1) → Some(1)",
          "f(0) → panics: attempt to divide by zero",
          "g("é") → does not compile: cannot find function \`g\` in this scope",
          "std::process::exit(2) → exits with code 2",
          "HashSet::from([3, 1, 2]) → {1, 2, 3}",
        ],
      }
    `);
  });
});
