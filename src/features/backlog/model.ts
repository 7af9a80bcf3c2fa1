// A backlog is the list of issues that one run works through: how it is found in a task list, and
// how it is put in order.
import { issueRefusal } from "../../core/brief/issue.ts";
import { proseLines } from "../../core/config/base-line-and-label.ts";
import { no, ok, type Instant, type Result } from "../../core/kernel.ts";
import { visibleBlocks } from "../../core/text/sanitize.ts";
import type { Material } from "../linked-material/model/material.ts";

export interface Backlog {
  /** In the order of work, so each comes after all that it needs. */
  readonly issues: readonly BacklogIssue[];
  readonly leftOut: readonly LeftOut[];
}

export interface BacklogIssue {
  readonly issue: { readonly number: number; readonly title: string; readonly body: string };
  /** The numbers of the issues that must be done first. */
  readonly needs: readonly number[];
  /** Those of them that only a model has found. */
  readonly unmarked?: readonly number[];
  /** Those that may choose its project; absent for none. */
  readonly labels?: readonly string[];
  /** An open pull request for it that is not Quorum's, as `#7` or `owner/name#7`. */
  readonly rival?: { readonly pull: string; readonly isByWriter: boolean };
  /** What an issue file refers to. On GitHub, that is read at the issue's turn. */
  readonly material?: Material;
  /** Present if its author has no write access. */
  readonly outsider?: {
    readonly id: number;
    readonly login: string;
    /** Also moves with a comment or a label. */
    readonly updatedAt: Instant;
    /** Of its title or text; 0 for never. */
    readonly editedAt: Instant;
  };
}

export interface LeftOut {
  /** The number of an issue of this repository, or unescaped words for any other part. */
  readonly part: number | string;
  /** A clause that is not escaped. */
  readonly because: string;
  readonly standing?: "closed" | "dropped";
}

/** As many as GitHub allows below one parent. */
export const backlogIssuesMax = 100;

const tooManyIssuesText =
  `it has more than ${backlogIssuesMax} open parts, which is the most that one run takes. ` +
  "Divide them among several parent issues";

export const neededText = (number: number): string => `it needs #${number}, which is left out`;

export const rivalText = (pull: string): string => `the pull request ${pull} was opened for it`;

/**
 * Orders the issues by their dependencies, and otherwise as they are given. One that needs an issue
 * outside the list is left out. `error` is a clause that is not escaped.
 */
export function arrangeBacklog(
  given: readonly BacklogIssue[],
  known: readonly LeftOut[],
): Result<Backlog, string> {
  if (given.length > backlogIssuesMax) return no(tooManyIssuesText);
  const open = new Map(given.map((one) => [one.issue.number, one]));
  const [issues, leftOut]: [BacklogIssue[], LeftOut[]] = [[], [...known]];
  while (open.size > 0) {
    const next = [...open.values()].find(({ needs }) => !needs.some((one) => open.has(one)));
    if (!next) return no(cycleText(open));
    const part = next.issue.number;
    open.delete(part);
    const lacked = next.needs.find((one) => !issues.some(({ issue }) => issue.number === one));
    if (next.rival) leftOut.push({ part, because: rivalText(next.rival.pull) });
    else if (lacked !== undefined) leftOut.push({ part, because: neededText(lacked) });
    else if (issueRefusal(next.issue)) leftOut.push({ part, because: "it is too long to read" });
    else issues.push(next);
  }
  if (issues.length > 0) return ok({ issues, leftOut });
  const causes = leftOut.slice(0, 5).map(({ part, because }) => `${partName(part)}: ${because}`);
  return no(`none of its parts can be worked on (${causes.join("; ")})`);
}

export const partName = (part: LeftOut["part"]): string =>
  typeof part === "number" ? `#${part}` : part;

/** Each of these issues needs another of them, so following the needs leads into a cycle. */
function cycleText(open: ReadonlyMap<number, BacklogIssue>): string {
  const path: number[] = [];
  let [at = 0] = open.keys();
  while (!path.includes(at)) {
    path.push(at);
    at = open.get(at)?.needs.find((one) => open.has(one)) ?? at;
  }
  const others = [...path.slice(path.indexOf(at) + 1), at].map(partName).join(", which needs ");
  return `its parts form a cycle: #${at} needs ${others}. Remove one of these dependencies`;
}

