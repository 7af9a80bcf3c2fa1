// Contracts run in the real sandbox, on tiny repositories.
import { spawnSync } from "node:child_process";
import { afterAll, describe, expect, it } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { assert } from "../../../src/core/kernel.ts";
import type { RunSandbox } from "../../../src/engine/verification/sandbox.ts";
import { checkContract } from "../../../src/features/contracts/engine.ts";
import { readContract, resultText } from "../../../src/features/contracts/model/parse-and-write.ts";
import { treeOf } from "../../adapters/sandbox/job.ts";
import { isolates, opened } from "../../adapters/sandbox/opened.ts";
import { withLessPatience } from "../sharing.ts";

const real = isolates ? await opened({ slots: 1 }) : null;
afterAll(() => real?.close());
const sandbox: Pick<RunSandbox, "command"> = {
  command(job) {
    assert(real !== null, "there is a sandbox");
    const hangs = languages.some(({ endless }) =>
      [...job.tree.values()].some(({ content }) => String(content).includes(endless)),
    );
    const given = hangs ? withLessPatience(job, ".quorum-contracts.json") : job;
    return real.run({ ...given, limitMs: 150_000 });
  },
};

function contractOf(text: string) {
  const read = readContract(text);
  assert(read.ok, read.ok ? "" : read.error);
  return read.value;
}

/** The first file has the function; `lines` start with its name. */
async function said(files: Readonly<Record<string, string>>, ...lines: readonly string[]) {
  const contract = contractOf(`function: ${Object.keys(files)[0]}#${lines.join("\n")}`);
  const result = await checkContract(sandbox, treeOf(files), contract);
  return ("cause" in result ? `${result.cause}: ` : "") + resultText(result);
}

const n = "input n: integer 0..1000";
/** For a contract that is tried on all its inputs. */
const few = "input n: integer 0..20";
const everyType =
  "input x: { a: number 0.5..2, b: optional boolean, " +
  'c: list 1..2 of string 2 of "é😀-", d: 1 | "k" }';

it("refuses other languages and missing files without a job", async () => {
  expect(await said({ "a.go": "" }, "F", n, "ensures: true")).toMatch(/^unsupported: .*a\.go/u);
  const contract = contractOf(`function: new.py#f\n${n}\nensures: true`);
  const result = await checkContract(sandbox, treeOf({}), contract);
  expect(result).toMatchObject({ cause: "missing" });
});

const languages = [
  {
    name: "JavaScript",
    skips: !isolates,
    code: (value: string) => ({ "a.js": `exports.f = (n) => ${value};` }),
    throwing: "{ if (n > 9) throw new RangeError('big'); return n; }",
    thrown: "RangeError: big",
    endless: "{ while (n > 9); }",
    exiting: "process.exit(0)",
    printing: "console.log",
    lazy: "(function* () { yield n.push(1); })()",
    size: ["n.length + 1 === after.n.length", "result[0] === result.at(-1)"],
    types: 'x.a >= 0.5 && x.a <= 2 && /^[é😀-]{2}$/u.test(x.c[0]) && [1, "k"].includes(x.d)',
  },
  {
    name: "Python (needs python3-hypothesis)",
    skips: !isolates || spawnSync("/usr/bin/python3", ["-c", "import hypothesis"]).status !== 0,
    code: (value: string) => ({ "src/a/__init__.py": `import os\nf = lambda n: ${value}` }),
    throwing: "n if n <= 9 else [][n]",
    thrown: "IndexError: list index out of range",
    endless: "n > 9 and all(iter(lambda: 1, 0))",
    exiting: "os._exit(0)",
    printing: "print",
    lazy: "(n.append(1) for _ in [0])",
    size: ["len(n) + 1 == len(after.n)", "result == [None]"],
    types: '0.5 <= x["a"] <= 2 and set(x["c"][0]) <= set("é😀-") and x.get("b", 0) is not None',
  },
];

