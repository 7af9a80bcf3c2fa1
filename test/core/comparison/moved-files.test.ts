// Which added file continues which deleted one.
import { expect, it } from "vitest";
import { findMoves } from "../../../src/core/comparison/moved-files.ts";
import { changesBetween } from "../../../src/engine/tree/merge.ts";
import { treeOf } from "../context/repository.ts";

type Files = Readonly<Record<string, string>>;

it.each<[string, Files, Files, Files]>([
  ["an edited file", { a: "1 2 3" }, { b: "1 2 4" }, { b: "a" }],
  ["no file with other content", { a: "1 2 3" }, { b: "1 4 5" }, {}],
  [
    "a rewritten file with its name",
    { "x/a.js": "1 2 3" },
    { "a.ts": "1 4 5" },
    { "a.ts": "x/a.js" },
  ],
  ["the closest of two", { a: "1 2 3" }, { b: "1 2 4", c: "1 2 3" }, { c: "a" }],
  ["no copy", { a: "1 2" }, { a: "1", b: "1 2" }, {}],
  ["no empty file", { a: "" }, { b: "" }, {}],
])("follows %s", (_, before, after, expected) => {
  const withLines = (files: Files) =>
    treeOf(
      Object.fromEntries(
        Object.entries(files).map(([path, text]) => [path, text.replaceAll(" ", "\n")]),
      ),
    );
  const base = withLines(before);
  expect(Object.fromEntries(findMoves(base, changesBetween(base, withLines(after))))).toEqual(
    expected,
  );
});
