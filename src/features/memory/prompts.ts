// How agents are shown the earlier issues, and how they look up what is left out.
import { sharesOf, sharesOfTexts } from "../../core/context/view.ts";
import { claimLine } from "../../core/election/examination.ts";
import type { AgentQuestion, Section } from "../../core/prompts/question.ts";
import { clipText } from "../../core/text/clip.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { selectRelevant, type EarlierIssue, type Point } from "./model.ts";

const prompts = openPrompts("src/features/memory/prompts.yaml");

/** Finished work is corrected rarely, and for an answer that any of its issues may bear on. */
const [issuesCharsMax, finishedCharsMax, lineCharsMax] = [8000, 32_000, 800];

export const overrulingTexts = {
  form: prompts("form"),
  unfounded: (lines: readonly string[]) => prompts("unfounded", { lines: lines.join("\n") }),
  changed: (lines: readonly string[]) => prompts("changed", { lines: lines.join("\n") }),
};

const pointLine = ({ id, by, says, call, isComing }: Point): string => {
  const origin = by ? `decided by ${by}${isComing ? `; ${prompts("coming")}` : ""}` : "guessed";
  return `${id} (${origin}) ${claimLine({ says, call, quote: "" })}`;
};

const withResult = (line: string, result?: string): string =>
  result === undefined ? line : `${line}, and now \`${result.slice(0, 400)}\``;

export const changedLine = (point: Point, result?: string): string =>
  withResult(pointLine(point), result);

/** What the issues of a finished backlog have listed, apart from the last one. */
export interface Statements {
  /** All of them, in their order. */
  readonly issues: readonly EarlierIssue[];
  readonly summaries: readonly string[];
  readonly guesses: readonly Point[];
  readonly faults: readonly Point[];
  readonly limitations: readonly string[];
  /** By a point's id, what its call gives on the finished code, if that has changed. */
  readonly results: ReadonlyMap<string, string>;
}

export function outdatedQuestion(statements: Statements): AgentQuestion {
  const { issues, summaries, guesses, faults, limitations, results } = statements;
  const texts = issues.slice(1).map(({ number, text }) => `#${number} ${text}`);
  const shares = sharesOfTexts(texts, finishedCharsMax);
  const lineOf = ({ id, says, call }: Point) =>
    withResult(
      `${id} ${claimLine({ says, call: results.has(id) ? call : null, quote: "" })}`,
      results.get(id),
    );
  const sections: readonly Section[] = [
    ["the later issues", texts.map((text, i) => clipText(text, shares[i] ?? 0)).join("\n\n")],
    ["what the authors of all issues say", summaries.join("\n")],
    ["guesses", guesses.map(lineOf).join("\n")],
    ["rare faults whose call gives another result now", faults.map(lineOf).join("\n")],
    ["limitations", limitations.map((text, n) => `L${n + 1} ${text}`).join("\n")],
  ];
  return { task: prompts("outdated"), form: prompts("outdatedForm"), sections };
}

const titleLine = ({ number, text }: EarlierIssue): string =>
  clipText(`#${number} ${text.split("\n", 1).join("")}`, 120);

/**
 * The most relevant earlier issues, and what they left open.
 * @param words what the agent works on.
 */
export function earlierIssueSections(
  earlier: readonly EarlierIssue[],
  words: string,
  charsMax = issuesCharsMax,
): readonly Section[] {
  const { shown, named, points } = selectRelevant(earlier, words);
  const shares = sharesOf(
    shown.map(({ text }) => text.length),
    charsMax,
  );
  const issues = shown.map(({ number, text }, i): Section => {
    const kept = text.slice(0, shares[i]).toWellFormed();
    return [
      `earlier issue #${number}, which is done`,
      kept === text ? text : `${kept}\n${prompts("cut", { number })}`,
    ];
  });
  const lines = points.map((one) => clipText(pointLine({ ...one, call: null }), lineCharsMax));
  return [
    ...issues,
    ["some other earlier issues", named.map(titleLine).join("\n")],
    ["points that earlier issues left open", lines.join("\n")],
  ];
}

/**
 * The question with the rules of a series and, below its issue, the most relevant earlier ones.
 * @param words what the agent works on.
 * @param isFinished all issues are done, and the agent changes their result.
 */
export function withEarlierIssues(
  asked: AgentQuestion,
  earlier: readonly EarlierIssue[],
  { words, isFinished }: { readonly words: string; readonly isFinished: boolean },
): AgentQuestion {
  const rules = [
    prompts("terms"),
    isFinished ? prompts("forFinishedWork") : prompts("forLaterIssue"),
    prompts("lookUps"),
  ].join(" ");
  const { task, taskWithoutProbes = task, sections } = asked;
  const shown = earlierIssueSections(earlier, words, isFinished ? finishedCharsMax : undefined);
  return {
    ...asked,
    task: `${task}\n${rules}`,
    taskWithoutProbes: `${taskWithoutProbes}\n${rules}`,
    sections: sections.toSpliced(1, 0, ...shown),
  };
}

const request = /^(?:READ (?:issue )?#(\d+)(?:\.\d+)?|FIND (.+) IN #issues|LIST #issues)$/u;

export const isIssueRequest = (line: string): boolean => request.test(line);

export function lookUpIssues(
  lines: readonly string[],
  earlier: readonly EarlierIssue[],
  charsMax: number,
): string {
  const results = lines.map(
    (line) => `${line}\n${resultOf(line, earlier) || "No earlier issue matches."}`,
  );
  const shares = sharesOfTexts(results, charsMax);
  return results.map((text, i) => `${clipText(text, shares[i] ?? 0)}\n\n`).join("");
}

const wholeText = ({ text, points }: EarlierIssue): string =>
  [text, "", ...points.map(pointLine)].join("\n");

function resultOf(line: string, earlier: readonly EarlierIssue[]): string {
  const [, number, wanted] = request.exec(line) ?? [];
  if (number)
    return earlier
      .filter((one) => one.number === Number(number))
      .map(wholeText)
      .join("");
  if (!wanted) return earlier.map(titleLine).join("\n");
  const matches = earlier.toReversed().flatMap((one) =>
    wholeText(one)
      .split("\n")
      .filter((text) => text.toLowerCase().includes(wanted.toLowerCase()))
      .map((text) => `#${one.number}: ${clipText(text, lineCharsMax)}`),
  );
  return clipText(matches.join("\n"), 6000);
}
