import assert from "node:assert/strict";
import { test } from "node:test";
import { countBy } from "../src/group.js";
import { makeTable } from "../src/table.js";

const cities = (...names) => makeTable(["city"], names.map((name) => [name]));

test("an accent makes another group", () => {
  assert.equal(countBy(cities("Malmo", "Malmö"), "city").rows.length, 2);
});

test("every spelling is its own group", () => {
  assert.deepEqual(countBy(cities("Oslo", "OSLO "), "city").rows, [["Oslo", "1"], ["OSLO ", "1"]]);
});
