// Results that differ from what the brief's examples expect, and whether the brief only guessed.
import type { Example } from "../brief/brief.ts";
import { isQuoted, issueText } from "../brief/issue.ts";
import { isWorkingResult, reportsError, unsteady } from "../comparison/script-output.ts";
import type { ChangedRow, Departure } from "./examination.ts";

/** Inside strings every character counts; outside, layout and the kind of brackets do not. */
const plain = (text: string): string =>
  text.replace(/(["'])((?:\\.|(?!\1)[^\\])*)\1|[\s,()[\]{}]/gu, "$2").replaceAll("\\", "");

/** Whether a result is the one that an agent wrote down. An error may lack its message. */
export function isAsStated(result: string, stated: string): boolean {
  const [got, said] = [plain(result), plain(stated)];
  return got === said || (said.startsWith("throws") && got.startsWith(said));
}

/** Agents often leave out what wraps a successful result, such as Go's nil error. */
const wraps = (result: string, value: string): boolean =>
  [`(${value}, nil)`, `(${value}, true)`, `Ok(${value})`, `Some(${value})`].some((one) =>
    isAsStated(result, one),
  );

const literalStart = /^(?:-?\.?\d|["'[({]|(?:Ok|Some|Err)\()/u;
const literalWord = /^(?:null|nil|none|undefined|true|false|nan|-?inf(?:inity)?)$/iu;

/** Whether an agent has written a value, and neither a description nor a choice of values. */
function isLiteral(stated: string): boolean {
  const masked = stated.replace(/(["'])(?:\\.|(?!\1)[^\\])*\1/gu, '""');
  const hasWords = /[\w"\])}] \(?[a-z]{2}|\.\.\.|…/iu.test(masked);
  return literalWord.test(stated) || (literalStart.test(stated) && !hasWords);
}

const scalar = /(["'])(?:\\.|(?!\1)[^\\])*\1|[\w.+-]+/gu;
const isNumber = (text: string): boolean => /^-?\.?\d/u.test(text) && !Number.isNaN(Number(text));
const isString = (text: string): boolean => /^["']/u.test(text) && text.match(scalar)?.[0] === text;
const isScalar = (text: string): boolean =>
  isNumber(text) || isString(text) || literalWord.test(text);

/** The items of a flat list of scalars; null for anything else. */
function scalarsIn(text: string): readonly string[] | null {
  const items = text.match(scalar) ?? [];
  return /^\[[\s,]*\]$/u.test(text.replace(scalar, "")) && items.every(isScalar) ? items : null;
}

const inOneSpelling = (word: string): string =>
  word
    .toLowerCase()
    .replace(/^(?:nil|none)$/u, "null")
    .replace("infinity", "inf");

/** Agents leave out quotes, and write keywords and escapes as another language does. */
function scalarsDiffer(result: string, stated: string): boolean {
  const [got, said] = [plain(result), plain(stated)];
  if (isString(result) && isString(stated))
    return got !== said && !/\\[ux\d]|\.\.\.|…/u.test(result + stated);
  if (!isNumber(got) || !isNumber(said)) return inOneSpelling(got) !== inOneSpelling(said);
  const [a, b] = [Number(got), Number(said)];
  const noise = Number.isInteger(a) && Number.isInteger(b) ? 0 : 1e-7 * Math.max(1, Math.abs(b));
  return Math.abs(a - b) > noise;
}

/** Any other type may be a subclass of the one that was asked for. */
const basicError = /^throws ((?:Type|Range|Value|Reference)?Error)(?::|$)/u;

/** Whether a result is certainly not the stated one. Only an agent can compare the rest. */
export function contradicts(result: string, stated: string): boolean {
  const value = stated.replace(/\.$/u, "").replace(/^`([^`]*)`$/u, "$1");
  if (value.startsWith("throws")) {
    // The issue seldom gives an error's message, so only its type counts.
    const wanted = /^throws ([A-Z]\w*(?:Error|Exception))(?::|$)/u.exec(value)?.[1];
    const thrown = basicError.exec(result)?.[1];
    return wanted && thrown ? wanted !== thrown : isWorkingResult(result) && !reportsError(result);
  }
  if (!isLiteral(value) || isAsStated(result, value) || wraps(result, value)) return false;
  if (!isWorkingResult(result)) return true;
  if (isScalar(result) && isScalar(value)) return scalarsDiffer(result, value);
  const [got, said] = [scalarsIn(result), scalarsIn(value)];
  if (got && said)
    return got.length !== said.length || got.some((one, i) => scalarsDiffer(one, said[i] ?? ""));
  const both = [result, value];
  return both.some((one) => literalWord.test(one)) && both.some((one) => /^[[{]/u.test(one));
}

/** The examples that results contradict, however either is spelled. The first result counts. */
export function departuresOf(
  rows: readonly Pick<ChangedRow, "input" | "today" | "after">[],
  examples: readonly Example[],
): Departure[] {
  return examples.flatMap(({ call, expected }) => {
    const row = rows.find((one) => plain(one.input) === plain(call));
    if (!row) return [];
    const { today, after: result } = row;
    const wanted = expected === "" ? today : expected;
    if (wanted === unsteady || isAsStated(result, wanted)) return [];
    return [{ call, today, result, expected }];
  });
}

/**
 * Whether the brief only guessed an example's result, such as the wording of an error, and the
 * winner changes it in a way that nobody objected to.
 */
export function isWrongGuess(
  { today, result, expected, isDoubted }: Departure,
  issue: Parameters<typeof issueText>[0],
): boolean {
  if (result === today || isDoubted) return false;
  if (expected === "") return !isWorkingResult(today);
  if (wraps(result, expected)) return true;
  const value = expected.replace(/^throws [\w.]+: /u, "").replace(/^(["'])(.*)\1$/su, "$2");
  const words = issueText(issue);
  return !words.includes(value) && !isQuoted(value, words);
}
