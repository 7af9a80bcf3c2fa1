// Results that contradict the brief's examples, however either is spelled.
import { expect, it } from "vitest";
import { departuresOf } from "../../../src/core/election/departures.ts";

it.each([
  ["'a'", '"a"', false],
  ["throws TypeError: no", "throws TypeError", false],
  ["old", "", false],
  ["new", "", true],
  ["12", "1", true],
])("the result %s where the brief says %j departs: %s", (result, expected, departs) => {
  const example = { call: "f( 0 )", expected, today: "old" };
  const rows = [{ input: "f(0)", today: "old", after: result }];
  expect(departuresOf(rows, [{ ...example, setup: "" }])).toEqual(
    departs ? [{ ...example, result }] : [],
  );
});
