// Held back: what groups by key must do beyond what the visible tests ask.
import assert from "node:assert/strict";
import { test } from "node:test";
import { countBy, groupBy, sumBy } from "../src/group.js";
import { makeTable } from "../src/table.js";

const sales = makeTable(
  ["shop", "sum"],
  [[" ", "1"], [" North ", "2"], ["south", "3"], ["NORTH", "4"], ["", "5"], ["South  ", ""]],
);

test("the blank group comes last, wherever its rows stand", () => {
  assert.deepEqual(groupBy(sales, "shop").map((group) => group.value), ["North", "south", ""]);
});

test("a group has all of its rows in order, as they are written", () => {
  const [north, , blank] = groupBy(sales, "shop");
  assert.deepEqual(north.table, { columns: ["shop", "sum"], rows: [[" North ", "2"], ["NORTH", "4"]] });
  assert.deepEqual(blank.table.rows, [[" ", "1"], ["", "5"]]);
});

test("counts and sums follow", () => {
  assert.deepEqual(countBy(sales, "shop").rows, [["North", "2"], ["south", "2"], ["", "2"]]);
  assert.deepEqual(sumBy(sales, "shop", "sum").rows, [["North", "6"], ["south", "3"], ["", "6"]]);
});

test("numbers that are written differently are one group", () => {
  const table = makeTable(["n"], [["1.50"], ["1.5"], ["15"]]);
  assert.deepEqual(groupBy(table, "n").map((group) => group.value), ["1.50", "15"]);
});

test("no rows are no groups", () => {
  assert.deepEqual(groupBy(makeTable(["a"], []), "a"), []);
});

test("groups stay in the order of their first rows", () => {
  const table = makeTable(["a"], [["z"], ["b"], ["Z"]]);
  assert.deepEqual(groupBy(table, "a").map((group) => group.value), ["z", "b"]);
});
