// Parts of texts that are too long to be shown whole: verbatim, in order, none twice, and never
// above a size limit. What is left out is always said.
import { largestFitting } from "../kernel.ts";
import type { Path } from "../tree.ts";
import { subtractRanges, textIn, type LineRange, type SourceFile } from "./file.ts";

/** The size that the material of a first prompt is measured by, whichever model is asked. */
export const openingTokens = (limits: { readonly contextTokensMax?: number | undefined }): number =>
  limits.contextTokensMax ?? 24_000;

/** Lines chosen from files, and notes below them. */
export interface ExcerptView {
  /** Characters that are left. */
  room(): number;
  has(file: SourceFile, range: LineRange): boolean;
  /**
   * Adds all ranges, or none if they cost more than `costMax` or the room that is left.
   * @param of what they are taken from: its missing lines are named.
   */
  add(file: SourceFile, ranges: readonly LineRange[], costMax?: number, of?: LineRange): boolean;
  /** Adds as many of the first lines as fit; false if none does. */
  addStart(file: SourceFile, range: LineRange, costMax?: number): boolean;
  /** Adds text below all files if it fits. */
  note(text: string): boolean;
  text(): string;
}

interface ChosenLines {
  readonly shown: readonly LineRange[];
  readonly wanted: readonly LineRange[];
  readonly text: string;
}

/**
 * An empty view whose text never exceeds `charsMax`.
 * @param request stands before missing lines, for an agent that reads on with look-ups.
 */
export function openView(charsMax: number, request = ""): ExcerptView {
  const files = new Map<Path, ChosenLines>();
  const notes = new Set<string>();
  let room = charsMax;
  const priced = (file: SourceFile, ranges: readonly LineRange[], of: LineRange | undefined) => {
    const before = files.get(file.path) ?? { shown: [], wanted: [], text: "" };
    const shown = mergeRanges(file, [...before.shown, ...ranges]);
    const wanted = of ? mergeRanges(file, [...before.wanted, of]) : before.wanted;
    const text = renderFile(file, shown, wanted, request);
    return { shown, wanted, text, cost: text.length - before.text.length };
  };
  const add: ExcerptView["add"] = (file, ranges, costMax = room, of) => {
    const next = priced(file, ranges, of);
    if (next.cost > Math.min(room, costMax)) return false;
    files.set(file.path, next);
    room -= next.cost;
    return true;
  };
  return {
    add,
    room: () => room,
    has: (file, range) => subtractRanges(range, files.get(file.path)?.shown ?? []).length === 0,
    addStart(file, range, costMax = room) {
      if (add(file, [range], costMax)) return true;
      const { from } = range;
      const fits = (to: number) =>
        priced(file, [{ from, to }], range).cost <= Math.min(room, costMax);
      const to = largestFitting(from - 1, Math.min(range.to, from + charsMax), fits);
      return add(file, [{ from, to }], costMax, range) && to >= from;
    },
    note(text) {
      if (text === "" || notes.has(text) || text.length >= room) return false;
      notes.add(text);
      room -= text.length + 1;
      return true;
    },
    text: () =>
      [...Array.from(files.values(), (one) => one.text), ...Array.from(notes, (one) => `${one}\n`)]
        .join("")
        .slice(0, -1),
  };
}

/** A gap that is shorter than a heading is shown rather than skipped. */
function mergeRanges(file: SourceFile, ranges: readonly LineRange[]): readonly LineRange[] {
  const all: LineRange[] = [];
  for (const range of ranges.filter((r) => r.from <= r.to).sort((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    const gap = { from: (last?.to ?? 0) + 1, to: range.from - 1 };
    if (last && gap.to - gap.from < 5 && textIn(file, gap).length < 40) {
      all[all.length - 1] = { from: last.from, to: Math.max(last.to, range.to) };
    } else all.push(range);
  }
  return all;
}

/** The line above a file's text. */
export const headingOf = (file: SourceFile, { from, to }: LineRange): string =>
  `--- ${file.path} ${from}-${to}${to === file.to ? " (to the end)" : ""}`;

function renderFile(
  file: SourceFile,
  shown: readonly LineRange[],
  wanted: readonly LineRange[],
  request: string,
) {
  const texts = shown.map((range) => {
    const lines = file.lines.slice(range.from - 1, range.to);
    const body = lines.map((line) => (line.length > 1000 ? cutLine(line, 200) : line)).join("\n");
    return { from: range.from, text: `${headingOf(file, range)}\n${body}\n` };
  });
  const gaps = wanted
    .flatMap((range) => subtractRanges(range, shown))
    .map(({ from, to }) => ({ from, text: `[not shown: ${request}${file.path} ${from}-${to}]\n` }));
  const ordered = [...texts, ...gaps].sort((a, b) => a.from - b.from);
  return ordered.map((one) => one.text).join("");
}

/** The start of a line, with the number of characters that are missing. */
export function cutLine(line: string, charsMax: number): string {
  if (line.length <= charsMax) return line;
  const start = line.slice(0, Math.max(0, charsMax)).replace(/\p{Cs}$/u, "");
  return `${start}[… line shortened by ${line.length - start.length} characters]`;
}

/** The first items that fit into `charsMax`, with two characters for each separator. */
export function takeFitting(items: readonly string[], charsMax: number): readonly string[] {
  let room = charsMax;
  return items.filter((item) => (room -= item.length + 2) >= 0);
}

/** Equal shares of `total`, where small needs leave their rest to large ones. */
export function sharesOf(needs: readonly number[], total: number): readonly number[] {
  let left = Math.max(0, total);
  for (const [i, need] of needs.toSorted((a, b) => a - b).entries()) {
    const share = Math.floor(left / (needs.length - i));
    if (need > share) return needs.map((one) => Math.min(one, share));
    left -= need;
  }
  return needs;
}

/** The same for texts that would each be shown whole. */
export function sharesOfTexts(texts: readonly string[], charsMax: number): readonly number[] {
  const needs = texts.map(({ length }) => length);
  return sharesOf(needs, charsMax);
}

const lineCharsMax = 200;

/** A line as it is shown: its end is cut off when it is longer than 200 characters. */
export const shortenLine = (line: string): string =>
  line.length > lineCharsMax ? `${line.slice(0, lineCharsMax)} […]` : line;

/** One line of at most 200 characters, white space as single spaces. */
export const oneLine = (text: string): string => shortenLine(text.replace(/\s+/g, " ").trim());
