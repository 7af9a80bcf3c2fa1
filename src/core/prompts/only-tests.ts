// The question for a unit whose work is tests of code that stays as it is.
import type { TaskOf } from "../election/task.ts";
import { editForm } from "../patch/format.ts";
import { refusedText } from "./code.ts";
import type { Asked, Section } from "./question.ts";

const write =
  "You write the tests that one unit of work asks for, the way a maintainer of this repository " +
  "would. The code stays as it is.";

const repair =
  "The tests shown were written for the unit, and reviewers refuse them. They are already " +
  "applied to the files that you see and edit. Fix what was refused.";

const rules =
  "Change only tests and their data. Each new test must pass on today's code, and fail if the " +
  "behaviour that it names breaks. Keep the existing tests. If your edits fail a check, you are " +
  "told and can correct them.";

export function askOnlyTests(sections: readonly Section[], task: TaskOf<"code" | "repair">): Asked {
  const repairs = task.role === "repair";
  return {
    task: `${repairs ? repair : write} ${rules}`,
    form: editForm,
    sections: [
      ...sections,
      ["change", repairs ? task.version.diff : ""],
      [repairs ? "refused" : "refused in earlier versions", refusedText(task.refused)],
    ],
  };
}
