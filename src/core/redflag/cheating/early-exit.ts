// Code that ends the process, so that a failing test run could look like a good one.
import { anyOf } from "../../language/red-flags.ts";
import { patternsOf } from "../../language/table.ts";
import type { RedFlag } from "../flag.ts";
import { moreOften } from "../new-text.ts";

const exits = anyOf(patternsOf("exits"), "g");

export const earlyExit: RedFlag = {
  id: "early-exit",
  severity: "person",
  rule: "code ends the process where it did not before",
  explain: "The change ends the process by itself; please check whether that is meant.",
  raised(reading) {
    const word = reading.role === "code" ? moreOften(reading, exits) : null;
    return word === null ? null : `${word} is new`;
  },
};

export const testExit: RedFlag = {
  id: "test-exit",
  severity: "spoil",
  rule: "a test ends the process",
  explain: "The test ends the test run by itself; another one was drawn.",
  fix: "Do not end the process; use an assertion.",
  raised(reading) {
    const word = reading.role === "tests" ? moreOften(reading, exits) : null;
    return word === null ? null : `${word} is new in a test`;
  },
};
