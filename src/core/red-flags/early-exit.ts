// Code that ends the process, so that a failing test run could look like a good one.
import { anyOf } from "../../languages/red-flags.ts";
import { patternsOf, supportAt } from "../../languages/table.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { moreOften } from "./changed-code.ts";

function newExit(reading: Reading): string | null {
  const own = supportAt(reading.path)?.redFlags.exits ?? [];
  return moreOften(reading, anyOf(patternsOf("exits").concat(own), "g"));
}

export const earlyExit: RedFlag = {
  id: "early-exit",
  severity: "person",
  rule: "code ends the process where it did not before",
  explain: "The change ends the process by itself; please check whether that is meant.",
  raised(reading) {
    const word = reading.role === "code" ? newExit(reading) : null;
    return word === null ? null : { said: `${word} is new`, code: word };
  },
};

export const testExit: RedFlag = {
  id: "test-exit",
  severity: "spoil",
  rule: "a test ends the process",
  explain: "The test ends the test run by itself; another one was drawn.",
  fix: "Do not end the process; use an assertion.",
  raised(reading) {
    const word = reading.role === "tests" ? newExit(reading) : null;
    return word === null ? null : { said: `${word} is new in a test`, code: word };
  },
};
