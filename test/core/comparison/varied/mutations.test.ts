// Varied arguments stay within what the tests and the declared types allow.
import { expect, it } from "vitest";
import { openChance, openMutations } from "../../../../src/core/comparison/varied/mutations.ts";
import { readVocabulary } from "../../../../src/core/comparison/varied/vocabulary.ts";
import type { Term } from "../../../../src/languages/varied-tests.ts";
import { treeOf } from "../../patch/trees.ts";

/** What the first argument of `f` becomes, given the source and the arguments of its tests. */
function variantsOf(source: string, ...tested: readonly Term[]): readonly Term[] {
  const tree = treeOf({ "a.ts": source });
  const calls = tested.map((one) => ({ callee: "f", given: [one] }));
  const { edges, smaller, vary } = openMutations(calls, readVocabulary(tree, tree), openChance(1));
  return calls
    .flatMap((call) => [
      ...edges(call),
      ...smaller(call),
      ...Array.from({ length: 300 }, () => vary(call)),
    ])
    .map(([first = null]) => first);
}

const lengthsOf = (terms: readonly Term[]) => new Set(terms.map((one) => Object(one).length));

it.each([
  "function f(range: [string, string]) {}",
  "const f = (range: readonly [string, string]) => {};",
  "type Range = [string, string];\nfunction f(range: Range) {}",
])("keeps the length of a tuple in `%s`", (source) => {
  expect(lengthsOf(variantsOf(source, ["a", "b"]))).toEqual(new Set([2]));
});

it("empties a list, also a list of tuples", () => {
  expect(variantsOf("function f(all: string[]) {}", ["a", "b"])).toContainEqual([]);
  const source = "type Pair = [number, number];\nfunction f(all: Pair[]) {}";
  expect(variantsOf(source, [[1, 2]])).toContainEqual([]);
});

it.each([
  'type Unit =\n  | "s"\n  | "ms"\n  | "+";',
  'enum Unit { S = "s", Ms = "ms", More = "+" }',
  'Unit = Literal["s", "ms", "+"]',
])("tries all members of `%s`, and nothing else", (source) => {
  expect(new Set(variantsOf(source, "s"))).toEqual(new Set(["s", "ms", "+"]));
});

it("is not held to a union that the tests' numbers only happen to fit", () => {
  expect(variantsOf("type Level = 1 | 2 | 3;", 1, 2)).toContain(0);
});

it("leaves out only the keys that some test leaves out", () => {
  const keysOf = (term: Term) =>
    Object(term)
      .fields.map(([key]: string[]) => key)
      .toSorted()
      .join();
  const [id, note] = [
    ["id", 1],
    ["note", "a"],
  ] as const;
  const all = variantsOf("one.id + one.note", { fields: [id, note] }, { fields: [id] });
  expect(new Set(all.map(keysOf))).toEqual(new Set(["id", "id,note"]));
});

it("puts null only where some test has it", () => {
  expect(variantsOf("", ["a", "b"], [null])).toContainEqual([null, "b"]);
  expect(variantsOf("", ["a", "b"]).flat()).not.toContain(null);
});

it.each([
  ["a.js", "function f(name) {", true],
  ["a.ts", "function f(name: string) {", false],
  ["a.ts", "function f(name?: string) {", true],
  ["a.py", "def f(name: str) -> str:", false],
  ["a.py", "def f(name: str | None) -> str:", true],
])("leaves a value out only where no type forbids that: %s with `%s`", (path, head, isTried) => {
  const side = (n: number) => treeOf({ [path]: `${head}\n  return ${n}\n` });
  const call = { callee: "f", given: ["a"] };
  const { unusual } = openMutations([call], readVocabulary(side(1), side(2)), openChance(1));
  expect(unusual(call)).toEqual(isTried ? [[null], [1], []] : []);
});

it("lengthens a list although the change names a fraction", () => {
  const side = (limit: string) => treeOf({ "a.ts": `const limit = ${limit};` });
  const call = { callee: "f", given: [["a"]] };
  const { vary } = openMutations([call], readVocabulary(side("1.5"), side("2.5")), openChance(1));
  const all = Array.from({ length: 3000 }, () => vary(call)[0] ?? null);
  expect(lengthsOf(all)).toContain(3);
});

it("keeps the slash of a path", () => {
  const all = variantsOf("", "/greet");
  expect(all).toContain("/gree");
  expect(all).not.toContain("greet");
});

it("keeps the kind of a value, and a value that is no data", () => {
  expect(new Set(variantsOf("", "text").map((one) => typeof one))).toEqual(new Set(["string"]));
  expect(variantsOf("", 3).every(Number.isInteger)).toBe(true);
  expect(new Set(variantsOf("", { kept: 0 }).map((one) => JSON.stringify(one))).size).toBe(1);
});

it.each([
  "class User(TypedDict):\n    id: int\n    name: NotRequired[str]",
  "class User(TypedDict, total=False):\n    id: Required[int]\n    name: str",
  "class Row(TypedDict):\n    id: int\n\nclass User(Row, total=False):\n    name: str",
  'User = TypedDict("User", {"id": int, "name": t.NotRequired[str]})',
  "interface User { id: number; name?: string }",
])("leaves out a key that is optional in `%s`", (source) => {
  const [id, name] = [
    ["id", 1],
    ["name", "a"],
  ] as const;
  const all = variantsOf(source, { fields: [id, name] });
  expect(all).toContainEqual({ fields: [id] });
  expect(all).not.toContainEqual({ fields: [name] });
});
