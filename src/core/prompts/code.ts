// The questions for a unit's code, and for the repair of its best version.
import { around, clipped } from "../text/clip.ts";
import type { Lessons, Refusal, TaskOf } from "../election/task.ts";
import { editForm } from "../patch/format.ts";
import type { Asked, Section } from "./question.ts";
import { escaped } from "../comparison/escape.ts";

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
export const testStyle = (citesIds: boolean): string =>
  "They are merged, so they must read like their neighbours: same file, style and helpers, " +
  `titles that differ${citesIds ? "" : ", no requirement ids"}. ` +
  "Add new rows at the end of a table.";

/** What the tests of a unit owe to a specification. */
export interface TestDuties {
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
