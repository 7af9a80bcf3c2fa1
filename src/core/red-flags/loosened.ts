// Tests that wait longer, or take a number that is further off, than they did.
import type { RedFlag } from "./flag.ts";
import { loosened as loosenedIn } from "./limits.ts";

/** Phrases by which a task asks for this. */
const meant = /time[- ]?out|deadline|toleran|precis|accura|slow|flak|retr(?:y|ies)|epsilon|delta/i;

export const loosened: RedFlag = {
  id: "loosened",
  severity: "spoil",
  rule:
    "a test author raises an existing timeout, tolerance or number of tries, and its task " +
    "mentions none",
  explain: "The answer made the tests easier to pass; another one was drawn.",
  fix: "Restore the old value.",
  raised({ role, task, oldParsed, newParsed }) {
    if (role !== "tests" || oldParsed === null || newParsed === null) return null;
    return meant.test(task) ? null : loosenedIn(oldParsed, newParsed);
  },
};
