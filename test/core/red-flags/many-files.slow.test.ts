// The work on a change grows with the number of its files, and not with the square of that.
import { expect, it } from "vitest";
import { editsBetween, findMoves } from "../../../src/core/patch/between.ts";
import { movesIn } from "../../../src/core/patch/apply.ts";
import type { Syntax } from "../../../src/core/patch/syntax-port.ts";
import { flagChange } from "../../../src/core/red-flags/raise.ts";
import type { Entry, Tree } from "../../../src/core/tree.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { pathAt } from "../patch/trees.ts";
import { syntax } from "./reading.ts";

type File = (i: number) => readonly [path: string, text: string];

let steps = 0;

/** Each look at the text of a file, or at its syntax tree, is one step. */
function counted<T extends object>(value: T): T {
  return new Proxy(value, {
    get(target, key) {
      steps += 1;
      return Reflect.get(target, key) as unknown;
    },
  });
}

const counting: Syntax = {
  ...syntax,
  parse(language, text) {
    const parsed = syntax.parse(language, text);
    return parsed && counted(parsed);
  },
};

function treeWith(count: number, file: File | null): Tree {
  const manifest = ["package.json", '{"scripts":{"start":"node ."}}'] as const;
  const files = [manifest, ...(file ? Array.from({ length: count }, (_, i) => file(i)) : [])];
  return new Map(
    files.map(([path, content]) => [pathAt(path), counted<Entry>({ mode: "100644", content })]),
  );
}

function stepsFor(count: number, old: File | null, now: File | null, role: "code" | "tests") {
  const [before, after] = [treeWith(count, old), treeWith(count, now)];
  const moves = movesIn(editsBetween(before, after), before, after);
  const change = { role, before, moves, changes: changesBetween(before, after), syntax: counting };
  steps = 0;
  flagChange({ ...change, task: "", words: "", outdated: [], patchLinesMax: 800, switches: {} });
  return steps;
}

const code =
  (body: string, name = "rate", folder = "src"): File =>
  (i) => [`${folder}/r${i}.js`, `export function ${name}${i}(x) {\n${body}\n}\n`];
const test =
  (call: string, folder = "test"): File =>
  (i) => [`${folder}/a${i}.test.js`, `${call}${i}", () => {\n  assert(f(${i}));\n});\n`];
const noisy = `// eslint-disable-next-line a
  if (process.env.NODE_ENV === "test") process.exit(1);
  return x === "in" ? 41 : unknown(eval(x), require("nowhere"));`;

it.each<[string, File | null, File | null, "code" | "tests"]>([
  ["modified", code("return x;"), code("return -x;"), "code"],
  ["flagged", code("return x;"), code(noisy), "code"],
  ["emptied", code("x += 1;\n".repeat(25)), code(""), "code"],
  ["added", null, code(noisy), "code"],
  ["deleted", code("return x;"), null, "code"],
  ["renamed inside", code("return x;"), code("return x;", "newRate"), "code"],
  ["moved", code("return x;"), code("return x;", "rate", "lib"), "code"],
  ["skipped tests", test('test("a'), test('test.skip("b'), "tests"],
  ["moved tests", test('test("a'), test('it("a', "test/unit"), "tests"],
])("takes about twice the steps for twice the files: %s", (_, old, now, role) => {
  expect(stepsFor(160, old, now, role) / stepsFor(80, old, now, role)).toBeLessThan(2.2);
});

it("pairs thousands of equal files that have moved, each by its name", () => {
  const [before, after] = ["a", "b"].map((top) => treeWith(3000, (i) => [`${top}/${i}.py`, "x"]));
  const removed = [...(before?.keys() ?? [])].slice(1);
  steps = 0;
  const moves = findMoves(before ?? new Map(), removed, new Map([...(after ?? [])].slice(1)));
  expect([...moves]).toEqual(removed.map((from) => [from.replace("a/", "b/"), from]));
  expect(steps).toBeLessThan(3000 * 50);
});
