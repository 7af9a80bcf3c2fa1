// Whom a comment speaks to, as far as its mentions tell. Quotes and code address nobody.
import { wishIn } from "../messages/model/fixed-rules.ts";
import { linesOf, parseComment } from "./parse.ts";

type Addressee = "quorum" | "colleague" | "anybody";

const mentions = /(?<![\w@/.-])@([a-z\d][\w-]*(?:\/[\w-]+)?)(?:\[bot\])?/giu;
const slashCall = /^ *(?:(?:hey|hi|hello),? )?\/quorum(?![\w/-])|, \/quorum[.!?]*$/iu;
/** How much of the sentence around a mention is read. */
const nearChars = 40;
const opening = /^\W*(?:(?:hey|hi|hello|ok|okay|so|and|also|then)\W+)?$/iu;
const request = /^[,:]? (?:please|pls|(?:can|could|would) you)\b/iu;

// People often write tags, decorators and packages without backticks.
const codeName = new RegExp(
  "^(?:param|returns?|throws|type|typedef|deprecated|example|since|see|link|override|test|" +
    "nullable|property|dataclass|(?:static|class)method|media|import|ts-.*|types/.*)$",
  "iu",
);

// "@octo is right, rename it" names a colleague, but asks nothing of them.
const afterCitation = new RegExp(
  "^(?: (?:said|says|wrote|found|noted|mentioned|suggest(?:s|ed)|point(?:s|ed) out|is right)|" +
    "['’]s (?:comment|finding|suggestion|point|idea|proposal|review)s?)\\b",
  "iu",
);

const sentencesOf = (comment: string): readonly string[] =>
  linesOf(comment)
    .filter(({ isOwn }) => isOwn)
    .flatMap(({ text }) => text.replace(/`[^`]*`/gu, "code").split(/(?<=[.!?;]) /u));

const leadingName = /^(?:[\p{L}\d-]+(?: \p{Lu}\p{L}+)?[,，、]|\p{Lu}\p{L}+(?::| [—–-]) )/u;
const trailingName = /, \p{Lu}\p{L}+[.!?]?$/u;

/**
 * Whether it has a mention, or a word in the place of a name. Only a model can tell "Alice, I
 * disagree" from "Sorry, I disagree".
 */
export const mayNamePerson = (comment: string): boolean =>
  sentencesOf(comment).some(
    (one) => one.search(mentions) >= 0 || leadingName.test(one) || trailingName.test(one),
  );

/**
 * `quorum` if the comment has a command or mentions the app, unless it only speaks about the app to
 * a colleague. `colleague` if a sentence opens with the mention of somebody else, or a question
 * ends with it. A model decides the rest. Linear in its length.
 * @param app the name of the app, whose mention also counts.
 */
export function addresseeOf(comment: string, app?: string): Addressee {
  const sentences = sentencesOf(comment);
  if (sentences.some((one) => slashCall.test(one))) return "quorum";
  const all = sentences.flatMap((sentence) =>
    [...sentence.matchAll(mentions)].map(({ 0: whole, 1: name = "", index }) => ({
      name,
      isApp: name.toLowerCase() === app?.toLowerCase(),
      before: sentence.slice(Math.max(0, index - nearChars), index),
      after: sentence.slice(index + whole.length, index + whole.length + nearChars),
    })),
  );
  const isCalled = all.some(
    ({ isApp, before, after }) =>
      isApp &&
      (opening.test(before.replace(mentions, "")) || before.endsWith(", ") || request.test(after)),
  );
  if (isCalled) return "quorum";
  const hasColleague = all.some(({ name, isApp, before, after }) => {
    const isSpokenTo = opening.test(before) || (before.endsWith(", ") && after.startsWith("?"));
    const isCode =
      codeName.test(name) || /^(?:\(|\.\w| (?:tag|decorator|annotation|package)s?\b)/u.test(after);
    return !isApp && isSpokenTo && !isCode && !afterCitation.test(after);
  });
  if (hasColleague) return "colleague";
  return all.some(({ isApp }) => isApp) ? "quorum" : "anybody";
}

/** The words of a comment that is nothing but a quotation, if they speak to Quorum; else null. */
export function quotedRequestIn(comment: string, app?: string): string | null {
  const lines = linesOf(comment).filter(({ text }) => text.trim() !== "");
  if (!lines.every(({ isQuote }) => isQuote)) return null;
  const words = lines.map(({ text }) => text.replace(/^ *> ?/u, "")).join("\n");
  return addresseeOf(words, app) === "quorum" ? words : null;
}

/** Whether a comment is nothing but a command in backticks, as people copy it from a manual. */
export const isCommandAsCode = (comment: string): boolean =>
  /^`{1,3}(?:\w{0,10}\r?\n)?\/quorum [^`]{1,500}`{1,3}$/iu.test(comment.trim());

/** A text in a review: its summary, or a comment on a line. */
interface ReviewText {
  readonly body: string;
  readonly app?: string | undefined;
  readonly isSummary: boolean;
  /** `fix` counts as a command there. Elsewhere it is a remark like any other. */
  readonly takesFix?: boolean;
}

/**
 * Which words of a review are for Quorum. The webhook and the handler take its orders, and the poll
 * its remarks, so that no word is carried out twice or lost between them.
 */
export function reviewWordsIn({ body, app, isSummary, takesFix = false }: ReviewText) {
  const { commands, rest } = parseComment(body, app);
  const orders = commands.filter(
    (one) => one.kind === "unknown" || one.command.verb !== "fix" || takesFix,
  );
  const isCalled = addresseeOf(body, app) === "quorum";
  // No corrector can do these. "Try again" and "go ahead" may be about the code.
  const isRunWish =
    isSummary &&
    isCalled &&
    commands.length === 0 &&
    ["merge", "stop", "budget"].includes(wishIn(body, false) ?? "");
  const isOnlyOrder = isRunWish || isCommandAsCode(body);
  // The words beside a stop explain it.
  const stops = orders.some((one) => one.kind !== "unknown" && one.command.verb === "stop");
  const fixes = commands.flatMap((one) =>
    one.kind === "command" && !orders.includes(one) ? one.args : [],
  );
  return {
    isAddressed:
      commands.length > 0 || isCalled || isOnlyOrder || quotedRequestIn(body, app) !== null,
    orders,
    isRunWish,
    /** The handler carries something out, or says why not. */
    hasOrder: isOnlyOrder || orders.length > 0,
    /** What is left for the corrector. */
    remark: isOnlyOrder || stops ? "" : orders.length === 0 ? body : [rest, ...fixes].join("\n"),
  };
}
