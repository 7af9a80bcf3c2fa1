import { deepEqual, equal } from "node:assert/strict";
import { it } from "node:test";
import { addErrand, migrate, toggleErrand } from "../store.js";

it("adds an errand that is not done", () => {
  const [{ title, isDone }] = addErrand(migrate({}), { title: " Buy milk " }).errands;
  deepEqual([title, isDone], ["Buy milk", false]);
});

it("marks an errand as done", () => {
  equal(toggleErrand(addErrand(migrate({}), { title: "Buy milk" }), 1).errands[0].isDone, true);
});
