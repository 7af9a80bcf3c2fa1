// The issue as agents read it: all that people see of it, and nothing left out without a note.
import { largestFitting } from "../kernel.ts";
import { sanitizePlain, visibleBlocks, type Block } from "../text/sanitize.ts";

/** About 9,000 tokens of English. */
const issueCharsMax = 32_000;

/** What is read of an IssueSnapshot. */
export interface IssueWords {
  readonly title: string;
  readonly body: string;
  /** By its author and by people with write access, oldest first; absent when there are none. */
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
    return isEmpty ? [] : [proseBlock(`\nComment by ${oneLine(by)}:`)].concat(blocks);
  });
  const blocks = [
    proseBlock(`${oneLine(issue.title)}\n`),
    ...visibleBlocks(issue.body),
    ...comments,
  ];
  return shortenBlocks(blocks, issueCharsMax);
}

/** Whether two versions ask the same: ticked boxes and white space outside code do not count. */
export const isSameIssue = (a: IssueWords, b: IssueWords): boolean => gistOf(a) === gistOf(b);

/**
 * The same, also for boxes after a tab or several spaces. Stored edits are folded with
 * `isSameIssue`, so that rule cannot widen.
 */
export const isTrivialEdit = (a: IssueWords, b: IssueWords): boolean =>
  gistOf(a, paddedTick) === gistOf(b, paddedTick);

const paddedTick = /(?<=[-*+.)][ \t]{1,4})\[x\]/giu;

function gistOf({ title, body }: IssueWords, tick = /(?<=[-*+.)] )\[x\]/giu): string {
  const blocks = [proseBlock(oneLine(title)), ...visibleBlocks(body)].map(({ kind, text }) =>
    kind === "fenced" || kind === "indented"
      ? text
          .split("\n")
          .map((line) => line.trimEnd())
          .join("\n")
          .trimEnd()
      : text
          .replace(tick, "[ ]")
          .replace(/(`[^`\n]*`)|\s+/gu, (_, code?: string) => code ?? " ")
          .trim(),
  );
  return blocks.filter((text) => text !== "").join(" ");
}

const proseBlock = (text: string): Block => ({ kind: "prose", text });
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
  const parts = normalizeForQuotes(quote)
    .split(/\[\.{3}\]|\.{3,}/)
    .map((part) => part.replace(/^[ .,;:。、]+|(?<![ .,;:。、])[ .,;:。、]+$/g, ""))
    .filter((part) => part !== "");
  if (!parts.some((part) => /[\p{L}\p{N}].*[\p{L}\p{N}]/u.test(part))) return false;
  const whole = normalizeForQuotes(text);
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

const normalizeForQuotes = (text: string): string =>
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

// Making an issue fit, by leaving out the middle of its longest code blocks and logs, never prose.

/** With less than this of a block, neither its start nor its end says anything. */
const keptCharsMin = 600;

/** A line that starts with a time, a level, or a frame of a stack trace. */
const logLine =
  String.raw`[ \t]*(?:\[?(?:\d{4}[-/]\d\d[-/]\d\d[ T]|\w{3} [ \d]\d )?\d\d:\d\d:\d\d|` +
  String.raw`\[?(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL)\b|npm (?:ERR!|error|warn)|` +
  String.raw`at (?=.*:\d)).*`;
const logs = new RegExp(String.raw`^((?:${logLine}\n){9,}${logLine})`, "m");

/**
 * @returns the blocks joined by newlines: whole when they fit, otherwise with as much of each code
 * block and log as fits, and longer than `charsMax` when even the least does not.
 */
function shortenBlocks(blocks: readonly Block[], charsMax: number): string {
  const whole = blocks.map(({ text }) => text).join("\n");
  if (whole.length <= charsMax) return whole;
  const divided = blocks.map(piecesOf);
  const keeping = (chars: number): string =>
    divided
      .map((pieces) => pieces.map((one, i) => (i % 2 === 0 ? one : keepEnds(one, chars))).join(""))
      .join("\n");
  return keeping(largestFitting(keptCharsMin, charsMax, (n) => keeping(n).length <= charsMax));
}

/** Prose at even indexes, what may be shortened at odd ones. */
function piecesOf({ kind, text }: Block): readonly string[] {
  const isCode = kind === "fenced" || kind === "indented" || /^<pre\b/i.test(text);
  return isCode ? ["", text] : text.split(logs);
}

/** The start and the end, in whole lines unless they are very long. */
function keepEnds(text: string, chars: number): string {
  if (text.length <= chars) return text;
  const half = Math.floor(chars / 2);
  const head = text.slice(0, half).replace(/\n.{0,200}$|[\uD800-\uDBFF]$/, "");
  const tail = text.slice(-half).replace(/^.{0,200}\n|^[\uDC00-\uDFFF]/, "");
  const left = text.length - head.length - tail.length;
  const short = `${head}\n[Quorum left out ${left} characters here]\n${tail}`;
  return short.length < text.length ? short : text;
}
