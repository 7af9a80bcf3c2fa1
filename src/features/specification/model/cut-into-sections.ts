// Cuts documents into sections. The same text and limit always give the same ids.
import { clipText } from "../../../core/text/clip.ts";
import { decodeText } from "../../../core/text/encoding.ts";
import { findPath, type Tree } from "../../../core/tree.ts";
import type { SpecSection } from "./section.ts";

/** With several documents, ids start with `d1.`, `d2.`, … No text is longer than `charsMax`. */
export const sectionsIn = (
  tree: Tree,
  paths: readonly string[],
  charsMax: number,
): readonly SpecSection[] =>
  paths.flatMap((path, i) => {
    const found = findPath(tree, path);
    const text = decodeText((found && tree.get(found)?.content) ?? "");
    const prefix = paths.length > 1 ? `d${i + 1}.` : "";
    return cutDocument(path, text, charsMax).map((one) => ({ ...one, id: prefix + one.id }));
  });

function cutDocument(path: string, text: string, charsMax: number): readonly SpecSection[] {
  const all = withoutPageBreaks(text.split("\n"));
  const skipped = frontMatterLines(all);
  const lines = all.slice(skipped);
  const headings = headingsIn(lines, path);
  const [first, ...rest] = headings;
  const isTitle =
    first?.number === null && rest.length > 0 && rest.every(({ level }) => level > first.level);
  const starts = [
    { id: "0", at: 0, title: isTitle ? first.title : path },
    ...withIds(isTitle ? rest : headings),
  ];
  return starts.flatMap(({ id, at, title }, i) => {
    let line = skipped + at + 1;
    const pieces = piecesOf(lines.slice(at, starts[i + 1]?.at).join("\n"), charsMax);
    return pieces.flatMap((piece, n) => {
      const section = {
        id: !first ? String(n + 1) : n === 0 ? id : `${id}.p${n + 1}`,
        title: clipText(title, 100) + (n === 0 ? "" : " (continued)"),
        path,
        line,
        text: piece,
      };
      line += piece.split("\n").length - 1;
      return piece.trim() === "" ? [] : [section];
    });
  });
}

/** Empties footers such as `Smith  [Page 3]` and the headers after them; line numbers stay. */
function withoutPageBreaks(lines: readonly string[]): readonly string[] {
  let isAfterFooter = false;
  return lines.map((line) => {
    if (line.trim() === "") return line.replaceAll("\f", "");
    const isHeader = isAfterFooter && / {3}.*\b\d{4}\s*$/u.test(line.slice(0, 200));
    isAfterFooter = / {2}\[Page \w+\]\s*$/u.test(line);
    return isHeader || isAfterFooter ? "" : line.replaceAll("\f", "");
  });
}

/** The document's own numbers where it has them; headings without one then get `x1`, `x2`, … */
function withIds(headings: readonly Heading[]) {
  const numbers = headings.flatMap(({ number }) => number ?? []);
  const isNumbered = numbers.length >= headings.length / 2 || numbers.includes("1");
  const counts = new Map<string, number>();
  const used = new Set(["0"]);
  let open: readonly { readonly level: number; readonly id: string }[] = [];
  return headings.map(({ at, level, number, title }) => {
    open = open.filter((one) => one.level < level);
    const parent = open.length > 0 ? `${open.at(-1)?.id}.` : "";
    const fits = number !== null && (number.startsWith(parent) || parent.startsWith("x"));
    const own = isNumbered && fits && !used.has(number) ? number : null;
    if (own === null) counts.set(parent, (counts.get(parent) ?? 0) + 1);
    const id = own ?? `${parent}${isNumbered ? "x" : ""}${counts.get(parent)}`;
    used.add(id);
    open = [...open, { level, id }];
    return { id, at, title: own === null && number !== null ? `${number} ${title}` : title };
  });
}

/** Cuts after a paragraph if possible, else after a line or a word. */
function piecesOf(text: string, charsMax: number): readonly string[] {
  const pieces: string[] = [];
  let from = 0;
  while (text.length - from > charsMax) {
    const head = text.slice(from, from + charsMax).replace(/\p{Surrogate}$/u, "");
    const ends = ["\n\n", "\n", " "].map((mark) => head.lastIndexOf(mark) + mark.length);
    const piece = head.slice(
      0,
      ends.find((end) => end > charsMax / 3),
    );
    pieces.push(piece);
    from += piece.length;
  }
  return [...pieces, text.slice(from)];
}

// Finds the headings of a Markdown, reStructuredText, AsciiDoc or plain text document.

type Heading = Readonly<ReturnType<typeof headingOf>>;

const headingCharsMax = 300;
const numbering =
  /^(?:(?:Appendix|Annex) ([A-Z])|(?:Section |§ ?)?((?:\d{1,4}|[A-Z]\.\d+)(?:\.\d+)*))[.:)]? +/u;

