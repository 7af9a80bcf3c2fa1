// Results that differ from what the brief's examples expect, and whether the brief only guessed.
import { isQuoted, issueText } from "../brief/issue.ts";
import type { Example } from "../brief/requirement.ts";
import { unsteady, type Finding } from "./findings.ts";

/** An example of the brief for which a version gives another result. */
export interface Departure {
  readonly call: string;
  readonly today: string;
  readonly result: string;
  /** Empty where the brief says that the result stays. */
  readonly expected: string;
  /** A ballot objected to the result. */
  readonly isDoubted?: true;
}

/** The examples that results contradict, however either is spelled. The first result counts. */
export function departuresOf(
  findings: readonly (Finding & { readonly objections?: number })[],
  examples: readonly Example[],
): Departure[] {
  // Inside strings every character counts; outside, layout and the kind of brackets do not.
  const plain = (text: string): string =>
    text.replace(/(["'])((?:\\.|(?!\1)[^\\])*)\1|[\s,()[\]{}]/gu, "$2").replaceAll("\\", "");
  const results = findings.filter((one) => one.kind === "result");
  return examples.flatMap(({ call, expected }) => {
    const row = results.find((one) => one.script === 0 && plain(one.input) === plain(call));
    if (!row) return [];
    const { today, result, objections = 0 } = row;
    const wanted = expected === "" ? today : expected;
    const [got, said] = [plain(result), plain(wanted)];
    if (wanted === unsteady || got === said || (said.startsWith("throws") && got.startsWith(said)))
      return [];
    return [{ call, today, result, expected, ...(objections > 0 && { isDoubted: true }) }];
  });
}

/**
 * Whether the brief only guessed an example's result, such as the wording of an error, and the
 * winner changes it in a way that every ballot accepted.
 */
export function isWrongGuess(
  { today, result, expected, isDoubted }: Departure,
  issue: Parameters<typeof issueText>[0],
): boolean {
  if (expected === "" || result === today || isDoubted) return false;
  const value = expected.replace(/^throws [\w.]+: /u, "").replace(/^(["'])(.*)\1$/su, "$2");
  const words = issueText(issue);
  return !words.includes(value) && !isQuoted(value, words);
}
