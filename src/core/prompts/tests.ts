// The questions for a unit's tests: from authors who never see its code.
import type { TaskOf } from "../election/task.ts";
import { editForm } from "../patch/format.ts";
import { refusedText, scriptsText, testStyle, type TestDuties } from "./code.ts";
import type { Asked, Section } from "./question.ts";
import { escaped } from "../comparison/escape.ts";

const write = (hasSpec: boolean): string =>
  "You write the tests of one unit of work before its code exists; others write the code. Write " +
  `${hasSpec ? "cases" : "a few cases"} through the public interface: for what must hold ` +
  "afterwards (they fail today), and for what stays if no test covers it (they pass today). " +
  `Assert nothing that issue${hasSpec ? ", specification" : ""} and unit leave open. Correct or ` +
  "remove the existing tests that the unit calls outdated, and change no others.";

const amend =
  "The tests shown were written for the unit, and are already applied to the files that you see " +
  "and edit. Remove or correct each case listed as rejected, if any. Add a case for each call " +
  "listed to keep, if any: some version of the code got it wrong, and the result given was " +
  "accepted. Assert only what matters in it, and skip a call that a case already covers; with " +
  "nothing to do, reply `ANSWER as it is`.";

/** The question for new tests, or for the amendment of the best author's. */
export function askTests(
  sections: readonly Section[],
  task: TaskOf<"tests" | "amend">,
  duties: TestDuties | null = null,
): Asked {
  const style = `${testStyle(duties !== null)} Edit test files only.`;
  if (task.role === "tests") {
    return {
      task: [write(duties !== null), duties?.rule ?? [], style].flat().join(" "),
      form: editForm,
      sections: duties ? [...sections, duties.section] : sections,
    };
  }
  const { suite, wrong, keep, scripts } = task;
  return {
    task: `${amend} ${style}`,
    form: editForm,
    sections: [
      ...sections,
      ["tests written for the unit", suite.diff],
      ["rejected", refusedText(wrong)],
      [
        "calls to keep",
        keep.map(({ input, result }) => escaped(`${input} gives ${result}`)).join("\n"),
      ],
      ["scripts that made these calls", keep.length > 0 ? scriptsText(scripts) : ""],
    ],
  };
}
