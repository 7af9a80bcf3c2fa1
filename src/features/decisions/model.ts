// A person's answers to the decisions of a pull request, such as `1b 4b` or `2: round up`.
import { letterOf } from "../../core/brief/brief.ts";
import type { Decision } from "../../core/election/examination.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { isCourtesy } from "../review-comments/model/thanks-and-lgtm.ts";

/** Journals store it. */
export interface DecisionAnswer {
  /** The sentence of the decision; null for words that name none. */
  readonly decision: string | null;
  /** Its call, where it has one. */
  readonly call?: string;
  readonly answer: string;
}

/** `a` is the reading that the patch took. */
export const optionLetter = (index: number): string => letterOf(index).toLowerCase();

const pick = /^[`*#(]{0,3}(\d\d?)[.:)=-]? ?\(?([a-z])[`*).!:]{0,3}(?=$|[\s,;])/iu;
const numberedWords = /^[`*#]{0,3}(\d\d?)(?:[:)]|\.(?!\d)| -)[`*]{0,2} *(\S.*)/u;
const separator = /^(?:[\s,;&+]|and\b|[-*] )*/iu;

/** Whether a reply begins with the number of a decision. */
export const namesDecision = (reply: string): boolean =>
  pick.test(reply.trim()) || numberedWords.test(reply.trim());

interface Item {
  readonly number: number | null;
  readonly letter: string | null;
  readonly words: string;
}

/** True of `1b please` and `1: b, because`, but not of `2: a list` or `1m is a month`. */
function isOptionBeforeWords({ 0: head, 2: letter = "", input }: RegExpExecArray): boolean {
  const isSetOff =
    /\d[a-z]|[.)!]$/iu.test(head) ||
    /^\s*(?:[,;(]|[-–—] |(?:please|because|thanks)\b)/iu.test(input.slice(head.length));
  return isSetOff && /[a-d]/iu.test(letter);
}

/** Letters may share a line. Own words run to its end, or to the next number after a semicolon. */
function itemsIn(line: string): readonly Item[] {
  const text = line.replace(separator, "").trim();
  if (text === "") return [];
  const [picked, worded] = [pick.exec(text), numberedWords.exec(text)];
  const rest = picked ? itemsIn(text.slice(picked[0].length)) : [];
  if (picked && (rest[0]?.number !== null || isOptionBeforeWords(picked))) {
    return [
      { number: Number(picked[1]), letter: picked[2]?.toLowerCase() ?? "", words: "" },
      ...rest,
    ];
  }
  return [{ number: worded ? Number(worded[1]) : null, letter: null, words: worded?.[2] ?? text }];
}

/**
 * @param decisions each with the answer that it has had so far.
 * @returns the answers that change something, or why the reply cannot be used.
 */
export function readAnswers(
  reply: string,
  decisions: readonly (Decision & { readonly answer?: string })[],
): Result<readonly DecisionAnswer[], string> {
  // A reply by email has the earlier comment and a signature below it.
  const [above = ""] = reply.split(/^(?:-- ?|On .* wrote:)$/mu, 1);
  const own = above.replace(/^>.*$/gmu, "");
  const isBareLetter = /^\(?[a-z][.)]?$/iu.test(own.trim());
  if (isBareLetter && decisions.length > 1) return no("a letter needs its number, as in `1b`");
  const lines = (isBareLetter ? `1${own.trim()}` : own).split(
    /\n|;(?= ?\d\d?(?:[a-d]\b|:))|,(?= \d[a-d](?:$|[,;]| \d))/mu,
  );
  const items = lines.flatMap(itemsIn);
  const answers: DecisionAnswer[] = [];
  for (const [i, { number, letter, words }] of items.entries()) {
    if (number === null) continue;
    const decision = decisions[number - 1];
    if (!decision) return no(`there is no decision ${number}; the last is ${decisions.length}`);
    if (items.findIndex((one) => one.number === number) < i)
      return no(`decision ${number} is answered twice`);
    const { says, others, call, isOutdated } = decision;
    const answer = letter ? [says, ...others].find((_, n) => optionLetter(n) === letter) : words;
    if (answer === undefined) {
      return no(
        `decision ${number} has no option ${letter}; its last is ${optionLetter(others.length)}`,
      );
    }
    const standing = decision.answer ?? (isOutdated ? null : says);
    if (answer === standing || /^(?:keep|ok|yes|fine)\.?$/iu.test(words)) continue;
    answers.push({ decision: says, ...(call && { call: call.input }), answer });
  }
  const free = items.flatMap(({ number, words }) => (number === null ? words : [])).join("\n");
  if (!isCourtesy(free.replace(/\bplease\b/giu, "")))
    answers.push({ decision: null, answer: free });
  return answers.length > 0 ? ok(answers) : no("the change does that already");
}

/** An answer as agents read it. */
export const answerText = ({ decision, call, answer }: DecisionAnswer): string =>
  [
    ...(decision === null ? [] : [`The patch first decided: ${decision}`]),
    ...(call === undefined ? [] : [`That showed in: ${call}`]),
    `A maintainer's answer, which wins over the issue: ${answer}`,
  ].join("\n");