/** The numbers of all its issues, also of those that are left out. */
export const listedNumbers = (backlog: Backlog | null | undefined): readonly number[] => [
  ...(backlog?.issues ?? []).map(({ issue }) => issue.number),
  ...(backlog?.leftOut ?? []).flatMap(({ part }) => (typeof part === "number" ? part : [])),
];

/** The backlog without these parts and all that need them. */
export const withoutParts = ({ issues, leftOut }: Backlog, gone: readonly LeftOut[]) =>
  arrangeBacklog(
    issues.filter(({ issue }) => !gone.some(({ part }) => part === issue.number)),
    [...leftOut.filter((one) => !gone.some(({ part }) => part === one.part)), ...gone],
  );

// Task lists.

interface Task {
  readonly text: string;
  readonly isTicked: boolean;
  /** The issue that it stands for. `repository` is `owner/name`, and absent in `#12`. */
  readonly target?: { readonly number: number; readonly repository?: string };
}

const taskLine = /^[ \t]*(?:[-+*]|\d{1,9}[.)])[ \t]+\[([ xX])\][ \t]+(\S.*)/u;
const name = String.raw`[\w.-]+/[\w.-]+`;
const reference = String.raw`(?:(${name})?#|https?://[^/\s]+/(${name})/issues/)(\d{1,9})\b`;
const lineEnd = String.raw`(?:\]\([^\s)]+)?[)*_>.]{0,3}(?:[ ,(-]{1,3}@[\w-]+\)?){0,5}$`;
/** An issue that is merely mentioned within a sentence is no part. */
const targetForms = [
  new RegExp(String.raw`^(?:(?:step|part|phase|task) \d{1,3}[:.] )?[*_\[<]*${reference}`, "iu"),
  new RegExp(String.raw`(?:\(|[-–—:] )\[?${reference}${lineEnd}`, "u"),
];
/** Only the issue's title tells "Parser #2" from "Revert #2". */
const unmarkedForm = new RegExp(String.raw` [*_\[<]{0,2}${reference}${lineEnd}`, "u");

/** Whether a task's words stand for the issue with this number. */
type NamesIssue = (words: string, number: number) => boolean;

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/\p{L}+/gu) ?? [];

/** Every word must be in the title, because one more, such as "not", can reverse the task. */
export const byTitles =
  (issues: readonly { readonly number: number; readonly title: string }[]): NamesIssue =>
  (words, number) => {
    const title = wordsOf(issues.find((one) => one.number === number)?.title ?? "");
    return title.length > 0 && wordsOf(words).every((word) => title.includes(word));
  };

function readTask(line: string, names: NamesIssue): Task | null {
  const [, box, whole] = taskLine.exec(line) ?? [];
  if (whole === undefined) return null;
  const text = whole.slice(0, 500).trimEnd();
  const marked = targetForms.map((one) => one.exec(text)).find(Boolean);
  const found = marked ?? unmarkedForm.exec(text);
  const [repository, number] = [found?.[1] ?? found?.[2], Number(found?.[3])];
  const isPart = marked ?? (found && names(text.slice(0, found.index), number));
  const target = { number, ...(repository && { repository }) };
  return { text, isTicked: box !== " ", ...(isPart && { target }) };
}

/**
 * The unticked tasks of a list that consists mostly of issues. A mere checklist gives none.
 * @param planned these stay parts, however few issues the list has left.
 */
export function openTasksIn(
  body: string,
  names: NamesIssue,
  planned: readonly number[] = [],
): readonly Task[] {
  const tasks = visibleBlocks(body)
    .flatMap(({ kind, text }) => (kind === "prose" || isOldTaskList(text) ? text.split("\n") : []))
    .flatMap((line) => readTask(line, (words, n) => planned.includes(n) || names(words, n)) ?? []);
  const issues = tasks.filter(({ target }) => target).length;
  const isList = issues >= 2 && 2 * issues > tasks.length;
  return tasks.filter(
    ({ isTicked, target }) => !isTicked && (isList || planned.includes(target?.number ?? 0)),
  );
}

