// Results that differ from what the brief's examples expect, and whether the brief only guessed.
import type { Example } from "../brief/brief.ts";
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
 * Whether a person must see it: a working call that was to stay has changed, or one that was to
 * change has not. The brief only guesses how a new result is spelled, so voters judge that one.
 */
export const contradictsPlan = ({ today, result, expected, isDoubted }: Departure): boolean =>
  isDoubted ?? (expected === "" ? isWorkingResult(today) : result === today);
