// The questions for a unit's code, and for the repair of its best version.
import { escaped } from "../comparison/script-output.ts";
import type { Lessons, Refusal, TaskOf } from "../election/election.ts";
import { editForm } from "../patch/format.ts";
import { around, clipped } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import type { Asked, Section } from "./question.ts";

const prompts = openPrompts("src/core/prompts/code.yaml");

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
      ? [
          `${files} besides tests.`,
          prompts("withTests"),
          testStyle(duties !== null),
          duties?.rule ?? [],
        ]
      : [refactors ? prompts("refactoring") : prompts("noTests"), `${files}.`];
  return {
    task: [repairs ? prompts("repair") : prompts("write"), prompts("rules"), ...tests.flat()].join(
      " ",
    ),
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

export function askOnlyTests(sections: readonly Section[], task: TaskOf<"code" | "repair">): Asked {
  const repairs = task.role === "repair";
  return {
    task: `${repairs ? prompts("repair__only_tests") : prompts("write__only_tests")} ${prompts("rules__only_tests")}`,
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
    task: `${prompts("amend")} ${style}`,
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
