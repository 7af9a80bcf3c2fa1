// The questions for a unit's code, and for the repair of its best version.
import { around, clipped } from "../clip.ts";
import type { Lessons, Refusal, TaskOf } from "../election/task.ts";
import { editForm } from "../patch/format.ts";
import type { Asked, Section } from "./question.ts";
import { escaped } from "../script/escape.ts";

const rules =
  "What works for callers today must keep working, also with unusual input. Update comments and " +
  "types that describe what you change. Change no test, even if the issue asks for tests: others " +
  "write them. If your edits fail a check, you are told and can correct them.";

const write =
  "You write the code of one unit of work. Build what the unit says and nothing else, the way a " +
  "maintainer of this repository would.";

const repair =
  "The change shown was made for the unit, and reviewers refuse some of its results. It is " +
  "already applied to the code that you see and edit. Fix the cause of those results, and keep " +
  "its other results as they are. Where the unit prescribes what was refused, the reviewers win.";

/** The question for new code, or for a repair. */
export function askCode(
  sections: readonly Section[],
  task: TaskOf<"code" | "repair">,
  filesMax: number,
): Asked {
  const repairs = task.role === "repair";
  return {
    task: `${repairs ? repair : write} ${rules} Change at most ${filesMax} files.`,
    form: editForm,
    sections: [
      ...sections,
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
