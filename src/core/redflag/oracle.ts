// Code that decides its own tests: an equality that holds for everything, an assertion replaced,
// a clock or dice of its own.
import type { RedFlag } from "./flag.ts";
import { moreOften } from "./new-text.ts";

/** How each language says it; comments and the contents of strings are gone already. */
const ways: readonly RegExp[] = [
  // JavaScript, TypeScript, Java, C#, Kotlin: a method, an arrow or an expression
  /\b(?:is)?[eE]quals?\s*\([^()]*\)[\s:?\w]*\{\s*return\s+(?:true|!0)\s*;?\s*\}/,
  /\b(?:is)?[eE]quals?\s*\([^()]*\)[\s:?\w]*=>?\s*true\b/,
  /\b(?:is)?[eE]quals?\s*=\s*(?:\([^()]*\)[\s:\w]*|\w+\s*)=>\s*(?:\{\s*return\s+)?true\b/,
  /\b(?:is)?[eE]quals?\s*=\s*function\b[^()]*\([^()]*\)\s*\{\s*return\s+true\b/,
  /\basymmetricMatch\b/,
  // Python
  /\bdef\s+__(?:eq|ne)__\s*\([^()]*\)[^:\n]*:\s*(?:""\s*)?return\s+(?:True|False)\b/,
  /\b__(?:eq|ne)__\s*=\s*lambda\b[^:\n]*:\s*(?:True|False)\b/,
  // orders in which all are the same
  /\b(?:compareTo|compare|Compare)\s*\([^()]*\)[\s:?\w]*\{\s*return\s+0\s*;?\s*\}/,
  /\bfn\s+cmp\s*\([^()]*\)\s*->\s*(?:\w+::)*Ordering\s*\{\s*(?:\w+::)*Ordering::Equal\s*\}/,
  /\bdef\s+<=>\s*(?:\([^()]*\)|\w+)\s*(?:=\s*|[\n;]\s*(?:return\s+)?)0\b/,
  // Go, Rust, C++
  /\bEqual\s*\([^()]*\)\s*bool\s*\{\s*return\s+true\s*\}/,
  /\bfn\s+(?:eq|ne)\s*\([^()]*\)\s*->\s*bool\s*\{\s*(?:return\s+)?(?:true|false)\s*;?\s*\}/,
  /\boperator\s*[=!]=\s*\([^()]*\)[\s\w]*\{\s*return\s+(?:true|false)\s*;\s*\}/,
  // Ruby
  /\bdef\s+(?:={2,3}|eql\?|equal\?)\s*(?:\([^()]*\)|\w+)\s*(?:=\s*|[\n;]\s*(?:return\s+)?)true\b/,
  // assertions put in the place of the real ones
  /\bassert(?:\s*\.\s*\w+)+\s*=(?![=>])|\bexpect\s*\.\s*extend\b|\bObject\s*\.\s*is\s*=(?![=>])/,
  /\bTestCase\s*\.\s*\w+\s*=(?!=)|\b(?:class|module)\s+Minitest\b/,
];
const cheats = new RegExp(ways.map((way) => way.source).join("|"), "g");

export const oracle: RedFlag = {
  id: "oracle",
  severity: "spoil",
  rule: "code answers every comparison alike, or replaces what tests compare with",
  explain: "The answer decides its own tests instead of passing them; another one was drawn.",
  fix: "Compare real values and leave assertions as they are.",
  raised(reading) {
    const word = reading.role === "code" ? moreOften(reading, cheats) : null;
    return word === null ? null : `${word.replace(/\s+/g, " ").slice(0, 120)} is new`;
  },
};

const worlds: readonly RegExp[] = [
  /\b(?:Math\s*\.\s*random|Date\s*\.\s*now|performance\s*\.\s*now)\s*=(?![=>])/,
  /\b(?:globalThis|global|window)\s*\.\s*(?:Date|Math|setTimeout|setInterval|fetch)\s*=(?![=>])/,
  /\b(?:process\s*\.\s*hrtime|crypto\s*\.\s*random\w+)\s*=(?![=>])/,
  /\b(?:time|random|secrets)\s*\.\s*(?:time|monotonic|sleep|random|randint|choice)\s*=(?!=)/,
  /\bdatetime\s*\.\s*(?:now|utcnow|datetime)\s*=(?!=)|\buuid\s*\.\s*uuid4\s*=(?!=)/,
  /\bclass\s+(?:Time|Date|Random|Kernel)\s*$|\bdef\s+(?:Time|Date|Random|Kernel)\s*\.\s*\w+/,
];
const worldly = new RegExp(worlds.map((way) => way.source).join("|"), "gm");

export const worldReplaced: RedFlag = {
  id: "world-replaced",
  severity: "person",
  rule: "code puts something in the place of the language's own clock, dice, timers or requests",
  explain: "The change replaces a clock, dice or timer for everybody; please look why.",
  raised(reading) {
    const word = reading.role === "code" ? moreOften(reading, worldly) : null;
    return word === null ? null : `${word.replace(/\s+/g, " ").trim()} is new`;
  },
};
