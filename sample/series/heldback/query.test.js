// Held back: what query must do beyond what the visible tests ask.
import assert from "node:assert/strict";
import { test } from "node:test";
import { column, makeTable, query } from "../src/index.js";

const stock = makeTable(
  ["item", "left over"],
  [["pen", "10"], ['5" nail', "9.0"], ["pad", " "]],
);
const items = (text) => column(query(stock, text), "item");

test("every kind of condition can be combined", () => {
  const text = 'NOT `left over` is blank And (item contains "n" or item in ("pad"))';
  assert.deepEqual(items(text), ["pen", '5" nail']);
});

test("the and of a range does not end the condition", () => {
  assert.deepEqual(items('`left over` between 9 and 10 and item = "5"" nail"'), ['5" nail']);
});

test("mistakes are refused", () => {
  assert.throws(() => items("item = = 1"), { name: "SyntaxError", message: /\b8\b/ });
  assert.throws(() => items("1 = 1 or price = 1"), RangeError);
});
