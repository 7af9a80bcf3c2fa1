// A text file as numbered lines, with the ranges of its symbols, imports and doc comments; and
// which files are likely to import each other.
import { folderOf } from "../../languages/modules.ts";
import type { SymbolSpan } from "../../languages/syntax.ts";
import { languageOf, supportAt, supportedLanguages } from "../../languages/table.ts";
import { largestFitting, memoizeByText } from "../kernel.ts";
import type { Skim, Syntax } from "../patch/syntax-port.ts";
import { standsAlone } from "../text/sentences.ts";
import { fileNameOf, textAt, type Path, type Tree } from "../tree.ts";
import type { RepositoryIndex } from "./code-index.ts";

/** A tree, and the means to read its code. */
export interface Sources {
  readonly tree: Tree;
  readonly syntax: Syntax;
  /** Of the same tree. */
  readonly index: RepositoryIndex;
  isTest(path: Path): boolean;
}

export interface SkimmedFile {
  readonly path: Path;
  readonly text: string;
  readonly skim: Skim;
}

/** A symbol in its file. */
export interface SymbolInFile {
  readonly seen: SkimmedFile;
  readonly symbol: SymbolSpan;
}

/** A file that a grammar reads; null for every other. */
export function skimFileAt(path: Path, { tree, syntax }: Sources): SkimmedFile | null {
  const language = languageOf(path);
  const text = textAt(tree, path);
  const skim = language === null || text === null ? null : syntax.skim(language, text);
  return skim === null || text === null ? null : { path, text, skim };
}

/** `member` of `Class.member`: the word that code uses. */
export const lastPart = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

/** Lines from 1, both ends included; empty where `to` is less than `from`. */
export interface LineRange {
  readonly from: number;
  readonly to: number;
}

export interface NamedRange extends LineRange {
  readonly name: string;
}

export interface Definition extends NamedRange {
  readonly span: SymbolSpan;
  /** The line of the declaration itself, below comments and decorators. */
  readonly declared: number;
}

export interface SourceFile extends LineRange {
  readonly path: Path;
  readonly lines: readonly string[];
  readonly symbols: readonly Definition[];
  /** Null where no grammar reads the file. */
  readonly seen: SkimmedFile | null;
}

/** The file at a path; null when it is missing or not text. */
export function fileAt(path: Path, sources: Sources): SourceFile | null {
  const text = textAt(sources.tree, path);
  if (text === null) return null;
  const lines = text.replace(/\n$/, "").split("\n");
  const seen = skimFileAt(path, sources);
  const lineAt = lineFinder(lines);
  const symbols = (seen?.skim.symbols ?? []).map((span) => {
    const own = text.slice(span.start, span.end).trimEnd();
    const declared = lineAt(span.start + Math.max(0, own.indexOf(span.signature)));
    const to = lineAt(span.start + own.length - 1);
    return { name: span.name, from: lineAt(span.start), to, declared, span };
  });
  return { path, lines, symbols, seen, from: 1, to: lines.length };
}

function lineFinder(lines: readonly string[]): (offset: number) => number {
  let sum = 0;
  const ends = lines.map((line) => (sum += line.length + 1));
  return (offset) => largestFitting(1, ends.length, (line) => (ends[line - 2] ?? 0) <= offset);
}

/** The exact text of a range. */
export const textIn = (file: SourceFile, { from, to }: LineRange): string =>
  file.lines.slice(from - 1, to).join("\n");

/** Whether the first range covers the second. */
export const contains = (outer: LineRange, inner: LineRange): boolean =>
  outer.from <= inner.from && inner.to <= outer.to;

/** What remains of a range without others, which must be in ascending order. */
export function subtractRanges(
  range: LineRange,
  others: readonly LineRange[],
): readonly LineRange[] {
  const left: LineRange[] = [];
  let { from } = range;
  for (const other of others) {
    left.push({ from, to: Math.min(range.to, other.from - 1) });
    from = Math.max(from, other.to + 1);
  }
  return [...left, { from, to: range.to }].filter((one) => one.from <= one.to);
}

