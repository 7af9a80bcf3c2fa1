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
  ["'a'", '"a or b"', true],
  ["'A'", '"a"', true],
  ["undefined", "null", true],
  ["false", "True", true],
  ["{}", "None", true],
  ["null", "[1]", true],
  ["0.31", "0.3", true],
  ["1700000000001", "1700000000000", true],
  ["[ 'a, b' ]", '["a", "b"]', true],
  ["[]", "[0]", true],
  ["{'b': 2, 'a': 1}", "{'a': 1, 'b': 2}", false],
  ["{ id: 1, name: 'x' }", "{name: 'x'}", false],
  ["datetime.date(2024, 1, 31)", "2024-01-31", false],
  ["Decimal('1.50')", "1.5", false],
  ["5n", "5", false],
  ["true", "True", false],
  ["None", "null", false],
  ["0.30000000000000004", "0.3", false],
  ["[ 0.30000000000000004, true ]", "[0.3, True]", false],
  ["'é'", String.raw`"\u00e9"`, false],
  ["throws json.decoder.JSONDecodeError: x", "throws JSONDecodeError", false],
  ["throws FileNotFoundError: x", "throws OSError", false],
  ["3", "throws OSError", true],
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
