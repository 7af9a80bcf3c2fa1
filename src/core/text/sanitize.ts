// Takes out of people's text what a reader of the rendered issue cannot see, before models read it.
import { blocksOf, type Block } from "./blocks.ts";
import { invisiblePattern } from "./spelling.ts";
import { withoutCodesInProse, withoutPastedCodes } from "./terminal-codes.ts";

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

/** What starts first wins, as on the page: a comment in a code span is code, and the reverse. */
const inline = (inSpan: string): RegExp =>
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
const inParagraph = inline(String.raw`(?:[^\n]|\n(?![ \t]*(?:>|[-+*]\s|\d+[.)]\s)))`);
const inTable = inline(String.raw`(?:[^\n|]|(?<=\\)\|)`);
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
    text: one.kind === "prose" ? sanitizePlain(shown(one)) : sanitizeLog(shown(one)),
  }));

/** For a title or other plain words: takes out only invisible characters and terminal codes. */
export const sanitizePlain = (text: string): string => withoutInvisible(withoutCodesInProse(text));

/** The same for what a program printed, where no terminal code is the subject of a sentence. */
export const sanitizeLog = (text: string): string => withoutInvisible(withoutPastedCodes(text));

const withoutInvisible = (text: string): string => withLf(text).replace(invisible, "$<spelling>");

const withLf = (text: string): string => text.toWellFormed().replace(/\r\n?/g, "\n");

function shown({ kind, text }: Block): string {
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
    result += decoded(text.slice(from, match.index));
    result += kept ?? image ?? link ?? element.replace(unseenAttributes, "");
    from = match.index + match[0].length;
  }
  return result + decoded(text.slice(from));
}

const decoded = (text: string): string =>
  text
    .replace(entities, (whole, hex?: string, dec?: string, name?: string) =>
      name === undefined ? character(hex, dec) : (named[name] ?? whole),
    )
    .normalize("NFC");

function character(hex: string | undefined, dec: string | undefined): string {
  const point = hex === undefined ? Number(dec) : Number.parseInt(hex, 16);
  const valid = point > 0 && point <= 0x10ffff && !(point >= 0xd800 && point <= 0xdfff);
  return valid ? String.fromCodePoint(point) : "";
}
