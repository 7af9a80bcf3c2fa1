// A person's answers to the decisions of a pull request, such as `1b 4b` or `2: round up`.
import { letterOf } from "../brief/brief.ts";
import { readingsOf, type Decision } from "../election/examination.ts";
import { no, ok, type Instant, type Result } from "../kernel.ts";
import { clipText } from "../text/clip.ts";
import { isCourtesy } from "../review-comments/model/thanks-and-lgtm.ts";
import {
  isPolite,
  optionsIn,
  phrasesIn,
  pointsAtList,
  type Phrase,
} from "./model/typed-answers.ts";

/** Journals store it. */
export interface DecisionAnswer {
  /** The sentence of the decision; null for words that name none. */
  readonly decision: string | null;
  /** Its call, where it has one. */
  readonly call?: string;
  readonly answer: string;
  /** It confirms what the patch does already. */
  readonly isKept?: true;
  /** When it was given; absent where that is not known. */
  readonly at?: Instant;
}

export const optionLetter = (index: number): string => letterOf(index).toLowerCase();

export interface ListedDecision extends Decision {
  /** The latest answer that was carried out, and who gave it. */
  readonly answer?: string;
  readonly by?: string;
  readonly answeredAt?: Instant;
  /** A later answer that is not in the code yet. */
  readonly pending?: string;
}

/** What holds now; null where the code has changed since the decision was described. */
export const standingAnswer = ({ answer, isOutdated, says }: ListedDecision): string | null =>
  answer ?? (isOutdated ? null : says);

/** Whether a reply begins with something about a numbered decision, however unclear. */
export function namesDecision(reply: string): boolean {
  const [first] = phrasesIn(reply);
  if (!first) return false;
  return first.numbers.length > 0 || optionsIn(first.words).some((one) => !one.endsWith("d"));
}

/** Whether a reply chooses options by number and letter, or takes them back, and says no more. */
export function isOnlyAnswers(reply: string): boolean {
  const phrases = phrasesIn(reply).filter((one) => !isPolite(one) && one.kind !== "keep");
  return (
    phrases.length > 0 &&
    phrases.every((one) => one.letter !== undefined && one.letter < "e" && one.numbers.length > 0)
  );
}

/** Why a reply is not used whose answers all hold already. */
export const changesNothing = "the change does that already";

/**
 * A reply counts whole or not at all.
 * @param decisions each with the answer that it has had so far.
 * @returns the answers, of which at least one changes something, or why the reply cannot be used.
 */
export function readAnswers(
  reply: string,
  decisions: readonly ListedDecision[],
): Result<readonly DecisionAnswer[], string> {
  const phrases = phrasesIn(reply).filter((one) => !isPolite(one));
  const unclear = phrases.find((one) => isUnclear(one, decisions));
  if (unclear) return no(unclearText(unclear, decisions));
  const given = new Map<ListedDecision, string | null>();
  for (const phrase of phrases) {
    const isBareLetter = phrase.kind === "pick" && phrase.numbers.length === 0;
    if (isBareLetter && decisions.length > 1) return no("a letter needs its number, as in `1b`");
    for (const number of isBareLetter ? [1] : phrase.numbers) {
      const decision = decisions[number - 1];
      if (!decision) return no(`there is no decision ${number}; the last is ${decisions.length}`);
      const answer = answerIn(phrase, decision, number);
      if (!answer.ok) return answer;
      if (given.has(decision) && given.get(decision) !== answer.value)
        return no(`decision ${number} is answered twice. Write only the answer that you mean`);
      given.set(decision, answer.value);
    }
  }
  const answers = [...given].flatMap(([decision, answer]): DecisionAnswer[] => {
    const { says, call } = decision;
    const isNew = answer !== null && answer !== standingAnswer(decision);
    return isNew ? [{ decision: says, ...(call && { call: call.input }), answer }] : [];
  });
  const free = phrases.filter(({ kind, numbers }) => kind === "words" && numbers.length === 0);
  if (free.length > 0)
    answers.push({ decision: null, answer: free.map(({ words }) => words).join("\n") });
  const kept = [...given].flatMap(([{ says, answer, isOutdated }, wanted]): DecisionAnswer[] =>
    answer === undefined && !isOutdated && (wanted ?? says) === says
      ? [{ decision: says, answer: says, isKept: true }]
      : [],
  );
  return answers.length > 0 ? ok([...answers, ...kept]) : no(changesNothing);
}