/** The symbols of that name, overloads included; else those with the same last part. */
export function symbolsNamed(file: SourceFile, name: string): readonly Definition[] {
  const exact = file.symbols.filter((one) => one.name === name);
  const bare = (text: string): string => lastPart(text).replace(/^#/, "");
  return exact.length > 0 ? exact : file.symbols.filter((one) => bare(one.name) === bare(name));
}

/** Symbols that hold no others: a class is represented by its members. */
export const leavesOf = ({ symbols }: SourceFile): readonly Definition[] =>
  symbols.filter((one, i) => {
    const next = symbols[i + 1];
    return next === undefined || !contains(one, next);
  });

/** The block that a line opens, by indentation, with its closing brackets. */
export function blockAt({ lines }: SourceFile, from: number): LineRange {
  const own = (lines[from - 1] ?? "").search(/\S/);
  let to = from;
  for (let at = from; at < lines.length; at += 1) {
    const line = lines[at] ?? "";
    const indent = line.search(/\S/);
    if (indent < 0) continue;
    if (indent < own || (indent === own && !/^\s*(?:[)\]}`]|end\b)/.test(line))) break;
    to = at + 1;
  }
  return { from, to };
}

/** The import statements above the first function or class. */
export function importsOf(file: SourceFile): readonly LineRange[] {
  const navigation = file.seen && supportAt(file.path)?.navigation;
  if (!navigation) return [];
  const { importLine, importCall } = navigation;
  const first = file.symbols.find(({ span }) => span.kind === "function" || span.kind === "class");
  const found: LineRange[] = [];
  const last = Math.min(200, (first?.from ?? file.to + 1) - 1);
  for (let at = 1; at <= last; at += 1) {
    if (!/^[a-z#]/.test(file.lines[at - 1] ?? "")) continue;
    const block = blockAt(file, at);
    const lines = textIn(file, block).split("\n");
    const calls = importCall && [lines[0], lines.at(-1)].some((line) => line?.includes(importCall));
    const starts = lines.slice(0, 2).some((line) => importLine.test(line.trimStart()));
    if (calls || starts) found.push(block);
  }
  return found;
}

/** The comment above a declaration, or its docstring; empty where it has neither. */
function docOf(file: SourceFile, symbol: Definition): LineRange {
  const body = symbol.declared + symbol.span.signature.trimEnd().split("\n").length;
  const lines = file.lines.slice(body - 1, symbol.to);
  const quote = /^\s*[rRuU]?("""|''')/.exec(lines[0] ?? "")?.[1];
  if (quote !== undefined) {
    const end = lines.findIndex((line, i) => line.split(quote).length > (i === 0 ? 2 : 1));
    return { from: body, to: body + end };
  }
  const above = file.lines.slice(symbol.from - 1, symbol.declared - 1);
  const code = above.findIndex((line) => !/^\s*(?:\/[/*]|\*|#(?!\[))/.test(line));
  return { from: symbol.from, to: symbol.from + (code < 0 ? above.length : code) - 1 };
}

/** A symbol without the middle of a doc comment that is longer than `docCharsMax`. */
export function foldDocComment(
  file: SourceFile,
  symbol: Definition,
  docCharsMax: number,
): readonly LineRange[] {
  const doc = docOf(file, symbol);
  const long = doc.to - doc.from > 5 && textIn(file, doc).length > docCharsMax;
  return long ? subtractRanges(symbol, [{ from: doc.from + 2, to: doc.to - 1 }]) : [symbol];
}

/** No more than this is taken for the start of a file that has no functions and no types. */
const headCharsMax = 20_000;

/** The text before the first function or type: comments, imports, constants. */
function headOf({ text, skim }: SkimmedFile): string {
  const first = skim.symbols.find(({ kind }) => kind !== "variable");
  return text.slice(0, Math.min(first?.start ?? text.length, headCharsMax));
}

const entryFiles = new Set(
  supportedLanguages.flatMap(({ navigation }) => navigation.entryFiles ?? []),
);

/** The word by which other files import a file; of `table/index.ts` it is `table`. */
export const stemOf = memoizeByText((path): string => {
  const parts = path.split("/");
  const name = (parts.at(-1) ?? "").replace(/(?<=.)\..*$/, "");
  return entryFiles.has(name) ? (parts.at(-2) ?? name) : name;
});

const isInPackage = (path: Path): boolean => supportAt(path)?.navigation.folderIsPackage ?? false;

/**
 * How likely code at `from` means a file: 2 = it imports it, 1 = they share a folder, or 0. The
 * start of `from` is read once, for however many files are asked about.
 */
export function rateImports(from: SkimmedFile): (path: Path) => 0 | 1 | 2 {
  const mentioned = wordsAt(headOf(from));
  const own = folderOf(from.path);
  return (path) => {
    if (mentioned(stemOf(path))) return 2;
    const folder = folderOf(path);
    if (own === folder) return 1;
    return isInPackage(path) && mentioned(fileNameOf(folder)) ? 2 : 0;
  };
}

/** Whether code at `from` may name a symbol of another file. */
export const isVisibleFrom = (from: SkimmedFile, { seen, symbol }: SymbolInFile): boolean =>
  symbol.exported || (isInPackage(seen.path) && folderOf(from.path) === folderOf(seen.path));

/** Whether a text holds a word that no letter, digit, `_`, `$` or `-` stands beside. */
function wordsAt(text: string): (word: string) => boolean {
  const words = new Set(text.match(/[\w$-]+/g));
  return (word) => words.has(word) || (/[^\w$-]/.test(word) && standsAlone(word, text, /[\w$-]/));
}

/** The nearer files first: those that have more folders in common with `from`. */
export function nearestFirst(paths: readonly Path[], from: Path): readonly Path[] {
  const own = from.split("/");
  const common = (path: Path): number => {
    const parts = path.split("/");
    let same = 0;
    while (same < own.length - 1 && own[same] === parts[same]) same += 1;
    return same * 100 - parts.length;
  };
  return paths
    .map((path) => ({ path, score: common(path) }))
    .sort((a, b) => b.score - a.score || (a.path < b.path ? -1 : 1))
    .map(({ path }) => path);
}
