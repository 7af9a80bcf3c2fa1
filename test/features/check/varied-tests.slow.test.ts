// The tests of tiny repositories are varied where they stand, in the real sandbox.
import { afterAll, describe, expect, it } from "vitest";
import { checkTitle } from "../../../src/features/check/report/result.ts";
import { variedFolder } from "../../../src/languages/varied-tests.ts";
import { isolates, needsBubblewrap, opened } from "../../adapters/sandbox/opened.ts";
import { nodeTest } from "../../cli/halves.ts";
import { checkingIn } from "./varying.ts";

const sandbox = isolates ? await opened() : null;
afterAll(() => sandbox?.close());
const check = checkingIn(sandbox);

const inNode = (source: string, tests: string, command = nodeTest, more = {}) =>
  check(
    command,
    {
      "package.json": '{ "type": "module", "private": true }',
      "index.js": source,
      "a.test.js":
        'import assert from "node:assert";\nimport { beforeEach, mock, test } from "node:test";\n' +
        `import * as lib from "./index.js";\n${tests}`,
    },
    more,
  );

describe.skipIf(!isolates)(`varied tests${needsBubblewrap}`, { timeout: 180_000 }, () => {
  it("reach code through mocks, fixtures, tables and callbacks", async () => {
    const { findings, found } = await inNode(
      `export const first = async (api) => (await api.search())[0]«?.title|.title»;

      export class Box { take(n) { «" ".repeat(70 - n);» return n; } }

      export const initial = (text) => text«.charAt(0)|[0]».toUpperCase();

      export const later = (is, then) => { «if (is) null.a;» setImmediate(then, 1); };`,
      `let box;
      beforeEach(() => (box = new lib.Box()));
      test("mock", async () => {
        const api = { search: mock.fn(async () => [{ title: "Hat" }]) };
        assert.equal(await lib.first(api), "Hat");
      });
      test("fixture", () => assert.equal(box.take(3), 3));
      for (const [text, expected] of [["ab", "A"]])
        test("table", () => assert.equal(lib.initial(text), expected));
      test("callback", (t, done) => {
        lib.later(false, (one) => { assert.equal(one, 1); done(); });
      });`,
      "node --test",
    );
    expect(found).toEqual([
      "regression: await lib.first(api)",
      expect.stringMatching(/^regression: box\.take\([789]\d\)$/u),
      'regression: lib.initial("")',
      expect.stringMatching(/^regression: lib\.later\(true, /u),
    ]);
    expect(findings.map(({ setup }) => setup)).toContain(
      "// Based on the test at a.test.js:6\nconst api = { search: mock.fn(async () => []) };",
    );
  });

  it("do not take one tested refusal of a shared helper for all of them", async () => {
    const { found, provingTests } = await inNode(
      `const need = (is, text) => { if (!is) throw new Error(text); };
      export const f = (is) => { «need(is, "one reason");» return 1; };

      export const g = (is) => { «need(is, "another cause");» return 1; };`,
      `test("old", () => { assert.equal(lib.f(true), 1); assert.equal(lib.g(true), 1); });
      «test("new", () => assert.throws(() => lib.f(false)));»`,
    );
    expect(found).toEqual(["asked: lib.f(false)", "regression: lib.g(false)"]);
    expect(provingTests).toEqual([expect.stringMatching(/new$/u)]);
  });

  it("ignore noise, new options, refused inputs and values that a type excludes", async () => {
    const { found, verdict } = await inNode(
      `export const noise = () => Math.random() «+ 0»;
      export const refuse = (is) => { if (is) throw new Error("no«!»"); return 1; };
      export const typed = (o) => { «if (o.mode !== "fast" || o.fresh) throw 1;» return "fast"; };
      /** @param {"s" | "+"} unit */
      export const unit = (unit) => { «if (!/^[s+]$/.test(unit)) throw 1;» return 1; };`,
      `test("all", () => {
        const { Buffer } = globalThis;
        delete globalThis.Buffer;
        assert.ok(lib.noise() < 1);
        assert.equal(lib.refuse(false), 1);
        assert.ok(lib.typed({ mode: "fast", «fresh: false» }));
        assert.equal(lib.unit("s"), 1);
        globalThis.Buffer = Buffer;
      });`,
      nodeTest,
      { triesAll: true },
    );
    expect([verdict, found]).toEqual(["passed", []]);
  });

  it("call no result expected that breaks a test which is not edited", async () => {
    const { found, brokenTests } = await inNode(
      "export const f = () => «1|2»;",
      'test("a", () => assert.equal(lib.f(), 1));\n«test("b", () => {});»',
    );
    expect([found, brokenTests]).toEqual([["difference: lib.f()"], ["a"]]);
  });

  it("compare a file in scripts/ if a test imports from there", async () => {
    const { found, coverage } = await check(nodeTest, {
      "scripts/lib/a.js": "exports.f = (is) => { «if (!is) throw 1;» return 1; };",
      "a.test.js":
        'const assert = require("assert");\nassert(require("./scripts/lib/a.js").f(true));',
    });
    expect([found, coverage?.lines]).toEqual([
      ['regression: require("./scripts/lib/a.js").f(false)'],
      1,
    ]);
  });

  it("send a request that ends in a callback, whose assertion counts its calls", async () => {
    const { found } = await inNode(
      "export const f = (is) => { «if (!is) null.a;» return 1; };",
      `const request = () => ({ expect: (status, then) => then() });
      test("a", (t, done) => {
        let calls = 0;
        function cb() {
          assert.ok(calls++ < 1);
          if (calls === 1) { assert.equal(lib.f(true), 1); done(); }
        }
        request().expect(200, cb);
      });`,
    );
    expect(found).toEqual(["regression: lib.f(false)"]);
  });

  it("show no call of a function that the change adds", async () => {
    const { found } = await inNode(
      "export const f = () => «1|2 - 1»;\n«export const g = () => 2;»",
      'test("a", () => assert.equal(lib.f(), 1));\n«test("b", () => assert.equal(lib.g(), 2));»',
    );
    expect(found).toEqual([]);
  });

  it("only list a failure of a function that a library's users cannot reach", async () => {
    const { found } = await check(nodeTest, {
      "package.json": '{ "name": "a", "main": "index.js" }',
      "index.js": 'exports.run = () => require("./inner.js").inner(true);',
      "inner.js": "function inner(is) { «if (!is) throw 1;» return 1; }\nexports.inner = inner;",
      "a.test.js": 'const assert = require("assert");\nassert(require("./inner.js").inner(true));',
    });
    expect(found).toEqual(['difference: require("./inner.js").inner(false)']);
  });

  it("report the same failure as a regression if a public function has it too", async () => {
    const { found } = await check(nodeTest, {
      "package.json": '{ "name": "a", "main": "index.js" }',
      "index.js": 'exports.run = (is, more) => require("./inner.js").inner(is) + more;',
      "inner.js": "function inner(is) { «if (!is) throw 1;» return 1; }\nexports.inner = inner;",
      "a.test.js": `const assert = require("assert");
        assert(require("./inner.js").inner(true));
        assert(require("./index.js").run(true, true));`,
    });
    expect(found).toContainEqual(expect.stringMatching(/^regression: .*run\(false/u));
  });

  it.each([
    ["no new test", "", "regression", false],
    ["a new test that expects the failure", "«assert.throws(() => lib.half(-1));»", "asked", true],
  ])("run beside a quick probe only to judge it: %s", async (_, added, kind, runsTests) => {
    const script = 'import { half } from "./index.js";\nshow(() => half(-4));';
    const { found, jobs, comparedCalls } = await check(
      nodeTest,
      {
        "package.json": '{ "type": "module", "private": true }',
        "index.js": 'export function half(n) { «if (n < 0) throw Error("low");» return n / 2; }',
        "a.test.js": `import assert from "node:assert"; import { test } from "node:test";
          import * as lib from "./index.js";
          test("a", () => { assert.equal(lib.half(2), 1); ${added} });`,
      },
      { isQuick: true, givenProbe: { script, extension: ".js" } },
    );
    expect([found, comparedCalls]).toEqual([[`${kind}: half(-4)`], 1]);
    expect(jobs.some(({ command }) => command.includes(variedFolder))).toBe(runsTests);
  });

  it.each([
    ["one", "Could not judge the change"],
    ["two", "No regression in the probe's calls; no test was compared"],
  ])("are not vouched for by a quick probe of %s()", async (name, title) => {
    const script = `show(() => require("./index.js").${name}());`;
    const result = await check(
      nodeTest,
      {
        "package.json": '{ "private": true }',
        "index.js": "exports.one = () => 1;\n\nexports.two = () => «2|1 + 1»;",
        "a.test.js": 'require("node:test")("a", () => { «throw 1;» });',
      },
      { isQuick: true, givenProbe: { script, extension: ".cjs" } },
    );
    expect(checkTitle(result)).toBe(title);
  });

  it.each([
    ["only another function", "assert.equal(lib.other(1), 1);", "No test near it ran a changed"],
    ["no result", "lib.make(1);", "look at no steady result"],
    ["a failure of their own", "assert.ok(lib.make(1).a.b);", "look at no steady result"],
  ])("do not pass a change if the tests look at %s", async (_, body, cause) => {
    const result = await inNode(
      "export const other = (n) => n;\n\nexport const make = (n) => new (class {})(n«, 1»);",
      `test("a", () => { ${body} });\ntest("b", () => {});`,
    );
    expect(result).toMatchObject({ verdict: "unjudged", comparedCalls: 0 });
    expect(result.because).toContain(cause);
  });

  it("do not pass a file that exports other values, but one with other types", async () => {
    const files = { "a.test.js": 'require("node:test")("a", () => {});', "b.ts": "" };
    const barrel = await check(nodeTest, {
      ...files,
      "a.ts": 'export { «a|b» as c } from "./b";',
    });
    const types = await check(nodeTest, { ...files, "a.ts": "export type A = «1|2»;" });
    expect([barrel.verdict, types.verdict]).toEqual(["unjudged", "passed"]);
  });

  it("confirm a difference in a test that relies on an earlier one", async () => {
    const { found } = await inNode(
      "export const all = [];\n\nexport const last = () => [all[0]?.name«?.toUpperCase()»];",
      `test("adds", () => void lib.all.push({ name: "a" }));
      test("reads", () => assert.ok(lib.last()));`,
    );
    expect(found).toEqual(["difference: lib.last()"]);
  });

  it("compare a constant through the function that reads it, and no other constant", async () => {
    const { coverage, verdict } = await inNode(
      "const rate = «2|1 + 1»;\n\nconst unused = «1|2»;\n\nexport const f = (n) => rate * n;",
      'test("a", () => assert.equal(lib.f(1), 2));',
    );
    expect([verdict, coverage?.ran, coverage?.uncompared]).toEqual([
      "passed",
      2,
      [{ path: "index.js", lines: [3] }],
    ]);
  });

  it("only list a failure for a value of a kind that no test passes", async () => {
    const { found, verdict } = await inNode(
      "export const label = (item) => String(item.name«|.toString()»);",
      'test("a", () => assert.equal(lib.label({ name: "a" }), "a"));',
    );
    expect(verdict).toBe("passed");
    expect(found).toEqual([expect.stringMatching(/^difference: lib\.label\((?:\{\}|1|.*null)/u)]);
  });

  it("list another result of a line that only a missing value reaches", async () => {
    const { found } = await inNode(
      `export function label(name) {
        if (name === null) {
          return "«anon|»";
        }
        return name;
      }`,
      'test("a", () => assert.equal(lib.label("a"), "a"));',
    );
    expect(found).toEqual(["difference: lib.label(null)"]);
  });

  it("compare a program that a test starts", async () => {
    const { findings, coverage } = await check("node --test", {
      "package.json": '{ "private": true }',
      "main.js":
        "function initial(text) { return text«.charAt(0)|[0]».toUpperCase(); }\n\n" +
        "const unused = «1|2»;\n\nconsole.log(initial(process.argv[2]));",
      "a.test.js": `const { spawnSync } = require("child_process");
        function run(name) { return spawnSync(process.execPath, ["main.js"].concat(name)); }
        const [test, assert] = [require("node:test"), require("assert")];
        test("a", () => {
          const result = run("ab");
          assert.equal(result.status, 0);
        });`,
    });
    expect(findings).toContainEqual(
      expect.objectContaining({
        kind: "regression",
        after: expect.stringMatching(/^throws Type/u),
      }),
    );
    expect(coverage?.uncompared).toEqual([{ path: "main.js", lines: [3] }]);
  });

  it("compare what the code prints, apart from its results and from what tests print", async () => {
    const { findings } = await inNode(
      'export const load = (name) => { console.log("«loaded|read»", name); return 1; };',
      'test("a", () => { console.log(Math.random()); assert.equal(lib.load("a"), 1); });',
    );
    expect(findings).toMatchObject([
      { kind: "difference", before: 'prints "loaded \\n"', after: 'prints "read \\n"' },
    ]);
  });

  it("pass options that the changed code reads, from other calls or as switches", async () => {
    const { found } = await inNode(
      `export const pad = (text, options) => text.padEnd(«options.width ?? 0|0», options.fill);

      export const cut = (text, options) => {
        if (options.trim)
          return text.trim«|End»();
        return text;
      };
      export const other = () => 1;`,
      `test("a", () => assert.equal(lib.pad("", { fill: "." }), ""));
      test("b", () => assert.equal(lib.cut(" a", {}), " a"));
      test("c", () => assert.ok(lib.other({ width: 3 })));`,
    );
    expect(found).toEqual([
      expect.stringMatching(/^difference: lib\.cut\(" a?", \{ trim: true \}\)/u),
      expect.stringMatching(/^difference: lib\.pad\(.*width: \d/u),
    ]);
  });

  it("do not take an unchanged log line for a result", async () => {
    const { verdict } = await inNode(
      'export const save = (db) => { console.log("saving"); db.push(«1|2»); };',
      'test("a", () => { lib.save([]); });',
    );
    expect(verdict).toBe("unjudged");
  });

  it("call no rejection expected that breaks a test which is not edited", async () => {
    const { found } = await inNode(
      'export const load = async () => { «throw new Error("gone");» return 1; };',
      'test("a", () => assert.doesNotReject(lib.load()));',
    );
    expect(found).toEqual(["regression: lib.load()"]);
  });

  it("run code with dates in a time zone that has an offset, and say so", async () => {
    const { findings } = await inNode(
      "export const hourOf = (ms) => new Date(ms).get«|UTC»Hours();",
      'test("a", () => assert.equal(lib.hourOf(0), 0));',
    );
    expect(findings[0]?.setup).toContain("with TZ=America/New_York");
  });

  it("show the arguments of the turn of a loop whose result differs", async () => {
    const { findings } = await inNode(
      'export const name = (n) => (n === 77 ? «"old"|"new"» : "other");',
      `test("names", () => {
      [1, 2, 77].forEach((n) => {
        const found = lib.name(n);
        assert.ok(found);
      });
    });`,
    );
    const calls = findings.flatMap(({ call, similar = [] }) => [
      call,
      ...similar.map((one) => one.call),
    ]);
    expect(new Set(calls)).toEqual(new Set(["lib.name(77)"]));
  });
});
