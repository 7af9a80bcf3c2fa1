// What agents are told of reviewers' remarks, and the notes with which authors answer them.
import { readingsOf } from "../election/examination.ts";
import type { Winner } from "../election/outcome.ts";
import { redFlags } from "../red-flags/table.ts";
import { clipText } from "../text/clip.ts";
import { openPrompts } from "../text/templates.ts";
import {
  optionLetter,
  standingAnswer,
  type DecisionAnswer,
  type ListedDecision,
} from "../decisions/model.ts";

const prompts = openPrompts("src/core/review-comments/prompts.yaml");

/** Words that a remark points at. Anybody may have written them, so they ask for nothing. */
export interface Quotation {
  readonly by: string;
  readonly text: string;
}

/** A review comment, a review's body or the text of `/quorum fix`, by a person who may write. */
export interface Remark {
  /** Names it in the marker of its reply. */
  readonly key: string;
  readonly by: string;
  readonly text: string;
  /** The id of a comment on a line or a file. */
  readonly comment?: number;
  /** The text was too long, and lost its end. */
  readonly isCut?: true;
  /** It may be meant for a colleague, so the reader of messages sees it before any work starts. */
  readonly mayBeTalk?: true;
  /** What commits and replies show, where `text` has words that only agents need. */
  readonly summary?: string;
  /** Present for a comment on a line or a file. */
  readonly thread?: {
    /** The id of the thread's first comment. */
    readonly id: number;
    readonly path: string;
    /** Where it is now; null for a whole file, or if the line has changed since. */
    readonly line: number | null;
    /** Of a comment on several lines. */
    readonly firstLine?: number;
    readonly hunk: string;
    /** What Quorum and people with write access said there before. */
    readonly earlier: readonly { readonly by: string; readonly text: string }[];
  };
  /** Sanitized, redacted and cut by whoever makes the remark. */
  readonly quoted?: readonly Quotation[];
  /** Present for a command: the issue or pull request on which it was given. */
  readonly commandOn?: number;
  /** Present for `/quorum choose`. */
  readonly answers?: readonly DecisionAnswer[];
}

const noteMax = 600;

export const remarksRule = prompts("remarksRule");

export const notesForm = prompts("notesForm");

export const decisionsForm = prompts("decisionsForm");

/** @param isNumbered whether authors answer them. */
export const remarksText = (remarks: readonly Remark[], isNumbered: boolean): string =>
  remarks
    .map(({ by, text, thread }, i) => {
      const head = `${isNumbered ? `Comment ${i + 1}` : "Comment"}, by ${by}`;
      if (!thread) return `${head}, on the whole change:\n${text}`;
      const { path, line, firstLine } = thread;
      const lines = firstLine === undefined ? `line ${line}` : `lines ${firstLine}-${line}`;
      const place = line === null ? path : `${path} ${lines}`;
      const earlier = thread.earlier.map((one) => `Earlier, ${one.by} wrote: ${one.text}`);
      return [`${head}, on ${place}:`, thread.hunk, ...earlier, `${by} writes: ${text}`].join("\n");
    })
    .join("\n\n");

/** It has a section of its own, so that no quotation can pose as a maintainer's comment. */
export const quotationsText = (remarks: readonly Remark[]): string =>
  remarks
    .flatMap(({ quoted = [] }, i) =>
      quoted.map(
        ({ by, text }) => `For comment ${i + 1}, from ${by}:\n${text.replace(/^/gmu, "> ")}`,
      ),
    )
    .join("\n\n");

/** With the numbers and letters by which people name them. */
export const decisionsText = (decisions: readonly ListedDecision[]): string =>
  decisions.flatMap(decisionLines).join("\n");

/** A patch under review may differ from the pushed code, so no line says what holds "now". */
function decisionLines(decision: ListedDecision, i: number): readonly string[] {
  const [options, pushed] = [readingsOf(decision), standingAnswer(decision)];
  const labelAt = (n: number): string => `${i + 1}${optionLetter(n)}`;
  const nameOf = (answer: string): string =>
    options.includes(answer) ? labelAt(options.indexOf(answer)) : answer;
  const { pending = pushed } = decision;
  return [
    ...options.map((option, n) => `${labelAt(n)}: ${option}`),
    pushed === null
      ? prompts("outdatedDecision", { first: nameOf(decision.says) })
      : decision.taken === null && decision.answer === undefined
        ? prompts("untakenPoint", { number: i + 1, topic: pushed })
        : prompts("pushedAnswer", { answer: nameOf(pushed) }),
    ...(pending && pending !== pushed
      ? [prompts("pendingAnswer", { answer: nameOf(pending) })]
      : []),
  ];
}

