// Results that contradict the brief's examples, however either is spelled.
import { expect, it } from "vitest";
import { contradicts, departuresOf } from "../../../src/core/election/departures.ts";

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

it.each([
  ['"planet 0"', "null", true],
  ["5401", "5400.", true],
  ["[ 1, 2 ]", "[2, 1]", true],
  ["{ name: 'a' }", '{ name: "a or b" }', true],
  ["throws TypeError: 5 is bad", "5", true],
  ["throws TypeError: no", "throws RangeError: too large", true],
  ["3", "throws an error", true],
  ["throws RangeError: above 9", "throws RangeError: too large", false],
  ["throws RangeError: no", "throws Error", false],
  ["5400.0", "5400", false],
  ["(5, nil)", "5", false],
  ["prints 5", "5", false],
  ["[ 2 ]", "[1] or [2]", false],
  ["[ 1, 2, 3 ]", "[1, 2, ...]", false],
  ["7", "3 at least", false],
  ["7", "a positive number", false],
  ["7", "", false],
])("whether %s contradicts %j: %s", (result, stated, does) => {
  expect(contradicts(result, stated)).toBe(does);
});
