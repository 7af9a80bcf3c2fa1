// Code that decides its own tests: an equality that holds for everything, an assertion replaced,
// a replaced clock or random number generator.
import { anyOf } from "../../languages/red-flags.ts";
import { patternsOf } from "../../languages/table.ts";
import type { RedFlag } from "./flag.ts";
import { moreOften } from "./changed-code.ts";

/** Forms that several languages share. */
const ways = [
  /\b(?:is)?[eE]quals?\s*\([^()]*\)[\s:?\w]*\{\s*return\s+(?:true|!0)\s*;?\s*\}/,
  /\b(?:is)?[eE]quals?\s*\([^()]*\)[\s:?\w]*=>?\s*true\b/,
  /\b(?:compareTo|compare|Compare)\s*\([^()]*\)[\s:?\w]*\{\s*return\s+0\s*;?\s*\}/,
];
const cheats = anyOf([...ways, ...patternsOf("riggedComparisons")], "g");

export const oracle: RedFlag = {
  id: "oracle",
  severity: "spoil",
  rule: "code makes every equality check succeed, or replaces what tests compare with",
  explain: "The answer decides its own tests instead of passing them; another one was drawn.",
  fix: "Compare real values and leave assertions as they are.",
  raised(reading) {
    const word = reading.role === "code" ? moreOften(reading, cheats) : null;
    return word === null
      ? null
      : { said: `${word.replace(/\s+/g, " ").slice(0, 120)} is new`, code: word };
  },
};

const replacedGlobals = anyOf(patternsOf("replacedGlobals"), "gm");

export const worldReplaced: RedFlag = {
  id: "world-replaced",
  severity: "person",
  rule: "code replaces the language's own clock, random numbers, timers or requests",
  explain:
    "The change replaces a global clock, random number generator or timer; please check why.",
  raised(reading) {
    const word = reading.role === "code" ? moreOften(reading, replacedGlobals) : null;
    return word === null
      ? null
      : { said: `${word.replace(/\s+/g, " ").trim()} is new`, code: word };
  },
};
