// Invisible characters that belong to the spelling of a word or an emoji, and so hide nothing.

const scripts = (names: string): string =>
  String.raw`(?!\p{Default_Ignorable_Code_Point})` +
  `[${names.replace(/(\w+) ?/g, String.raw`\p{Script=$1}`)}]`;

const cursive = scripts("Arabic Syriac Nko Mongolian");
const indic = scripts(
  "Devanagari Bengali Gurmukhi Gujarati Oriya Tamil Telugu Kannada Malayalam Sinhala " +
    "Khmer Myanmar Tibetan",
);
const unspaced = scripts("Thai Lao Khmer Myanmar");
const emoji = String.raw`\p{Extended_Pictographic}`;
const tagged = (code: string): string =>
  code.replace(/./g, (letter) => String.fromCodePoint(0xe0000 + letter.charCodeAt(0)));

/** Sources: Unicode UAX #31 §2.3 (joiners), UTS #51 (emoji), UTS #37 (variants of ideographs). */
const spelling = [
  String.raw`(?<=${cursive}\p{M}{0,3})[\u200C\u200D](?![\w\p{Cf}])`,
  String.raw`(?<=[^\p{Cf}])[\u200C\u200D](?=${cursive})`,
  String.raw`(?<=${indic})[\u200C\u200D]`,
  String.raw`(?<=${unspaced})\u200B(?=${unspaced})`,
  String.raw`(?<=[\u1820-\u18AA])[\u180B-\u180F]`,
  String.raw`(?<=\p{Script=Han})[\uFE00-\uFE02\u{E0100}-\u{E010F}]`,
  String.raw`(?<=${emoji}[\uFE0F\p{Emoji_Modifier}]?)\u200D(?=${emoji})`,
  String.raw`(?<=${emoji})[\uFE0E\uFE0F]`,
  String.raw`(?<=[\d#*])\uFE0F(?=\u20E3)`,
  String.raw`(?<=\u{1F3F4})(?:${["gbeng", "gbsct", "gbwls"].map(tagged).join("|")})\u{E007F}`,
].join("|");

/**
 * @param ranges the inside of a character class.
 * @returns a global pattern for those characters; its group `spelling` is set where they are such.
 */
export const invisiblePattern = (ranges: string): RegExp =>
  new RegExp(`(?=[${ranges}])(?:(?<spelling>${spelling})|[${ranges}])`, "gu");
