// What is read from a finished program without a model: interface, leftovers, README examples.
import { expect, it } from "vitest";
import { isStated } from "../../../src/core/conventions/model/documentation.ts";
import {
  examplesIn,
  interfaceText,
  leftoversIn,
  leftoverText,
  withoutSource,
} from "../../../src/features/whole-program/model/dead-code-and-exports.ts";
import { repository } from "../../core/context/repository.ts";

const entry = ["src/index.ts"];
const sources = repository({
  "src/index.ts": 'export { scan, ScanError, twice } from "./scan.ts";\n',
  "src/scan.ts": `import { digit, type Token } from "./chars.ts";
function isDigit(c: string) { return c >= "0" && c <= "9"; }
export function scan(text: string): Token { return { isNumber: isDigit(text) && digit(text) }; }
export const twice = (n: number): number => n * 2222;
export class ScanError extends Error {
  where(): number { return 2222; }
}
`,
  "src/chars.ts": `export interface Token { isNumber: boolean }
export function digit(char: string) {
  return char >= '0' && char <= '9';
}
export function loop(n: number): number { return loop(n); }
export const probe = 1;
`,
  "test/chars.test.ts": 'import { probe } from "../src/chars.ts";\ntest("a", () => f(probe));\n',
});

it("shows re-exported declarations and their types, without bodies or internal names", () => {
  const text = interfaceText(entry, sources);
  for (const part of ["scan(text: string): Token", "isNumber: boolean", "where()", "twice"]) {
    expect(text).toContain(part);
  }
  expect(text).not.toMatch(/digit|2222|loop/iu);
});

it("removes quoted source lines from errors", () => {
  const error = "TypeError: no\n  3|   return char >= '0' && char <= '9';";
  expect(withoutSource(error, sources.tree)).toBe("TypeError: no");
});

it("finds renamed copies and unused declarations, only in what the run wrote", () => {
  expect(leftoversIn(sources, new Map(), entry).map(leftoverText)).toEqual([
    "The same function: src/scan.ts#isDigit, src/chars.ts#digit",
    "Never used: src/chars.ts#loop",
    "Used only by tests: src/chars.ts#probe",
  ]);
  expect(leftoversIn(sources, sources.tree, entry)).toEqual([]);
});

it("reads results beside and below their calls, and leaves commands out", () => {
  const text = "```sh\nmake\n```\n\n```ts\nconst a = 1;\nf(a); // => 2\ng(a);\n// => [3]\n```\n";
  const calls = [
    { call: "f(a)", expected: "2" },
    { call: "g(a)", expected: "[3]" },
  ];
  expect(examplesIn(text)).toMatchObject([{ setup: "const a = 1;\n\n", calls }]);
});

it.each([
  ['{ a: ["x"] }', `{"a":['x']}`, true],
  ["throws ScanError: at 1", "throws ScanError", true],
  ['"1"', "1", false],
  ["[[1]]", "[1]", false],
  ['"a b"', '"ab"', false],
])("compares the result %s with the stated %s", (result, stated, equal) => {
  expect(isStated(result, stated)).toBe(equal);
});