/** Null keeps what holds. */
function answerIn(
  phrase: Phrase,
  decision: ListedDecision,
  number: number,
): Result<string | null, string> {
  const [{ says, answer, call, taken }, readings] = [decision, readingsOf(decision)];
  // A decision with a call may have changed since it was described, and is kept as it is now.
  const kept = answer ?? (call ? null : says);
  const { kind, letter = "", words } = phrase;
  if (kind === "keep" || kind === "words") return ok(kind === "keep" ? kept : words);
  const option = readings.find((_, n) => optionLetter(n) === letter);
  if (kind === "undo") {
    if (taken === null) return no(`point ${number} has no reading to go back to, so choose one`);
    const isGiven = (answer ?? says) !== says && (letter === "" || option === answer);
    return isGiven ? ok(says) : no(`there is no answer ${number}${letter} to take back`);
  }
  if (readings.length === 0)
    return no(`point ${number} has no options, so write \`${number}: your own words\``);
  const last = optionLetter(readings.length - 1);
  return option === undefined
    ? no(`decision ${number} has no option ${letter}; its last is ${last}`)
    : ok(option);
}

const labelsOf = (decision: Decision, index: number): readonly string[] =>
  readingsOf(decision).map((_, n) => `${index + 1}${optionLetter(n)}`);

/** Own words are recorded as the answer, and read without the list, so they must stand alone. */
function isUnclear({ kind, numbers, words }: Phrase, decisions: readonly Decision[]): boolean {
  if (kind !== "words") return kind === "unclear";
  const labels = decisions.flatMap(labelsOf);
  if (pointsAtList(words) || optionsIn(words).some((one) => labels.includes(one))) return true;
  if (numbers.length === 0) return /^(?:not |change |overrule )?#?\d[\d\s,.?]*$/iu.test(words);
  // Such as "agreed" below a quoted option, or a second answer that was taken for more words.
  const isAssent = /\p{L}{2}|👍|\+1/u.test(words) && isCourtesy(words);
  const prose = words.replace(/`[^`]{1,200}`/gu, "code");
  const hasSecond = decisions.some((_, i) => prose.includes(` ${i + 1}: `));
  return isAssent || hasSecond || /[?？]$| [1-8]: /u.test(prose);
}

function unclearText({ numbers, words }: Phrase, decisions: readonly Decision[]): string {
  const named = numbers[0] ?? Number(/\d\d?/u.exec(optionsIn(words)[0] ?? words)?.[0]);
  const number = decisions[named - 1] ? named : 1;
  const labels = (decisions.map(labelsOf)[number - 1] ?? []).map((one) => `\`${one}\``);
  const quoted = clipText(words.replace(/[`<\p{C}]/gu, ""), 80);
  return (
    `\`${quoted}\` can be read in several ways. Which do you mean? Answer as in ` +
    `${labels.join(" or ")}, or say on a line of its own what should happen: \`${number}: …\``
  );
}

/** An answer as agents read it. */
export const answerText = ({ decision, call, answer, isKept }: DecisionAnswer): string =>
  isKept
    ? `A maintainer has confirmed this, so it stays as it is: ${answer}`
    : [
        ...(decision === null ? [] : [`This reading is overruled: ${decision}`]),
        ...(call === undefined ? [] : [`That showed in: ${call}`]),
        `A maintainer's answer, which wins over the issue: ${answer}`,
      ].join("\n");
