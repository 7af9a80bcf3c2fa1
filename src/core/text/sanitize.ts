// Removes from people's text what a reader of the rendered issue cannot see, before models read it:
// invisible characters, hidden markup and terminal codes. Also escapes invisible characters.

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
const asTags = (code: string): string =>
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
  String.raw`(?<=\u{1F3F4})(?:${["gbeng", "gbsct", "gbwls"].map(asTags).join("|")})\u{E007F}`,
].join("|");

/**
 * @param ranges the inside of a character class.
 * @returns a global pattern for those characters; its group `spelling` is set where they are such.
 */
export const invisiblePattern = (ranges: string): RegExp =>
  new RegExp(`(?=[${ranges}])(?:(?<spelling>${spelling})|[${ranges}])`, "gu");

// What is removed from Markdown and from plain text.

/** Fillers, joiners, bidi, tags, variation selectors, C0 and C1 controls but tab and newline. */
const invisible = invisiblePattern(
  "\\u00AD\\u034F\\u061C\\u115F\\u1160\\u17B4\\u17B5\\u180B-\\u180F\\u200B-\\u200F" +
    "\\u202A-\\u202E\\u2060-\\u206F\\u2800\\u3164\\uFE00-\\uFE0F\\uFEFF\\uFFA0\\uFFF9-\\uFFFB" +
    "\\u{1BCA0}-\\u{1BCA3}\\u{1D173}-\\u{1D17A}\\u{E0000}-\\u{E0FFF}" +
    "\\u0000-\\u0008\\u000B-\\u001F\\u007F-\\u009F",
);

const named: Readonly<Record<string, string>> = {
  amp: "&",
  lt: "<",
  gt: ">",
  quot: '"',
  apos: "'",
  nbsp: " ",
  shy: "",
  zwj: "\u200D",
  zwnj: "\u200C",
  lrm: "",
  rlm: "",
};