/** Each red flag with its meaning, and the lines that raised it. */
export function flagsText(
  winners: readonly Pick<Winner, "flags" | "warned" | "flagged">[],
): string {
  const lines = winners.flatMap(({ flags, warned, flagged = [] }) =>
    [...flags, ...warned].flatMap((id) => {
      const { explain, fix } = redFlags.find((one) => one.id === id) ?? {};
      const name = `${id} (${flags.includes(id) ? "needs an approving review" : "a warning"})`;
      const places = flagged
        .filter((one) => one.id === id)
        .map(({ path, line, text }) => `${path}${line ? ` line ${line}` : ""}: ${text}`);
      return [name, explain, fix, ...places].filter(Boolean).join("\n  ");
    }),
  );
  return clipText([...new Set(lines)].join("\n"), 6000);
}

const noteLabel = String.raw`(COMMENT|TITLE|DESCRIPTION) (\d{1,3})(?:\W+(NOT DONE|TAKEN BACK))?`;

/** The notes before an answer's first edit, by the key of their remark or as in `wordingIn`. */
export function readNotes(body: string, remarks: readonly Remark[]): Record<string, string> {
  const [prose = ""] = body.split(/^@@ /mu, 1);
  const lines = prose.matchAll(
    new RegExp(`^[-*\` ]{0,4}${noteLabel}[*\` ]{0,3}:[* ]*(\\S.*)$`, "gimu"),
  );
  return Object.fromEntries(
    [...lines].flatMap(([, label = "", n, mark, note = ""]) => {
      const remark = remarks[Number(n) - 1];
      const part = /comment/iu.test(label) ? "" : `${label.toLowerCase()} of `;
      if (!remark) return [];
      const names = [part + remark.key, ...(mark ? [`${mark.toUpperCase()} ${remark.key}`] : [])];
      return names.map((name) => [name, clipText(note.trim(), noteMax)]);
    }),
  );
}

/** What the latest note on a remark is marked with. */
export const markOn = ({ key }: Remark, notes: Readonly<Record<string, string>>) =>
  (["NOT DONE", "TAKEN BACK"] as const).find(
    (mark) => key in notes && notes[`${mark} ${key}`] === notes[key],
  );

const answerPrefix = ({ key }: Remark): string => `answer of ${key} to `;

/** Notes on the decisions that remarks overrule. They name each by its sentence, as answers do. */
export function readDecisionNotes(
  body: string,
  remarks: readonly Remark[],
  decisions: readonly ListedDecision[],
): Record<string, string> {
  const [prose = ""] = body.split(/^@@ /mu, 1);
  const lines = prose.matchAll(
    /^[-*` ]{0,4}COMMENT (\d{1,3}) DECIDES (\d\d?)[*` ]{0,3}:[* ]*(\S.*)$/gimu,
  );
  return Object.fromEntries(
    [...lines].flatMap(([, n, number, words = ""]) => {
      const [remark, decision] = [remarks[Number(n) - 1], decisions[Number(number) - 1]];
      if (!remark || remark.answers || !decision) return [];
      const letter = /^\W{0,2}\d{0,2}([a-z])\W*$/iu.exec(words)?.[1]?.toLowerCase();
      const answer = letter
        ? readingsOf(decision).find((_, i) => optionLetter(i) === letter)
        : clipText(words.trim(), noteMax);
      const isNew = answer !== undefined && answer !== standingAnswer(decision);
      return isNew ? [[answerPrefix(remark) + decision.says, answer]] : [];
    }),
  );
}

export function answersNotedIn(
  notes: Readonly<Record<string, string>>,
  remark: Remark,
): readonly DecisionAnswer[] {
  const prefix = answerPrefix(remark);
  return Object.entries(notes).flatMap(([name, answer]) =>
    name.startsWith(prefix) ? { decision: name.slice(prefix.length), answer } : [],
  );
}

/** The title, and the addition to the description, that the notes give for a remark. */
export const wordingIn = (notes: Readonly<Record<string, string>>, { key }: Remark) => ({
  title: notes[`title of ${key}`],
  addition: notes[`description of ${key}`],
});

/** The rules that only some remarks need. */
export function rulesFor(remarks: readonly Remark[]): readonly string[] {
  const say = (words: RegExp) => remarks.some(({ text }) => words.test(text));
  return [
    (remarks.some(({ quoted }) => quoted?.length) || say(/^>/mu)) && prompts("quotationsRule"),
    remarks.some(({ thread }) => thread?.earlier.length) && prompts("threadRule"),
    remarks.some(({ answers }) => answers) &&
      remarks.some(({ answers }) => !answers) &&
      prompts("answersRule"),
    say(/```suggestion/u) && prompts("suggestionRule"),
    say(/title|descri|\b(?:pr|pull request)\b/iu) && prompts("wordingRule"),
  ].filter((rule) => rule !== false);
}
