// Held back: what aligned text must do beyond what the visible tests ask.
import assert from "node:assert/strict";
import { test } from "node:test";
import { renderText } from "../src/render.js";
import { makeTable } from "../src/table.js";

const linesOf = (columns, rows) => renderText(makeTable(columns, rows)).split("\n");

test("blank cells do not count against a numeric column", () => {
  assert.deepEqual(linesOf(["price", "b"], [["1", "x"], [" ", "y"], ["-20", "z"]]), [
    "price  b",
    "-----  -",
    "    1  x",
    "       y",
    "  -20  z",
  ]);
});

test("a column with nothing but blank cells stays on the left", () => {
  assert.deepEqual(linesOf(["a"], [["    "], [""]])[0], "a");
});

test("a column without cells stays on the left", () => {
  assert.deepEqual(linesOf(["a", "bcd"], []), ["a  bcd", "-  ---"]);
});

test("every column is looked at for itself", () => {
  assert.deepEqual(linesOf(["x", "y", "z"], [["10", "ab", "100"], ["9", "c", "7"]]), [
    " x  y     z",
    "--  --  ---",
    "10  ab  100",
    " 9  c     7",
  ]);
});

test("a cell that is a number and not text is still printed", () => {
  assert.deepEqual(linesOf(["n"], [[7]]), ["n", "-", "7"]);
});
