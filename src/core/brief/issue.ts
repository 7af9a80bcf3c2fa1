// The issue as agents see it: all that people see of it, and nothing left out without a note.
import type { Block } from "../text/blocks.ts";
import { sanitizePlain, visibleBlocks } from "../text/sanitize.ts";
import { shortened } from "./shorten.ts";

/** About 9,000 tokens of English. */
const issueCharsMax = 32_000;

/** What is read of an IssueSnapshot. */
interface IssueWords {
  readonly title: string;
  readonly body: string;
  readonly comments?: readonly { readonly by: string; readonly body: string }[];
}

/**
 * The title in one line, a blank line, the body, then each comment under its author's name, all
 * sanitised. Beyond 32,000 characters the longest code blocks and logs lose their middle. Prose is
 * never cut, so the result may still be longer: see `issueRefusal`.
 */
export function issueText(issue: IssueWords): string {
  const comments = (issue.comments ?? []).flatMap(({ by, body }) => {
    const blocks = visibleBlocks(body);
    const isEmpty = blocks.every(({ text }) => text.trim() === "");
    return isEmpty ? [] : [prose(`\nComment by ${oneLine(by)}:`)].concat(blocks);
  });
  const blocks = [prose(`${oneLine(issue.title)}\n`), ...visibleBlocks(issue.body), ...comments];
  return shortened(blocks, issueCharsMax);
}

/** Whether two versions ask the same: ticked boxes and white space outside code do not count. */
export const isSameIssue = (a: IssueWords, b: IssueWords): boolean => gistOf(a) === gistOf(b);

function gistOf({ title, body }: IssueWords): string {
  const blocks = [prose(oneLine(title)), ...visibleBlocks(body)].map(({ kind, text }) =>
    kind === "fenced" || kind === "indented"
      ? text
          .split("\n")
          .map((line) => line.trimEnd())
          .join("\n")
          .trimEnd()
      : text
          .replace(/(?<=[-*+.)] )\[x\]/giu, "[ ]")
          .replace(/(`[^`\n]*`)|\s+/gu, (_, code?: string) => code ?? " ")
          .trim(),
  );
  return blocks.filter((text) => text !== "").join(" ");
}

const prose = (text: string): Block => ({ kind: "prose", text });
const oneLine = (text: string): string => sanitizePlain(text).replaceAll("\n", " ");

export const specificationHint =
  "Commit a long text as a file, and name it in the issue: `Specification: docs/spec.md`.";

/** @returns a message that names the limit, or null when `issueText` keeps to it. */
export function issueRefusal(issue: IssueWords): string | null {
  const { length } = issueText(issue);
  if (length <= issueCharsMax) return null;
  const what = issue.comments?.length ? "This issue with its comments" : "This issue";
  return (
    `${what} is too long: it has ${length} characters after code blocks and logs are ` +
    `shortened, and Quorum reads at most ${issueCharsMax}. ${specificationHint}`
  );
}

/**
 * Whether the quote occurs in the text, apart from white space, case, Markdown emphasis, list and
 * quote markers, backticks and typography. Parts separated by `…` or `...` must occur in order.
 * A quote needs a part with two letters or digits, and may not begin or end inside a word.
 * @param text as agents saw it; it is not sanitised again.
 */
export function isQuoted(quote: string, text: string): boolean {
  const parts = comparable(quote)
    .split(/\[\.{3}\]|\.{3,}/)
    .map((part) => part.replace(/^[ .,;:。、]+|(?<![ .,;:。、])[ .,;:。、]+$/g, ""))
    .filter((part) => part !== "");
  if (!parts.some((part) => /[\p{L}\p{N}].*[\p{L}\p{N}]/u.test(part))) return false;
  const whole = comparable(text);
  let from = 0;
  return parts.every((part) => {
    let at = whole.indexOf(part, from);
    while (at >= 0 && (splitsWord(whole, at) || splitsWord(whole, at + part.length))) {
      at = whole.indexOf(part, at + 1);
    }
    from = at + part.length;
    return at >= 0;
  });
}

/** Characters of scripts in which a space is what ends a word. */
const spaced = String.raw`[\d\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}]`;
const twoLetters = new RegExp(`^${spaced}{2}$`, "u");
const idleSpace = new RegExp(`(?<!${spaced}) | (?!${spaced})`, "gu");

const splitsWord = (text: string, at: number): boolean =>
  at > 0 && twoLetters.test(text.slice(at - 1, at + 1));

const comparable = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/^(?:[ \t>]|(?:[-+]|#{1,6}) )+/gm, "")
    .replace(/[*_~`\\"'‘’‚“”„«»‹›「」『』]/g, " ")
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/[\u2010-\u2015\u2212]/g, "-")
    .replace(/\s+/g, " ")
    .replace(idleSpace, "");

const questionTitle = /[?？؟]\s*$|^\W*(?:question|how|why|what|where|which)\b/iu;

/** Whether an issue's title says that it may need only an answer, which no test has to verify. */
export const asksQuestion = ({ title }: { readonly title: string }): boolean =>
  questionTitle.test(title);
