// Held back: what join must do beyond what the visible tests ask.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as plaintable from "../src/index.js";
import { join } from "../src/join.js";
import { makeTable } from "../src/table.js";

const people = makeTable(["id", "name"], [["1", "Ada"], ["02", "Ben"], [" ", "Cid"], ["3", "Dee"]]);
const visits = makeTable(["day", "id"], [["mon", "2"], ["tue", "1.0"], ["wed", "2"], ["thu", ""]]);

test("the column may stand at different places in the two tables", () => {
  assert.deepEqual(join(people, visits, "id"), {
    columns: ["id", "name", "day"],
    rows: [["1", "Ada", "tue"], ["02", "Ben", "mon"], ["02", "Ben", "wed"]],
  });
});

test("a left join keeps everybody in order", () => {
  assert.deepEqual(
    join(people, visits, "id", "left").rows.map((row) => row.slice(1).join(" ")),
    ["Ada tue", "Ben mon", "Ben wed", "Cid ", "Dee "],
  );
});

test("nothing to join with is no row, or empty cells", () => {
  const nobody = makeTable(["id", "a", "b"], []);
  assert.deepEqual(join(people, nobody, "id").rows, []);
  assert.deepEqual(join(people, nobody, "id", "left").rows[0], ["1", "Ada", "", ""]);
});

test("the tables that are joined stay as they were", () => {
  const before = JSON.stringify([people, visits]);
  join(people, visits, "id", "left");
  assert.equal(JSON.stringify([people, visits]), before);
});

test("a column that the right table lacks is refused", () => {
  assert.throws(() => join(people, visits, "name"));
});

test("the package exports what it did, and join and keyOf", () => {
  const { join: joins, keyOf, head, where, countBy, sumBy, formatCsv, shorten } = plaintable;
  for (const each of [joins, keyOf, head, where, countBy, sumBy, formatCsv, shorten]) {
    assert.equal(typeof each, "function");
  }
});
