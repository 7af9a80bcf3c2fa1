// Cuts documents into sections. The same text and limit always give the same ids.
import { clipped } from "../../../core/text/clip.ts";
import { decodeText } from "../../../core/text/encoding.ts";
import { findPath, type Tree } from "../../../core/tree.ts";
import { frontMatterLines, headingsIn, type Heading } from "./headings.ts";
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
    return cut(path, text, charsMax).map((one) => ({ ...one, id: prefix + one.id }));
  });

function cut(path: string, text: string, charsMax: number): readonly SpecSection[] {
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
        title: clipped(title, 100) + (n === 0 ? "" : " (continued)"),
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
