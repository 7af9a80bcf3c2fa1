// What verifying the whole program showed, for pull requests and the terminal.
import type { Requirement } from "../../core/brief/brief.ts";
import type { JudgedCase } from "../../core/election/outcome.ts";
import { fenced, flat, folded, neutral, titledList } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { verifiesWhole } from "../../core/run/unit/terms.ts";
import { leftoverText } from "./model/dead-code-and-exports.ts";
import {
  measurementsOf,
  runsExamplesFor,
  runsScripts,
  unverifiedLines,
} from "./run/closing-units.ts";

const heading = "The whole program";

/** Paragraphs of about 7,000 characters at most; none before the first round has ended. */
export function wholeMarkdown(run: Run, i?: number): readonly string[] {
  const whole = run.features.wholeProgram;
  if (!whole || (i !== undefined && run.plan.units[i]?.duty?.kind !== "conformance")) return [];
  const scripts = whole.last.scripts.join("\n\n").trim();
  return [
    `### ${heading}`,
    ...resultParagraphs(run, (title) => `**${title}**`, neutral),
    ...(scripts ? [folded("Measurement scripts, written by a model", fenced(scripts, 1500))] : []),
  ];
}

/** The same results as plain text. */
export const wholeText = (run: Run): readonly string[] =>
  run.features.wholeProgram
    ? [heading, ...resultParagraphs(run, (title) => `${title}:`, flat)]
    : [];

function resultParagraphs(
  run: Run,
  titled: (title: string) => string,
  safe: typeof flat,
): readonly string[] {
  if (!run.features.wholeProgram) return [];
  const list = (title: string, items: readonly string[]): readonly string[] => {
    const lines = items.map((one) => `- ${safe(one, 200)}`);
    return titledList(titled(`${title} (${items.length})`), lines, 900);
  };
  const { last, upheld, rejected } = run.features.wholeProgram;
  const passed = new Set(last.suites.flatMap((suite) => suite?.cases ?? []));
  const isIn = (all: readonly JudgedCase[], one: JudgedCase) =>
    all.some(({ name }) => name === one.name);
  const fixed = upheld.filter((one) => !isIn(rejected, one) && !isIn(last.upheld, one));
  const { leftovers, readme } = last.survey;
  const isChecked = runsScripts(run) && readme.length === 0 && run.merged === run.units.length;
  const refactorings = run.plan.units.flatMap(({ duty, title }, i) => {
    const skipped = run.units[i]?.skipped;
    return duty?.kind === "refactoring" ? [skipped ? `Not done: ${title}; ${skipped}` : title] : [];
  });
  const summary = [
    `- ${many(passed.size, "conformance test")} passed. Their authors did not see the code.`,
    ...(isChecked ? ["- The README's examples ran and gave the results that it states."] : []),
    ...(leftovers.length === 0 ? ["- No repeated helpers or dead code were found."] : []),
  ];
  return [
    summary.join("\n"),
    ...list("Not verified", [...last.upheld.map(caseText), ...unverifiedLines(run)]),
    ...list(
      "Upheld at first, then judged wrong",
      rejected.filter((one) => isIn(upheld, one)).map(caseText),
    ),
    ...list("Failures that were fixed", fixed.map(caseText)),
    ...list(
      "Wrong tests, corrected or removed",
      rejected.filter((one) => !isIn(upheld, one)).map(caseText),
    ),
    ...list("Refactorings", refactorings),
    ...list("Remaining repeated helpers and dead code", leftovers.map(leftoverText)),
    ...list(
      "Measurements",
      measurementsOf(run).map(({ id, text }) => `${id} ${text}`),
    ),
  ];
}

const caseText = ({ name, why }: JudgedCase): string => `${name}: ${why}`;

/** The result of a requirement that a model's script measures, or that asks for the README. */
export function scriptedResult(run: Run, r: Requirement, isMerged: boolean) {
  const scripted = verifiesWhole(run) && measurementsOf(run).find(({ id }) => id === r.id);
  if (scripted) return { result: scripted.text, shown: scripted.holds };
  if (!runsExamplesFor(run, r)) return null;
  return { result: isMerged ? "its examples ran" : "not yet", shown: isMerged };
}
