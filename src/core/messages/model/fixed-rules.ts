// What a message means as far as fixed rules tell: before a model is paid, and after it has failed.
import { isCourtesy } from "../../review-comments/model/thanks-and-lgtm.ts";
import { wishes, type MessageWords, type Reading, type Wish } from "./message.ts";

const fillers = new RegExp(
  String.raw`@[\w-]+(?:\[bot\])?|/quorum\b|` +
    String.raw`\b(?:hi|hey|hello|please|pls|and|then|cheers|(?:best )?regards)\b`,
  "giu",
);

/** Whether a text has only greetings, thanks and praise. */
export const isSmallTalk = (text: string): boolean =>
  !isLetter(text) && isCourtesy(text.replace(fillers, " "));

/** Whether a text is only the letter of an option. */
export const isLetter = (text: string): boolean =>
  /^\(?[a-e][.)]?$/iu.test(text.replace(fillers, "").trim());

const phrases: Readonly<Record<Wish, RegExp>> = {
  approve: /\b(?:go ahead|go for it|approved?|proceed)(?: (?:with )?(?:the|this) plan)?\b/giu,
  merge: /\b(?:go ahead and )?(?:merge|ship|land)\b/giu,
  budget: /\b(?:raise|increase) the budget\b/giu,
  run: /\bstart (?:over|a new run)\b/giu,
  stop: /\b(?:stop working(?: on (?:this|it))?|cancel the run)\b/giu,
  retry: /\b(?:try again|continue|resume|carry on|go on)\b/giu,
};

const praise = /\b(?:lgtm|ok|okay|looks? (?:good|great|fine))\b/iu;

/** The wish of a text that says nothing else. Praise is one only for a plan that waits. */
export function wishIn(text: string, awaitsApproval: boolean): Wish | undefined {
  if (isSmallTalk(text)) return awaitsApproval && praise.test(text) ? "approve" : undefined;
  return wishes.find((wish) => isSmallTalk(text.replace(phrases[wish], " ")));
}

/** Null where it takes a model. */
export function fixedReadingOf(words: MessageWords, awaitsApproval: boolean): Reading | null {
  if (words.source === "review") return null;
  if (words.source === "fix") return { demand: { of: "code", says: "" } };
  const wish = words.source === "issueEdit" ? undefined : wishIn(words.text, awaitsApproval);
  const changesRun = wish === "stop" || wish === "retry";
  return wish && (words.isAddressed || !changesRun) ? { wish } : null;
}

const question = /^(?:why|what|how|where|when|which|who|is|are|was|does|did|do you)\b.*\?$/iu;

/**
 * Agents get the words as they are, unless that would start work for a question or for talk.
 * @param isFree they name nobody else and no solver has begun, so passing them on starts nothing.
 */
export function fallbackReadingOf(words: MessageWords, failure: string, isFree: boolean): Reading {
  const isQuestion = question.test(words.text.replace(fillers, "").replace(/^\W+/u, "").trim());
  const isPassedOn = !isQuestion && (words.isAddressed || isFree);
  // Nobody has ruled out that the words set a condition for the start.
  const stop = words.source === "approval" && ({ wish: "stop" } as const);
  return { failure, ...stop, ...(isPassedOn && { demand: { of: "code", says: "" } }) };
}