/** `at` is the index of its line; `number` is the document's own, such as `2.3` or `A.1`. */
function headingOf(at: number, level: number, text: string) {
  const words = text.trim().replace(/(?<! ) +(?:#+|\{[#:][^{}]*\})$/u, "");
  const [lead = "", letter, digits] = numbering.exec(words) ?? [];
  return { at, level, number: letter ?? digits ?? null, title: words.slice(lead.length) };
}

const formats = [
  { name: /\.(?:md|mdx|mkd|markdown)$/iu, find: markdownHeadings },
  { name: /\.rst$/iu, find: restructuredHeadings },
  { name: /\.adoc$/iu, find: asciiDocHeadings },
];

/** Those of the format that the path names, or else of the style that the text uses most. */
function headingsIn(lines: readonly string[], path: string): readonly Heading[] {
  const own = formats.find(({ name }) => name.test(path))?.find(lines) ?? [];
  if (own.length > 0) return own;
  const [marked, numbered] = [markdownHeadings(lines), numberedHeadings(lines)];
  return numbered.length >= marked.length ? numbered : marked;
}

/** The number of lines of YAML or TOML metadata at the top. */
function frontMatterLines(lines: readonly string[]): number {
  const opens = /^(?:---|\+\+\+)\s*\n(?:#.*\n|\n)*[\w-]+ ?[:=]/u.test(
    lines.slice(0, 20).join("\n"),
  );
  return opens ? lines.findIndex((one, i) => i > 0 && /^(?:---|\.{3}|\+{3})/u.test(one)) + 1 : 0;
}

function markdownHeadings(lines: readonly string[]): readonly Heading[] {
  const found: Heading[] = [];
  let closing: RegExp | null = null;
  for (const [i, line] of lines.entries()) {
    if (closing) {
      if (closing.test(line)) closing = null;
      continue;
    }
    if (line.length > headingCharsMax) continue;
    const fence = /^ {0,3}(?:(?:[-*+]|\d+[.)]) +)?(`{3,}(?!.*`)|~{3,})/u.exec(line)?.[1];
    const [, hashes, title = ""] = /^ {0,3}(#{1,6})[ \t]+(\S.*)/u.exec(line) ?? [];
    const underline = /^ {0,3}(?:(=)=+|--+)\s*$/u.exec(lines[i + 1] ?? "");
    if (fence) closing = new RegExp(`^\\s*${fence}+\\s*$`, "u");
    else if (/^ {0,3}<!--(?!.*-->)/u.test(line)) closing = /-->/u;
    else if (hashes) found.push(headingOf(i, hashes.length, title));
    else if (underline && /^ {0,3}[^\s>|+-]/u.test(line) && !lines[i - 1]?.trim()) {
      found.push(headingOf(i, underline[1] ? 1 : 2, line));
    }
  }
  return found;
}

const adornment = /^([!-/:-@[-`{-~])\1{2,}\s*$/u;

/** A title with a line of punctuation below it. Each new style of line is one level deeper. */
function restructuredHeadings(lines: readonly string[]): readonly Heading[] {
  const styles: string[] = [];
  return lines.flatMap((line, i) => {
    const mark = adornment.exec(lines[i + 1] ?? "")?.[1];
    if (!mark || !line.trim() || adornment.test(line) || line.length > headingCharsMax) return [];
    const isOverlined = lines[i - 1]?.trim() === lines[i + 1]?.trim();
    const top = isOverlined ? i - 1 : i;
    const at = labelsAbove(lines, top);
    if (!isOverlined && (/^\s/u.test(line) || (at === top && lines[i - 1]?.trim()))) return [];
    const style = isOverlined ? mark + mark : mark;
    if (!styles.includes(style)) styles.push(style);
    return headingOf(at, styles.indexOf(style) + 1, line);
  });
}

/** Link targets and index entries stand before the title that they belong to. */
function labelsAbove(lines: readonly string[], title: number): number {
  let first = title;
  for (let i = title - 1; i >= 0 && title - i <= 100; i -= 1) {
    const line = lines[i] ?? "";
    if (/^\.\. (?:_.*:\s*$|index::)/u.test(line)) first = i;
    else if (/^\S/u.test(line)) break;
  }
  return first;
}

function asciiDocHeadings(lines: readonly string[]): readonly Heading[] {
  let fence: string | null = null;
  return lines.flatMap((line, i) => {
    if (/^([-.+/])\1{3,}\s*$/u.test(line) && (fence ?? line) === line) fence = fence ? null : line;
    const [, marks, title = ""] = /^(={1,6}) +(\S.*)/u.exec(line.slice(0, headingCharsMax)) ?? [];
    return marks && !fence ? headingOf(i, marks.length, title) : [];
  });
}

/** As in an RFC: a number in the first column after a blank line, higher than the one before. */
function numberedHeadings(lines: readonly string[]): readonly Heading[] {
  const found: Heading[] = [];
  for (const [i, line] of lines.entries()) {
    if (line.length > 100 || lines[i - 1]?.trim() || !numbering.test(line)) continue;
    const isContents = /\. ?\. ?\.[ .]*\d+\s*$/u.test(line);
    if (isContents || numbering.test(lines[i + 1] ?? "")) continue;
    const heading = headingOf(i, 1, line);
    const number = heading.number ?? "";
    if (!isNextNumber(number, found.at(-1)?.number ?? "0")) continue;
    found.push({ ...heading, level: number.split(".").length });
  }
  return found;
}

/**
 * Whether a heading's number is a small step after the last one. A paragraph that starts with a
 * year or a status code makes a large step.
 */
function isNextNumber(number: string, last: string): boolean {
  const [now, before] = [number.split("."), last.split(".")];
  const at = now.findIndex((part, i) => part !== before[i]);
  const [part = "", earlier = "0"] = [now[at], before[at]];
  if (/\D/u.test(part)) return part > earlier;
  const step = Number(part) - Number(earlier);
  return step > 0 && step <= 5;
}
