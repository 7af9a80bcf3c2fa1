// What agents are asked when the whole program is verified.
import { measureLine, type Measure } from "../../core/brief/brief.ts";
import { openPrompts } from "../../core/text/templates.ts";

const prompts = openPrompts("src/features/whole-program/prompts.yaml");

export const wholeNote = prompts("wholeNote");

export const writeTask = (group: string, cites: boolean): string =>
  "You write conformance tests for a finished program whose code you cannot see. Find where it " +
  `departs from ${cites ? "the sections shown; others test the rest" : "the issue"}. ` +
  "Use only the public interface. Cover every example, every rule at its boundaries (smallest, " +
  "largest, just beyond, empty, other types, unusual characters), each alternative and optional " +
  "element of a grammar, and input that must be rejected, above all what is nearly valid. Prefer " +
  "what an implementer would overlook. Where several results or orders are allowed, accept each; " +
  "assert no wording of errors. Write compact tables, one row a line where that stays under " +
  "120 columns, up to about 100 rows and 12,000 characters. " +
  "Each row runs as a test of its own, with a short title in plain words that " +
  "no other row has and that is not its position. " +
  (cites
    ? "End each title in the id of its requirement, as in `(spec 2.1a)`, and begin the file with " +
      "a comment that gives the document's path and the ids and titles of its sections. "
    : "") +
  `Put all in one group named "${group}", or put that in each top-level name. Write unusual ` +
  "characters as escapes. Skip no test. Look-ups show only the specification and your own file.";

/** What the first of several authors writes besides. */
export const leadTask = (authors: number): string =>
  `After you, ${authors - 1} authors test the other sections of the outline, each without seeing ` +
  "the others. They will copy the form of your file. So also create one file of helpers for all, " +
  "of up to 7,000 characters, named and placed so that the runner does not take it for tests. " +
  "Read the outline, and put in it what several of them would otherwise each write: one way to " +
  "run a table of cases, and the builders of inputs and values, each with a line of comment. " +
  "Leave out what the helpers shown already do.";

export const amendTask = prompts("amendTask");

export const ballotTask = prompts("ballotTask");

export const ballotForm = prompts("ballotForm");

export const measureTask = (measure: Measure): string =>
  `Write a script that measures the requirement shown (${measureLine(measure)}) on a finished ` +
  "program, through its public interface or the sizes of its files. Use the workload that the " +
  "requirement names, or else a realistic one, and fail if the program's result is wrong. For a " +
  "time, take the best of three runs and leave building the input out. Show exactly one row, " +
  `labelled ${measure.metric}, whose value is the plain number. Do not compare it with the limit.`;

export const refactoringLimits = { unitsMax: 8, filesMax: 12 };

export const structureTask = prompts("structureTask");

export const structureForm = `kind: change
unit: Keep the rounding of amounts in one place
does: Move roundHalf from src/tax.ts to src/money.ts, and use it in src/invoice.ts#total too.
lines: 40
files: src/money.ts, src/tax.ts, src/invoice.ts

Repeat from \`unit:\`, for at most ${refactoringLimits.unitsMax} units, with \`after: 1\` where \
one needs unit 1. does: exactly what moves where, and the new names. files: every source file that \
changes, also new ones, at most ${refactoringLimits.filesMax}. Units that share a file run one \
after another. Each must leave the program working, and its authors adapt the tests. If nothing is \
worth its cost, write only \`kind: holds\` and \`reply:\` with one sentence.`;
