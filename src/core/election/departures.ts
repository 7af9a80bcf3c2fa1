// Results that differ from what the brief's examples expect, and whether the brief only guessed.
import type { Example } from "../brief/brief.ts";
import { isQuoted, issueText } from "../brief/issue.ts";
import { isWorkingResult, unsteady } from "../comparison/script-output.ts";
import type { ChangedRow, Departure } from "./examination.ts";

/** Inside strings every character counts; outside, layout and the kind of brackets do not. */
const plain = (text: string): string =>
  text.replace(/(["'])((?:\\.|(?!\1)[^\\])*)\1|[\s,()[\]{}]/gu, "$2").replaceAll("\\", "");

/** Whether a result is the one that an agent wrote down. An error may lack its message. */
export function isAsStated(result: string, stated: string): boolean {
  const [got, said] = [plain(result), plain(stated)];
  return got === said || (said.startsWith("throws") && got.startsWith(said));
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
  // A brief often leaves out what wraps a successful result, such as Go's nil error.
  const wrapped = [
    `(${expected}, nil)`,
    `(${expected}, true)`,
    `Ok(${expected})`,
    `Some(${expected})`,
  ];
  if (wrapped.some((one) => isAsStated(result, one))) return true;
  const value = expected.replace(/^throws [\w.]+: /u, "").replace(/^(["'])(.*)\1$/su, "$2");
  const words = issueText(issue);
  return !words.includes(value) && !isQuoted(value, words);
}
