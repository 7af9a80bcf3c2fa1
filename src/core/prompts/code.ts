// The questions for a unit's code, and for the repair of its best version.
import { escaped } from "../comparison/script-output.ts";
import type { Lessons, Refusal, TaskOf } from "../election/election.ts";
import { editForm } from "../patch/format.ts";
import { around, clipped } from "../text/clip.ts";
import type { Asked, Section } from "./question.ts";

const rules =
  "Make the smallest change that does this and alters nothing else for callers. What works " +
  "today must keep its result, also with unusual input and other options. That wins over what " +
  "the unit says; only a result that the issue itself asks for wins over that. " +
  "Update comments and types that describe what you change. Quorum runs the tests when you " +
  "answer, so you need not run them first: if a check fails, you get its output and can correct " +
  "your edits.";

const noTests = "Change no test, even if the issue asks for tests: others write them.";

const refactoring =
  "This is a refactoring: carry out all of it, and keep behaviour, speed and the public " +
  "interface. Adapt existing tests only where they use what you move or rename. Every test keeps " +
  "its title and its assertions, and you add none.";

const withTests =
  "Write the unit's tests with it, in the same answer: a few cases for what must hold " +
  "afterwards (they fail today), and for what stays if no test covers it. They also run on other " +
  "agents' code for this unit, so use only the public interface that exists or that the unit " +
  "names, and assert nothing that issue and unit leave open. Correct or remove the existing " +
  "tests that the unit calls outdated, and change no others.";

/** How merged tests must read. @param citesIds whether their titles name requirements. */
const testStyle = (citesIds: boolean): string =>
  "They are merged, so they must read like their neighbours: same file, style and helpers, " +
  `titles that differ${citesIds ? "" : ", no requirement ids"}. ` +
  "Add new rows at the end of a table.";

/** What the tests of a unit owe to a specification. */
interface TestDuties {
  readonly rule: string;
  readonly section: Section;
}

const write =
  "You write the code of one unit of work. Build what the unit says and nothing else, the way a " +
  "maintainer of this repository would.";

const repair =
  "The change shown was made for the unit, and reviewers refuse some of its results. It is " +
  "already applied to the code that you see and edit. Fix the cause of those results, for every " +
  "input that it affects, and keep its other results as they are. Where the unit prescribes what " +
  "was refused, the reviewers win. Tests for those results are added afterwards.";

/** The question for new code, or for a repair. */
export function askCode(
  sections: readonly Section[],
  task: TaskOf<"code" | "repair">,
  filesMax: number,
  duties: TestDuties | null = null,
  refactors = false,
): Asked {
  const repairs = task.role === "repair";
  const files = `Change at most ${filesMax} files`;
  const tests =
    !repairs && task.withTests
      ? [`${files} besides tests.`, withTests, testStyle(duties !== null), duties?.rule ?? []]
      : [refactors ? refactoring : noTests, `${files}.`];
  return {
    task: [repairs ? repair : write, rules, ...tests.flat()].join(" "),
    form: editForm,
    sections: [
      ...sections,
      ...(duties ? [duties.section] : []),
      ["change", repairs ? task.version.diff : ""],
      [repairs ? "refused" : "refused earlier, whatever the unit says", refusedText(task.refused)],
      ["scripts that made these calls", scriptsBehind(task)],
    ],
  };
}

const refusedMax = 12;

/** Refused findings with their reasons, a few lines each. */
export const refusedText = (refused: readonly Refusal[]): string =>
  refused
    .slice(0, refusedMax)
    .map((one) => {
      const why = one.why === "" ? "" : `\n  reason: ${one.why}`;
      if (one.kind === "version") return `- the change as a whole${why}`;
      if (one.kind === "case") return `- test ${one.name}\n${clipped(one.error, 700)}${why}`;
      const [before, after] = [
        around(one.today, [one.result], 300),
        around(one.result, [one.today], 300),
      ];
      return `- ${one.input}\n  before: ${before}\n  refused: ${after}${why}`;
    })
    .map(escaped)
    .join("\n");

const scriptsBehind = ({ refused, scripts }: Lessons): string =>
  scriptsText(
    scripts.filter((_, i) => refused.some((one) => one.kind === "result" && one.script === i + 1)),
  );

const selfLabelled = /^(?:await )?show\((?:\(\) =>|lambda:).*\);?$\n?/gmu;

/** Scripts without the one-line calls that label themselves: what is needed to read inputs. */
export function scriptsText(scripts: readonly string[]): string {
  const rests = new Set(scripts.map((one) => clipped(one.replace(selfLabelled, "").trim(), 5000)));
  return [...rests].filter((one) => one !== "").join("\n--- another script, for later calls ---\n");
}

// § The question for a unit whose work is tests of code that stays as it is.

const write__only_tests =
  "You write the tests that one unit of work asks for, the way a maintainer of this repository " +
  "would. The code stays as it is.";

const repair__only_tests =
  "The tests shown were written for the unit, and reviewers refuse them. They are already " +
  "applied to the files that you see and edit. Fix what was refused.";

const rules__only_tests =
  "Change only tests and their data. Each new test must pass on today's code, and fail if the " +
  "behaviour that it names breaks. Keep the existing tests. If your edits fail a check, you are " +
  "told and can correct them.";

export function askOnlyTests(sections: readonly Section[], task: TaskOf<"code" | "repair">): Asked {
  const repairs = task.role === "repair";
  return {
    task: `${repairs ? repair__only_tests : write__only_tests} ${rules__only_tests}`,
    form: editForm,
    sections: [
      ...sections,
      ["change", repairs ? task.version.diff : ""],
      [repairs ? "refused" : "refused in earlier versions", refusedText(task.refused)],
    ],
  };
}

// § The questions for a unit's tests: from authors who never see its code.

const write__tests = (hasSpec: boolean): string =>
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
      task: [write__tests(duties !== null), duties?.rule ?? [], style].flat().join(" "),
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
