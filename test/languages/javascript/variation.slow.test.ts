// The calls of tiny repositories' tests are recorded and varied in the real sandbox.
import { afterAll, describe, expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { assert } from "../../../src/core/kernel.ts";
import { variation } from "../../../src/languages/javascript/scripts.ts";
import { variedMark, type ProbeJob } from "../../../src/languages/scripts.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";
import { finished, isolates, opened } from "../../adapters/sandbox/opened.ts";

const syntax = await openSyntax();
const sandbox = isolates ? await opened({ slots: 1 }) : null;
afterAll(() => sandbox?.close());

async function run(job: ProbeJob | null) {
  assert(sandbox !== null && job !== null, "there is a job to run");
  return finished(await sandbox.run({ ...job, limitMs: 100_000 }));
}

/** Text between « and » is only in the head. The last file is the test. */
async function compare(files: Readonly<Record<string, string>>) {
  const side = (added: string) =>
    treeOf(
      Object.fromEntries(
        Object.entries(files).map(([path, text]) => [path, text.replace(/«(.*?)»/gsu, added)]),
      ),
    );
  const [base, head] = [side(""), side("$1")];
  const change = { base, head, lines: new Map([...head.keys()].map((path) => [path, [1]])) };
  const command = `node ${Object.keys(files).at(-1)}`;
  const tests = await run(variation.record({ tree: head, command }, change, syntax));
  const { output } = await run(variation.vary(head, change, [tests.output], 12_000, syntax));
  expect(output).toMatch(/"calls":[1-9]/u);
  const lines = output.trim().split("\n").slice(0, -1);
  return {
    code: tests.code,
    found: lines.map((line) => JSON.parse(line.slice(variedMark.length))),
  };
}

describe.skipIf(!isolates)("varied calls in JavaScript", { timeout: 120_000 }, () => {
  it("shrink to the smallest input that now throws, called through the entry", async () => {
    const { code, found } = await compare({
      "package.json": '{ "name": "my-pad", "type": "module", "main": "dist/index.js" }',
      "src/index.ts": 'export { pad } from "./pad.ts";',
      "src/pad.ts": 'export const pad = async (n: number) => { «" ".repeat(70 - n);» return n; };',
      "a.test.ts": 'import { pad as p } from "./src/pad.ts"\nprocess.exitCode = await p(3)',
    });
    const setup = 'import * as myPad from "./src/index.ts";';
    expect(found).toEqual([{ setup, call: "myPad.pad(71)", isExpected: false }]);
    expect(code).toBe(3);
  });

  it("keep the calls that built a receiver, and know a failure that the tests expect", async () => {
    const { code, found } = await compare({
      "box.js": `exports.Box = class { #isShut;
        shut(is) { this.#isShut = is; } arguments() {}
        take() { «if (this.#isShut) throw new Error("shut");» } };`,
      "test.js": `const assert = require("assert"), lib = require("./box"), b = new lib.Box();
        assert(b.constructor === lib.Box);
        b.arguments(); b.shut(true); «assert.throws(() => b.take());»`,
    });
    const call = "(() => { const it = new box.Box(); it.shut(true); return it.take(); })()";
    expect(found).toMatchObject([{ call, isExpected: true }]);
    expect(code).toBe(0);
  });

  it("record a method call with spread arguments that a compiler has rewritten", async () => {
    const { code, found } = await compare({
      "a.js": "exports.f = (is) => { «if (is) throw 1;» };",
      "test.js": `const a = require("./a");
        const spread = (name, args) => (t = $quorum(a))[name].apply(t, args);
        spread("f", [false]); a.f.name.trim();`,
    });
    expect([code, found.map(({ call }) => call)]).toEqual([0, ["a.f(true)"]]);
  });

  it("do not take one tested refusal of a shared helper for all of them", async () => {
    const { found } = await compare({
      "a.js": `const need = (is, text) => { if (!is) throw new Error(text); };
        exports.f = (is) => { «need(is, "one reason");» };
        exports.g = (is) => { «need(is, "another cause");» };`,
      "test.js": 'const a = require("./a"); a.f(true); a.g(true); «try { a.f(false); } catch {}»',
    });
    expect(found).toMatchObject([
      { call: "a.g(false)", isExpected: false },
      { call: "a.f(false)", isExpected: true },
    ]);
  });

  it("know a tested refusal through another caller, whatever input it quotes", async () => {
    const { found } = await compare({
      "a.js": `const read = (n, is) => { «if (is) throw new Error("no unit in " + n);» };
        exports.f = (is) => read("f", is);
        exports.g = (is) => read("g", is);`,
      "test.js": 'const a = require("./a"); a.f(false); a.g(false); «try { a.f(true); } catch {}»',
    });
    expect(found.map(({ isExpected }) => isExpected)).toEqual([true, true]);
  });

  it("are not held to a union that the tests' numbers only happen to fit", async () => {
    const { found } = await compare({
      "a.js": "/** @type {1 | 2 | 3} */ let level; exports.f = (n) => { «if (!n) throw 1;» };",
      "test.js": 'const a = require("./a"); a.f(1); a.f(2);',
    });
    expect(found).toMatchObject([{ call: "a.f(0)" }]);
  });

  it("stay within a union of literals", async () => {
    const { found } = await compare({
      "package.json": '{ "type": "module" }',
      "a.ts": `type Unit =\n  | "s"\n  | "+";
        export function f(unit: Unit, base: 2 | 10) {
          «if (!/^[s+]$/.test(unit) || ![2, 10].includes(base)) throw 1;» }`,
      "a.test.ts": 'import { f } from "./a.ts"; f("s", 2); f("+", 10);',
    });
    expect(found).toEqual([]);
  });

  it("survive a hang and a crash, and report both", async () => {
    const { found } = await compare({
      "a.js": `exports.f = (is) => { «while (is);» };
        exports.g = (is) => { «if (is) process.kill(process.pid, "SIGKILL");» };`,
      "test.js": 'const { f, g } = require("./a"); f(false); g(false);',
    });
    expect(new Set(found.map(({ call }) => call))).toEqual(new Set(["a.f(true)", "a.g(true)"]));
  });

  it("ignore noise, internals, new names, refused inputs and other types", async () => {
    const { code, found } = await compare({
      "package.json": "{}",
      "inner.js": "exports.inner = () => 1 «+ 1»;",
      "index.js": `exports.noise = () => Math.random(); «exports.added = () => 1;»
        exports.refuse = (is) => { if (is) throw new Error("no«!»"); };
        exports.typed = (o) => { o.mode; «if (o.mode !== "fast" || o.fresh) throw 1;» };`,
      "test.js": `const a = require("."); require("./inner").inner();
        a.noise(Object.defineProperty([], 0, { get: () => process.exit(1) }));
        a.refuse(false); «a.added();» a.typed({ mode: "fast", «fresh: false» });`,
    });
    expect([code, found]).toEqual([0, []]);
  });
});
