// What a person needs to unblock a run: the question that decides, and the best drafts.
import { letterOf, setupHeading, type Question } from "../brief/brief.ts";
import { clipped } from "../text/clip.ts";
import { allQuestions } from "../run/question.ts";
import type { Run } from "../run/state.ts";
import { fenced, fit, flat, folded, neutral } from "./markdown.ts";
import { code, exact, prose } from "./prose.ts";
import type { OpenQuestion } from "../../features/child-runs/model.ts";

const setupCharsMax = 800;

/** How a question is answered on GitHub. */
export const chooseAsk = ({ options }: Question): string =>
  options.length === 0
    ? "Comment `/quorum choose` followed by your answer."
    : "Comment `/quorum choose` with a letter, as in `/quorum choose A`, or with your own words.";

/** What is wrong with a letter that names no option, and what would do. */
export function noSuchOption({ options }: Question): string {
  if (options.length === 0) return "the question has no options; answer in your own words";
  const letters = options.map((_, i) => letterOf(i)).join(", ");
  return `there is no such option; answer with ${letters} or your own words`;
}

/** The open questions of the run and its descendants, each as a block of Markdown. */
export function questionMarkdown(run: Run): readonly string[] {
  const open = allQuestions(run);
  const needsIds = open.length > 1 || open[0]?.issue !== run.started.issue.number;
  const [first, ...others] = open.map((one) => questionBlock(run, one, needsIds));
  if (first === undefined) return [];
  return [first, ...fit(others, 4000, () => "More questions follow once these are answered.")];
}

/** @param needsIds whether to add the command with the question's id. */
export function questionBlock(run: Run, open: OpenQuestion, needsIds: boolean): string {
  const { id, issue, unit, question } = open;
  const { text, options, setup } = question;
  const own = unit === null || run.single ? "" : neutral(run.plan.units[unit]?.id ?? "", 12);
  const about = issue === run.started.issue.number ? own : `#${issue}`;
  const lines = options.map((one, i) => `- **${letterOf(i)}** ${option(one)}`);
  return [
    `**Question${about && ` about ${about}`}:** ${prose(text, 800)}`,
    ...(setup ? [setupHeading, fenced(setup.join("\n"), setupCharsMax)] : []),
    ...fit(lines, 3000, (left) => `- … and ${left} more`),
    ...(needsIds ? [`\nComment ${code(`/quorum choose ${id}`, 60)} followed by your answer.`] : []),
  ].join("\n");
}

/** An option that is a call's result is code: two may differ in white space alone. */
function option(text: string): string {
  const votes = / \((?:as today; )?\d+ of \d+ agents\)$/u.exec(text);
  return votes ? `${code(text.slice(0, votes.index), 300)}${votes[0]}` : prose(text, 400);
}

/** A question with its options for a terminal. */
export const questionText = ({ text, options, setup }: Question): string =>
  [
    `Question: ${flat(text, 1200)}`,
    ...(setup
      ? [
          setupHeading,
          ...clipped(setup.join("\n"), setupCharsMax)
            .split("\n")
            .map((line) => `    ${exact(line)}`),
        ]
      : []),
    ...options.map((one, i) => `  ${letterOf(i)}  ${exact(one)}`),
  ].join("\n");

/** The diff of the best answer of each blocked unit that has one. */
export const draftsOf = (run: Run): readonly { readonly id: string; readonly diff: string }[] =>
  run.active.flatMap((i) => {
    const phase = run.units[i]?.phase;
    const id = run.plan.units[i]?.id ?? "";
    return phase?.kind === "blocked" && phase.draft ? [{ id, diff: phase.draft }] : [];
  });

/** The drafts as folded blocks of about `charsMax` characters in all. */
export function draftFolds(run: Run, charsMax: number): readonly string[] {
  const drafts = draftsOf(run);
  const share = Math.floor((charsMax * 0.9) / Math.min(drafts.length, 3));
  const folds = drafts.map(({ id, diff }) =>
    folded(`Best draft of ${neutral(id, 12)} (not elected)`, fenced(diff.trimEnd(), share, "diff")),
  );
  return fit(folds, charsMax, (left) => `Drafts that do not fit here: ${left}.`);
}
