// Finds the headings of a Markdown, reStructuredText, AsciiDoc or plain text document.

export interface Heading {
  /** Index of its line. */
  readonly at: number;
  readonly level: number;
  /** The document's own number, such as `2.3` or `A.1`. */
  readonly number: string | null;
  readonly title: string;
}

const headingCharsMax = 300;
const numbering =
  /^(?:(?:Appendix|Annex) ([A-Z])|(?:Section |§ ?)?((?:\d{1,4}|[A-Z]\.\d+)(?:\.\d+)*))[.:)]? +/u;

function headingOf(at: number, level: number, text: string): Heading {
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
export function headingsIn(lines: readonly string[], path: string): readonly Heading[] {
  const own = formats.find(({ name }) => name.test(path))?.find(lines) ?? [];
  if (own.length > 0) return own;
  const [marked, numbered] = [markdownHeadings(lines), numberedHeadings(lines)];
  return numbered.length >= marked.length ? numbered : marked;
}

/** The number of lines of YAML or TOML metadata at the top. */
export function frontMatterLines(lines: readonly string[]): number {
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
    if (!follows(number, found.at(-1)?.number ?? "0")) continue;
    found.push({ ...heading, level: number.split(".").length });
  }
  return found;
}

/** A small step forward; a paragraph that starts with a year or a status code makes a large one. */
function follows(number: string, last: string): boolean {
  const [now, before] = [number.split("."), last.split(".")];
  const at = now.findIndex((part, i) => part !== before[i]);
  const [part = "", earlier = "0"] = [now[at], before[at]];
  if (/\D/u.test(part)) return part > earlier;
  const step = Number(part) - Number(earlier);
  return step > 0 && step <= 5;
}
