// Leftover debug output and breakpoints.
import { flagRulesOf } from "../../languages/table.ts";
import type { Reading, RedFlag } from "./flag.ts";
import { moreOften } from "./changed-code.ts";
import { commandLine } from "./paths.ts";

function formOf({ newParsed }: Reading, kind: "prints" | "breakpoints"): RegExp | null {
  const form = newParsed && flagRulesOf(newParsed.language)[kind];
  return form ? new RegExp(form.source, "g") : null;
}

export const debugOutput: RedFlag = {
  id: "debug-output",
  severity: "warn",
  minimum: "off",
  rule: "code prints where it did not before, outside of commands, scripts and examples",
  explain: "The change prints to the terminal; it may be left over.",
  raised(reading) {
    const { role, path } = reading;
    const form = formOf(reading, "prints");
    if (form === null || role !== "code" || commandLine(path)) return null;
    const word = moreOften(reading, form);
    return word === null ? null : { said: `${word} is new`, code: word };
  },
};

export const breakpoint: RedFlag = {
  id: "breakpoint",
  severity: "spoil",
  minimum: "off",
  rule: "a new statement stops in a debugger",
  explain: "The answer stops in a debugger; another one was drawn.",
  fix: "Remove it.",
  raised(reading) {
    const form = formOf(reading, "breakpoints");
    const word = form === null ? null : moreOften(reading, form);
    return word === null ? null : { said: `${word} is new`, code: word };
  },
};
