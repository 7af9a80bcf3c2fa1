// Comments and attributes that switch off a type checker, a linter or the measuring of coverage.
import { anyOf } from "../../language/red-flags.ts";
import { patternsOf } from "../../language/table.ts";
import type { RedFlag } from "../flag.ts";
import { moreOften, newComments, newLines } from "../new-text.ts";

const switches = patternsOf("suppressionComments");

const written = anyOf(patternsOf("suppressionCode"), "g");
const pragma = anyOf(patternsOf("suppressionLines"));

export const suppression: RedFlag = {
  id: "suppression",
  severity: "gate",
  minimum: "off",
  rule: "a new comment or attribute switches off a type check, a lint rule, a warning or coverage",
  explain: "The change switches off a check; it is listed for the reviewer.",
  raised(reading) {
    const comment = newComments(reading).find((text) => switches.some((one) => one.test(text)));
    const line = newLines(reading).find((text) => pragma.test(text));
    const found = comment ?? line ?? moreOften(reading, written);
    return found === null ? null : found.trim().slice(0, 120);
  },
};
