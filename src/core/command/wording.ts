// How people word a command: with courtesies, or only to explain it.

const courtesy = /^(?:now|please|pls|thanks|thx|thank|you)?[\p{P}\p{S}\p{M}]*$/iu;

/** The arguments without the thanks, emoji and punctuation at their end. */
export function withoutCourtesy(args: string): string {
  const words = args.split(/[ \t]+/);
  const kept = words.slice(0, words.findLastIndex((word) => !courtesy.test(word)) + 1);
  return kept.join(" ").replace(/[.,:;!?…]{1,5}$/, "");
}

const predicate = new RegExp(
  "^(?:is (?:the|a|how|what|for|used)|can be used|does (?:that|this|the same)|will|would|" +
    "lets|allows|means|makes (?:it|quorum|the bot)|tells|answers|stops|resumes|starts|shows) ",
  "i",
);

/** Whether the command is the subject of the words after it, as in "/quorum stop stops the run". */
export const explains = (verb: string, args: string): boolean =>
  predicate.test(args) || args.toLowerCase().startsWith(`${verb}s `);