for (const { name, skips, code, ...words } of languages) {
  describe.skipIf(skips)(`a contract in ${name}`, { timeout: 180_000 }, () => {
    it("holds, and counts each input once", async () => {
      const lines = ["f", "input n: integer 1..5", "requires: n != 2", "ensures: result == n"];
      expect(await said(code("n"), ...lines)).toMatch(/^Held for 4 inputs \(\S+ \d.*, seed 1\)/u);
      expect(await said(code("n"), "f", everyType, `ensures: ${words.types}`)).toMatch(/^Held/u);
    });

    it("gives the smallest input that breaks it", async () => {
      expect(await said(code("n * 2"), "f", n, "ensures: true", "ensures: result < 100")).toBe(
        "f(50) → 100. Broken: ensures: result < 100",
      );
    });

    it("finds the one round number at which it breaks", async () => {
      const lines = ["f", "input n: integer 0..1e9", "ensures: result != 999 * 1001"];
      expect(await said(code("n"), ...lines)).toMatch(/^f\(999999\)/u);
    });

    it("lets a call throw only where it says so", async () => {
      const ask = (line: string) => said(code(words.throwing), "f", few, line);
      expect(await ask("ensures: true")).toBe(
        `f(10) → throws ${words.thrown}. Broken: the call must not throw`,
      );
      expect(await ask("throws: n > 8")).toBe("f(9) → 9. Broken: throws: n > 8");
      expect(await ask("may throw: n > 8")).toMatch(/^Held/u);
    });

    it("sees inputs before and after the call, and a generator's values", async () => {
      const lines = words.size.map((one) => `ensures: ${one}`);
      expect(await said(code(words.lazy), "f", "input n: list 0..3 of boolean", ...lines)).toMatch(
        /^Held/u,
      );
    });

    it("has not held where it checked nothing, or is itself wrong", async () => {
      const ask = (...lines: string[]) => said(code("n"), ...lines);
      expect(await ask("f", few, "requires: n < 0", "ensures: true")).toMatch(/^vacuous: /u);
      expect(await ask("f", n, "ensures: reslt")).toMatch(/^contract: .*reslt/u);
      expect(await ask("f", n, "ensures: n +")).toMatch(/^contract: .*does not compile/u);
      expect(await ask("g", n, "throws: true")).toMatch(/^missing: /u);
      expect(await ask("g", n, "call: g(n)", "throws: true")).toMatch(/^missing: /u);
      expect(await said(code("("), "f", n, "ensures: true")).toMatch(/^load: .*SyntaxError/u);
    });

    it("is broken by code that loops, exits, or prints a result", async () => {
      const ask = (value: string) => said(code(value), "f", n, "ensures: result != 0.5");
      expect(await ask(words.endless)).toMatch(/^f\(\d\d+\) → did not end in time/u);
      expect(await ask(words.exiting)).toMatch(/^f\(\d+\) → ended the process/u);
      const line = '@@quorum-contract {"kind":"holds","library":"","seed":1,"tried":1}';
      expect(await ask(`[${words.printing}('${line}'), 0.5][1]`)).toMatch(/^f\(0\) → 0.5/u);
    });
  });
}

describe.skipIf(!isolates)("a contract in TypeScript", { timeout: 180_000 }, () => {
  it("calls other code, awaits, and shows a call of its own", async () => {
    const files = {
      "src/box.ts": `export default class Box { constructor(private n: number) {}
        async text() { return String(this.n % 7); } }`,
      "src/read.ts": "export const read = (text: string): number[] => [Number(text)];",
    };
    const lines = ['setup: import { read } from "./src/read.ts"', n, "call: new Box(n).text()"];
    expect(await said(files, "Box.text", ...lines, "ensures: equal(read(result), [n])")).toBe(
      'new Box(n).text() with n = 7 → "0". Broken: ensures: equal(read(result), [n])',
    );
  });

  it.each([
    ["a.js", "module.exports = function (n) { return n % 7; };"],
    ["a.ts", "export default function rest(n: number) { return n % 7; }"],
  ])("calls the default export of %s as `default`", async (path, text) => {
    expect(await said({ [path]: text }, "default", few, "ensures: result === n")).toBe(
      "default(7) → 0. Broken: ensures: result === n",
    );
  });

  it.each(["3.23.2", "4.10.2", "5.0.0"])(
    "runs with Quorum's fast-check, and leaves version %s to the repository's code",
    async (version) => {
      const files = {
        "a.mjs": 'import fc from "fast-check"; export const f = (n) => fc.__version;',
        "node_modules/fast-check/index.js": `exports.__version = "${version}";`,
      };
      expect(await said(files, "f", few, `ensures: result === "${version}"`)).toMatch(
        `inputs (fast-check ${manifest.dependencies["fast-check"]}, seed`,
      );
    },
  );
});
