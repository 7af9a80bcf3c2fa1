// Whom a comment speaks to, as far as its mentions tell. Quotes and code address nobody.
import { linesOf } from "./parse.ts";

type Addressee = "quorum" | "colleague" | "anybody";

const mentions = /(?<![\w@/.-])@([a-z\d][\w-]*(?:\/[\w-]+)?)(?:\[bot\])?/giu;
/** How much of the sentence around a mention is read. */
const nearChars = 40;
const opening = /^\W*(?:(?:hey|hi|hello|ok|okay|so|and|also|then)\W+)?$/iu;
const request = /^[,:]? (?:please|pls|(?:can|could|would) you)\b/iu;

// Within a sentence, only the words around a mention show that it is a person.
const beforePerson =
  /(?:[,:(—–-] ?|\b(?:cc|fyi|ping|ask|thanks|think|wdyt|thoughts|let|maybe|until) )$/iu;
const beforeDeferral = /\b(?:(?:wait\w*|question|one) for|hear from|(?:up|this|it|defer) to) $/iu;
const afterPerson =
  /^(?:['’]s |,? (?:what|wdyt|any thoughts|knows|thinks?|to (?:look|decide|review))\b|.*\byou)/iu;

// People often write tags, decorators and packages without backticks.
const codeName = new RegExp(
  "^(?:param|returns?|throws|type|typedef|deprecated|example|since|see|link|override|test|" +
    "nullable|property|dataclass|(?:static|class)method|media|import|ts-.*|types/.*)$",
  "iu",
);
const beforeCode = new RegExp(
  String.raw`\b(?:add|use|using|remove|drop|missing|an?|the|import|` +
    "(?:mark|make|annotate|decorate) (?:it|them|th(?:e|is|at|ese)(?: [a-z]+)?)(?: as| with)?) $",
  "iu",
);
const afterCode = /^(?:\(|\.\w| (?:tag|decorator|annotation|package)s?\b)/iu;

// "As @octo said, rename it" and "Rename it. cc @octo" name a colleague, but ask nothing of them.
const beforeCitation = /\b(?:per|agreed? with|according to) $/iu;
const beforeCopy = /\b(?:cc|fyi|thanks|catch)[:,]? $/iu;
const afterCitation = new RegExp(
  "^(?: (?:said|says|wrote|found|noted|mentioned|suggest(?:s|ed)|point(?:s|ed) out|is right)|" +
    "['’]s (?:comment|finding|suggestion|point|idea|proposal|review)s?)\\b",
  "iu",
);

// Any word may be a name, so it counts as one only before words that need a person.
const leadingName = /^\p{Lu}\p{Ll}+(?=, )/u;
const openingWord = new RegExp(
  "^(?:also|so|hm+|well|ok(?:ay)?|yes|yeah|no|hi|hey|thanks|sorry|however|otherwise|" +
    "nit|good|great|nice|fine|.{3,}(?:al|st|te)ly)$",
  "iu",
);
const invitation = new RegExp(
  String.raw`, (?:what do you think|wdyt|thoughts)\?|\b(?:we(?: should| could| can| need to)?|` +
    String.raw`let['’]s) (?:discuss|talk|chat|meet)\b(?!.*\b(?:but|readme|docs?|comment)\b)`,
  "iu",
);

/** "Octo, what do you think?", "Octo, let's talk tomorrow", or advice to Octo on a command. */
function invitesByName(sentence: string, app: string, citesCommand: boolean): boolean {
  const name = leadingName.exec(sentence)?.[0].toLowerCase();
  if (!name || ["quorum", app.toLowerCase()].includes(name)) return false;
  return (
    !openingWord.test(name) && (citesCommand || invitation.test(sentence.slice(0, 5 * nearChars)))
  );
}

/**
 * `quorum` if the comment has a command or mentions the app, unless it only speaks about the app to
 * a colleague. `colleague` if it speaks to another person, team or bot. Linear in its length.
 * @param app the name of the app, whose mention also counts.
 */
export function addresseeOf(comment: string, app = "quorum"): Addressee {
  const sentences = linesOf(comment)
    .filter(({ isOwn }) => isOwn)
    .flatMap(({ text }) => text.replace(/`[^`]*`/gu, "code").split(/(?<=[.!?;]) /u));
  if (sentences.some((one) => /^ *\/quorum(?![\w/-])/iu.test(one))) return "quorum";
  const all = sentences.flatMap((sentence) =>
    [...sentence.matchAll(mentions)].map(({ 0: whole, 1: name = "", index }) => ({
      name,
      isApp: ["quorum", app.toLowerCase()].includes(name.toLowerCase()),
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
  const statesSomething = sentences.length > 1 && !sentences.some((one) => one.includes("?"));
  const hasColleague = all.some(({ name, isApp, before, after }) => {
    const isCode = codeName.test(name) || beforeCode.test(before) || afterCode.test(after);
    const isCited = afterCitation.test(after) || beforeCitation.test(before);
    const isCopied = statesSomething && beforeCopy.test(before);
    const isSpokenTo =
      opening.test(before) ||
      beforePerson.test(before) ||
      beforeDeferral.test(before) ||
      afterPerson.test(after) ||
      (!name.includes("/") && /\byour?\b/iu.test(before));
    return !isApp && isSpokenTo && !isCode && !isCited && !isCopied;
  });
  if (hasColleague) return "colleague";
  if (all.some(({ isApp }) => isApp)) return "quorum";
  return invitesByName(sentences[0] ?? "", app, comment.includes("`/quorum "))
    ? "colleague"
    : "anybody";
}

/** The words of a comment that is nothing but a quotation, if they speak to Quorum; else null. */
export function quotedRequestIn(comment: string, app?: string): string | null {
  const lines = linesOf(comment).filter(({ text }) => text.trim() !== "");
  if (!lines.every(({ isQuote }) => isQuote)) return null;
  const words = lines.map(({ text }) => text.replace(/^ *> ?/u, "")).join("\n");
  return addresseeOf(words, app) === "quorum" ? words : null;
}
