// Review comments that ask for no change, and so start no attempt: thanks, "LGTM", and summaries
// that only point to comments.
import { wordSet } from "../../../languages/red-flags.ts";

const politeWords = wordSet([
  "thanks thank you thx ty lgtm looks look good to me great nice perfect cool awesome",
  "work job ok okay fine done fixed resolved agreed makes sense got it i see much very a lot",
  "now all this is that so for 1",
]);

/** Signs of a question, code or dissent, which words miss: "-1" has the same word as "+1". */
const asksOrObjects = /[?？❓❔`👎❌❎✖✗✘🚫⛔🛑🙅⚠🤔😕🙁☹😞😠😡]|[-−–]1|:-?\(/u;

/** Also true for a comment without words. "Yes" is not among them: it may answer a question. */
export function isCourtesy(text: string): boolean {
  const own = text.replace(/^ {0,3}>.*$/gmu, "").replace(/:(?:\+1|tada|heart|rocket|smile):/gu, "");
  const words = own.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return !asksOrObjects.test(own) && words.every((word) => politeWords.has(word));
}

const holds = "no|not yet|not like this|wait|hold on|hm+";
const pointers = "(?:see |left )?(?:my |some |a few )?(?:inline )?(?:comments|nits)(?: below)?";
const bareSummary = new RegExp(`^(?:${holds}|${pointers})[.!]*$`, "iu");

/** Whether a review's summary only holds the pull request back, or points to its comments. */
export const isBareSummary = (text: string): boolean => bareSummary.test(text.trim());

const hold = new RegExp(`^(?:${holds})[.!]*$`, "iu");

export const isHold = (text: string): boolean => hold.test(text.trim());