const entities = /&(?:#[xX]([0-9a-fA-F]{1,8})|#(\d{1,8})|([a-z]{2,4}));/g;
const title = String.raw`(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\((?:\\.|[^()\\])*\))`;
/** Link definitions: only at a paragraph's start, and only with nothing after the title. */
const definitions = new RegExp(
  String.raw`([ \t>]*\[[^\]]{1,999}\]:\s*\S+)(?:\s+${title})?[ \t]*(\n|$)`,
  "gy",
);

const value = "(?:\"[^\"]{0,2000}\"|'[^']{0,2000}'|[^\\s\"'<>=`]{1,300})";
const attribute = String.raw`\s+[^\s"'<>/=]{1,60}(?:\s*=\s*${value})?`;
const tag = String.raw`(?<tag><[a-zA-Z][\w-]{0,40}(?:${attribute}){1,30}\s*/?>)`;
const unseenAttributes = new RegExp(
  "(?<!\\s)\\s+(?:alt|title|style|hidden|placeholder|value|content|label|summary|aria-[\\w-]+|" +
    `data-[\\w-]+|on[a-z]+)(?:\\s*=\\s*${value}|(?=[\\s/>]))`,
  "gi",
);

/**
 * Whichever starts first wins, as on the page: a comment in a code span is code, and a code span in
 * a comment is hidden.
 */
const inlineMarkup = (inSpan: string): RegExp =>
  new RegExp(
    [
      `(?<kept>\\\\[!-~]|(?<ticks>\`+)(?!\`)(?:${inSpan}+?(?<!\`)\\k<ticks>(?!\`))?)`,
      "<!--[^]*?-->",
      tag,
      String.raw`(?<image>!\[)(?:\\[^]|[^[\]\\]|\[[^[\]]*\])+(?=\][([])`,
      String.raw`(?<link>\]\([ \t]{0,9}[^\s()<>]{0,2000})\s{1,9}${title}\s{0,9}(?=\))`,
    ].join("|"),
    "g",
  );
const inParagraph = inlineMarkup(String.raw`(?:[^\n]|\n(?![ \t]*(?:>|[-+*]\s|\d+[.)]\s)))`);
const inTable = inlineMarkup(String.raw`(?:[^\n|]|(?<=\\)\|)`);
const inHtml = new RegExp(`<!--[^]*?(?:-->|$)|${tag}`, "g");
const tableRule = /^(?=.*\|)(?=.*-)[ \t>|:-]+$/m;
/** Of what follows an opening fence, only the language has an effect on the page. */
const fenceInfo = /^([^`~]*[`~]+[ \t]*\S{0,40})[^\n]*/;

/**
 * Markdown as people see it, with LF line ends. Code loses only invisible characters and terminal
 * codes; the rest also comments, image alts, link titles and unseen attributes, has its entities
 * decoded, and is NFC.
 * Apply it once: like rendering, a second pass would take what was escaped for markup.
 */
export const sanitize = (markdown: string): { readonly text: string } => ({
  text: visibleBlocks(markdown)
    .map(({ text }) => text)
    .join("\n"),
});

/** The same as `sanitize`, block by block. */
export const visibleBlocks = (markdown: string): readonly Block[] =>
  blocksOf(withLf(markdown)).map((one) => ({
    kind: one.kind,
    text:
      one.kind === "prose" ? sanitizePlain(visibleTextOf(one)) : sanitizeLog(visibleTextOf(one)),
  }));

/** For a title or other plain words: takes out only invisible characters and terminal codes. */
export const sanitizePlain = (text: string): string => withoutInvisible(withoutCodesInProse(text));

/** The same for what a program printed, where no terminal code is the subject of a sentence. */
export const sanitizeLog = (text: string): string => withoutInvisible(withoutPastedCodes(text));

const withoutInvisible = (text: string): string => withLf(text).replace(invisible, "$<spelling>");

const withLf = (text: string): string => text.toWellFormed().replace(/\r\n?/g, "\n");

function visibleTextOf({ kind, text }: Block): string {
  if (kind === "indented") return text;
  if (kind === "fenced") return text.replace(fenceInfo, "$1");
  if (kind === "html") return withoutHidden(text, inHtml);
  const markup = tableRule.test(text) ? inTable : inParagraph;
  return withoutHidden(text.replace(definitions, "$1$2"), markup);
}

function withoutHidden(text: string, markup: RegExp): string {
  let result = "";
  let from = 0;
  for (const match of text.matchAll(markup)) {
    const { kept, image, link, tag: element = "" } = match.groups ?? {};
    result += decodeEntities(text.slice(from, match.index));
    result += kept ?? image ?? link ?? element.replace(unseenAttributes, "");
    from = match.index + match[0].length;
  }
  return result + decodeEntities(text.slice(from));
}

const decodeEntities = (text: string): string =>
  text
    .replace(entities, (whole, hex?: string, dec?: string, name?: string) =>
      name === undefined ? characterOf(hex, dec) : (named[name] ?? whole),
    )
    .normalize("NFC");

function characterOf(hex: string | undefined, dec: string | undefined): string {
  const point = hex === undefined ? Number(dec) : Number.parseInt(hex, 16);
  const valid = point > 0 && point <= 0x10ffff && !(point >= 0xd800 && point <= 0xdfff);
  return valid ? String.fromCodePoint(point) : "";
}

// Markdown divided into code, raw HTML and prose; the blocks, joined by newlines, are the text.

export interface Block {
  readonly kind: "fenced" | "indented" | "html" | "prose";
  readonly text: string;
}

/** Indentation and the markers of quotes and list items before a line's content. */
const prefix = /^(?:[ \t>]|(?:[-+*]|\d{1,9}[.)])[ \t])*/;
const fence = /^(?:`{3,}(?=[^`]*$)|~{3,})/;
const headingOrRule = /^(?:#{1,6}(?:[ \t]|$)|[-=_*]+[ \t]*$)/;
const loneTag = /^<\/?[a-z][\w-]*(?:[\s/].*)?>[ \t]*$/i;
const blockTag = new RegExp(
  "^<(?:[!?]|/?(?:address|article|aside|base|basefont|blockquote|body|caption|center|col|" +
    "colgroup|d[dlt]|details|dialog|di[rv]|fieldset|figcaption|figure|footer|form|frame|" +
    "frameset|h[1-6r]|head|header|html|iframe|legend|li|link|main|menu|menuitem|nav|noframes|" +
    "[ou]l|optgroup|option|p|param|pre|script|search|section|source|style|summary|table|tbody|" +
    "t[dhr]|textarea|tfoot|thead|title|track)(?:[\\s/>]|$))",
  "i",
);

interface Line {
  readonly text: string;
  readonly content: string;
  /** How many block quotes it is in. */
  readonly depth: number;
  /** Columns before the content, after the last quote marker. */
  readonly indent: number;
  readonly isItem: boolean;
}

/**
 * Follows CommonMark 0.31 §4, with lists and quotes read by their indentation and markers alone.
 * @param markdown with LF line ends.
 */
export function blocksOf(markdown: string): readonly Block[] {
  const lines = markdown.split("\n").map(lineOf);
  const blocks: Block[] = [];
  let margin = 0;
  let open: { readonly kind: Block["kind"]; readonly takes: Continues } | null = null;
  for (const line of lines) {
    const goesOn: boolean = open?.takes(line, margin) ?? false;
    if (!goesOn && line.indent === 0 && line.content !== "") margin = 0;
    const mayBeItem = (!goesOn || open?.kind === "prose") && line.text.search(/\S/) < margin + 4;
    if (line.isItem && mayBeItem) margin = line.indent;
    if (open === null || !goesOn) open = openBlock(line, margin);
    const before = goesOn ? `${blocks.pop()?.text ?? ""}\n` : "";
    blocks.push({ kind: open.kind, text: before + line.text });
  }
  return blocks;
}

function lineOf(text: string): Line {
  const lead = prefix.exec(text)?.[0] ?? "";
  return {
    text,
    content: text.slice(lead.length),
    depth: lead.split(">").length - 1,
    indent: lead.replace(/^.*> ?/, "").replaceAll("\t", "    ").length,
    isItem: /[^ \t>]/.test(lead),
  };
}

/** Whether the next line belongs to the block; `margin` is where the latest list item's text is. */
type Continues = (line: Line, margin: number) => boolean;

const isBlank = (line: Line): boolean => line.content === "" && !line.isItem;

function openBlock(first: Line, margin: number): { kind: Block["kind"]; takes: Continues } {
  if (isBlank(first)) return { kind: "prose", takes: () => false };
  if (first.indent >= margin + 4) {
    const takes: Continues = (line) => isInside(line, first.depth, margin + 4);
    return { kind: "indented", takes };
  }
  const mark = fence.exec(first.content)?.[0];
  if (mark !== undefined) return { kind: "fenced", takes: continuesFence(first, mark, margin) };
  if (blockTag.test(first.content) || loneTag.test(first.content)) {
    return { kind: "html", takes: continuesHtml(first) };
  }
  return {
    kind: "prose",
    takes: headingOrRule.test(first.content) ? () => false : continuesParagraph,
  };
}

const continuesParagraph: Continues = (line, margin) =>
  !isBlank(line) &&
  ((line.indent >= margin + 4 && !line.isItem) ||
    ![fence, blockTag, headingOrRule].some((start) => start.test(line.content)));

/** Code ends with the quote or list item that holds it. */
function isInside(line: Line, depth: number, indent: number): boolean {
  if (line.depth < depth) return false;
  const rest = line.text.replace(new RegExp(`^(?:[^>]*> ?){${depth}}`), "");
  const column = rest.replaceAll("\t", "    ").search(/[^ ]/);
  return column < 0 || column >= indent;
}

function continuesFence(first: Line, mark: string, margin: number): Continues {
  let closed = false;
  return (line) => {
    if (closed || !isInside(line, first.depth, Math.min(margin, first.indent))) return false;
    const inPlace = !line.isItem && line.depth === first.depth && line.indent < margin + 4;
    closed = inPlace && line.content.startsWith(mark) && /^(?:`+|~+)[ \t]*$/.test(line.content);
    return true;
  };
}

/** Up to a blank line or its own end, but never ended inside a comment. */
function continuesHtml(first: Line): Continues {
  const verbatim = /^<(pre|script|style|textarea)\b/i.exec(first.content)?.[1]?.toLowerCase();
  const end = first.content.startsWith("<!--") ? "-->" : verbatim && `</${verbatim}>`;
  let last = first.text;
  let inComment = false;
  return (line) => {
    const [opens, closes] = [last.lastIndexOf("<!--"), last.lastIndexOf("-->")];
    if (opens !== closes) inComment = opens > closes;
    const ended = end ? last.toLowerCase().includes(end) : isBlank(line);
    last = line.text;
    return inComment || !ended;
  };
}

// Terminal escape sequences, in the output of programs and in the text that people paste from it.

/** ECMA-48, in its 7-bit and 8-bit forms. No sequence reaches beyond its line. */
const sequence = [
  // Control sequences: colours, cursor movement, erasing.
  String.raw`(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]`,
  // Control strings: links, window titles, images.
  String.raw`(?:\x1b[\]PX^_]|[\x90\x98\x9d-\x9f])` +
    String.raw`[^\x07\x1b\x90\x98\x9c-\x9f\n]*(?:\x07|\x1b\\|\x9c)`,
  // All others: character sets, saving the cursor, keypad modes.
  String.raw`\x1b[!-/]{0,3}[0-~]`,
].join("|");

/** How GitHub, editors and pagers show the escape character. */
const standIn = String.raw`(?:\uFFFD|\u241B|\^\[)`;

/**
 * After a stand-in only what terminal programs commonly print counts, because a stand-in has other
 * meanings: `^[[:alpha:]]` is a regular expression, and U+FFFD is any character that was lost.
 */
const shownSequence =
  standIn +
  String.raw`(?:\[(?:\??\d[\d;:]*[A-HJKSTfhlmn]|[JKm]|H(?=${standIn}))|` +
  String.raw`\]\d+;[^\x07\uFFFD\u241B^\n]*(?:${standIn}\\|[\x07\uFFFD\u2407]|\^G)|` +
  String.raw`(?:\(B|[78=>])(?=${standIn}\[))`;

const printed = new RegExp(sequence, "gu");
const pasted = new RegExp(`${sequence}|${shownSequence}`, "gu");

/** For what a program printed, where the escape character is still itself. */
export const withoutCodes = (output: string): string => output.replace(printed, "");

/** For a log that went through a clipboard or a page. Codes written as `\x1b[32m` stay. */
const withoutPastedCodes = (log: string): string => log.replace(pasted, "");

/**
 * For a title or a paragraph. A code in backticks, or a single one that stands as a word, is what
 * the sentence is about: it stays, with `\x1b` for an escape character that cannot be read.
 */
function withoutCodesInProse(prose: string): string {
  const codes = [...prose.matchAll(pasted)];
  const [first] = codes;
  if (first === undefined) return prose;
  const isWord =
    /[ "']/u.test(prose.charAt(first.index - 1)) &&
    /^[\s"'.,]?$/u.test(prose.charAt(first.index + first[0].length));
  if (codes.length === 1 && isWord) return spellCodes(prose);
  return prose
    .split(/(`[^`\n]+`)/u)
    .map((part, i) => (i % 2 === 1 ? spellCodes(part) : withoutPastedCodes(part)))
    .join("");
}

const spellCodes = (text: string): string =>
  text.replace(pasted, (code) => code.replace(/[\x1b\uFFFD]/gu, String.raw`\x1b`));

const unseen = /(?![ \t\n])[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** Writes each character that cannot be seen as its escape. Spaces, tabs and line feeds stay. */
export const escapeInvisible = (text: string): string =>
  text.replace(unseen, (char) => {
    const hex = (char.codePointAt(0) ?? 0).toString(16).padStart(4, "0");
    return hex.length > 4 ? `\\u{${hex}}` : `\\u${hex}`;
  });

/** Without what sh, cmd and PowerShell act upon, including all that they take for a quote. */
export const withoutShellSyntax = (text: string): string =>
  text
    .replace(/(?<=\p{L})['\u2019](?=\p{L})/gu, "\u02BC")
    .replace(/["'`\u2018-\u201F]/gu, "")
    .replaceAll(";", ",")
    .replace(/[$&|<>\\]/gu, " ");