/** The issues whose titles decide how the task list is read. */
export function titlesNeededFor(body: string): readonly number[] {
  const numbers = new Set<number>();
  const tasks = openTasksIn(body, (_, number) => {
    numbers.add(number);
    return true;
  });
  return tasks.length > 0 ? [...numbers].slice(0, 3 * backlogIssuesMax) : [];
}

/** GitHub used to show such a code block as a list of issues. */
const isOldTaskList = (block: string): boolean => block.startsWith("```[tasklist]");

/** A parent's text as the agents of its parts read it, which does not grow with the list. */
export function withoutIssueTasks(body: string, backlog?: Backlog): string {
  const names = byTitles(backlog?.issues.map(({ issue }) => issue) ?? []);
  return body
    .split("\n")
    .filter((line) => !readTask(line, names)?.target)
    .join("\n");
}

// Dependencies that people write in words.

const bullet = String.raw`^(?:(?:[-+*]|\d{1,9}[.)]) (?:\[.\] )?|#{1,6} )?`;
/** It must begin a clause, so "It broke after #3" and "#5 depends on #3" say nothing. */
const needPhrase = new RegExp(
  String.raw`(?:${bullet}|[.,;:!(–—] ?| - )[*_]{0,3}(?:(?:this|it)(?: issue| one| task)? )?` +
    String.raw`(?:(?:is|does|also|(not|no longer)) ){0,3}` +
    String.raw`(?:depend(?:s|ent)? (?:up)?on|dependenc(?:y|ies)|blocked (?:by|on)|blockers?|` +
    String.raw`requires|needs|builds on|waits for|waiting (?:for|on)|prerequisites?|` +
    String.raw`(?:(?:do|start) (?:this|it) |comes |(?:must|should) be done )?after)\b[*_: ]{0,8}`,
  "giu",
);
const listedReference = new RegExp(
  String.raw`(?:${bullet}|[ ,&]{1,3}(?:and )?)(?:issue |pr )?[*_<]{0,3}${reference}[*_>]{0,3}` +
    String.raw`(?: \([^()#]{1,80}\))?`,
  "giuy",
);

/**
 * The issues that texts say this one needs, as in "Depends on #3 and #4" or a list below such a
 * heading. A later "No longer blocked by #3" takes one back.
 * @param parent its text, of which the lines count that are about this issue.
 * @param isHere whether `owner/name` is the issue's repository.
 */
export function statedNeeds(
  number: number,
  { own, parent }: { readonly own: readonly string[]; readonly parent: string },
  isHere: (repository: string) => boolean,
): readonly number[] {
  const self = new RegExp(String.raw`${bullet}#${number}\b`, "u");
  const isAboutIt = (line: string): boolean =>
    self.test(line) || readTask(line, () => false)?.target?.number === number;
  const lines = [...proseLines(parent).filter(isAboutIt), ...own.flatMap(proseLines)].map((line) =>
    line
      .slice(0, 2000)
      .replace(self, ".")
      .replace(/\[[^[\]]*\]\((http[^\s()]+)\)/gu, "$1"),
  );
  const listIn = (text = "") => [...text.matchAll(listedReference)];
  const needs = new Set<number>();
  for (const [i, line] of lines.entries()) {
    for (const { 0: phrase, 1: negation, index } of line.matchAll(needPhrase)) {
      const rest = line.slice(index + phrase.length);
      const found = listIn(rest);
      if (rest === "")
        for (let j = i + 1; listIn(lines[j])[0]; j++) found.push(...listIn(lines[j]));
      for (const [, short, linked, need] of found) {
        const repository = short ?? linked;
        if (!repository || isHere(repository)) needs[negation ? "delete" : "add"](Number(need));
      }
    }
  }
  return [...needs].filter((need) => need !== number);
}
