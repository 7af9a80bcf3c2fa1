// Which mutants a contract is measured with, and how they are counted.
import { expect, it } from "vitest";
import { openSyntax } from "../../../src/adapters/syntax/open.ts";
import { assert } from "../../../src/core/kernel.ts";
import { parsePath } from "../../../src/core/tree.ts";
import {
  contractResultMark,
  readContractResult,
  whyUnsupported,
} from "../../../src/features/contracts/model/job.ts";
import {
  mutantsFor,
  strengthOf,
} from "../../../src/features/contracts/model/weak-contract-mutants.ts";

const syntax = await openSyntax();
const holds = { kind: "holds", library: "fast-check 4", seed: 1, tried: 1 } as const;

/** Each mutant as it would be shown if it survived. */
function shown(file: string, text: string, name = "f") {
  const path = parsePath(file);
  assert(path !== null, "it is a path");
  const mutants = mutantsFor(syntax, path, text, name);
  if (!mutants.ok) return mutants.error;
  const strength = strengthOf(
    path,
    text,
    mutants.value.map((mutant) => ({ mutant, result: holds })),
  );
  assert(strength.kind === "measured", "there are mutants");
  return strength.survivors.map(({ line, after }) => `${line}: ${after}`).toSorted();
}

it("changes the function's body, and no type, error message or neighbour", () => {
  const text = `const g = () => 1;
export function f(n: 1 | 2): number {
  if (n < 0) throw new Error("no" + n);
  const m: 3 | 4 = n;
  return m;
}`;
  expect(shown("a.ts", text)).toEqual([
    '3: if (!((n < 0))) throw new Error("no" + n);',
    '3: if (n < 1) throw new Error("no" + n);',
    '3: if (n <= 0) throw new Error("no" + n);',
    "5: return undefined;",
  ]);
});

it("finds arrow functions, assigned functions and methods", () => {
  expect(shown("a.js", "const f = (a) => !a;")).toHaveLength(2);
  expect(shown("a.js", "module.exports = function f(a) { return a; };")).toHaveLength(1);
  const python = 'class A:\r\n  def f(self):\r\n    "Says."\r\n    return True\r\n';
  expect(shown("a.py", python, "A.f")).toEqual(["4: return False", "4: return None"]);
});

it("takes at most 24, from all over a long function", () => {
  const lines = shown("a.py", `def f(n):\n${"  n = n * 2\n".repeat(100)}  return n`);
  expect(lines).toHaveLength(24);
  expect(lines).toContain("102: return None");
  expect(lines).toContainEqual(expect.stringMatching(/^9\d:/u));
});

it("says why there is none", () => {
  expect(shown("a.js", 'export { f } from "./b.js";')).toMatch(/does not define the function f/u);
  expect(shown("a.py", "def f(): pass")).toMatch(/nothing that a mutant could change/u);
});

it("believes neither of two results for one run", () => {
  const line = `${contractResultMark}0 ${JSON.stringify(holds)}\n`;
  expect([line, line + line].map((output) => readContractResult(output, 0))).toEqual([holds, null]);
});

it("supports source files of JavaScript, TypeScript and Python", () => {
  const paths = ["a.cjs", "a.tsx", "a.py", "a.d.ts", "a.pyi", "a.rs", "Makefile"];
  expect(paths.filter((path) => whyUnsupported(path) === null)).toEqual(paths.slice(0, 3));
});
