// The named parts of a file (symbols, tests, sections): which of them a text is about, and which a
// reference means.
import { wordSet } from "../../languages/red-flags.ts";
import { supportAt } from "../../languages/table.ts";
import { fileNameOf, findPath, resolvePath, type Path, type Tree } from "../tree.ts";
import { rankFiles, wordsOf } from "./code-index.ts";
import {
  blockAt,
  contains,
  foldDocComment,
  lastPart,
  leavesOf,
  symbolsNamed,
  textIn,
  type Definition,
  type LineRange,
  type NamedRange,
  type SourceFile,
} from "./file.ts";
import { takeFitting, type ExcerptView } from "./view.ts";

const testCall =
  /^\s*(?:(?:\w{1,5}\.)?(?:test|describe)|it|suite|context)(?:\.\w+)*(?:[(`]| ["'A-Z])/;

/** Tests and groups of tests in file order, decorators included. */
export function testsIn(file: SourceFile): readonly NamedRange[] {
  const { testAnnotation, hasTestCalls } = supportAt(file.path)?.navigation ?? {};
  const declared = file.symbols.filter(
    (one) =>
      one.span.kind !== "variable" &&
      (/^[Tt]est|Test(?:s|Case)?$/.test(lastPart(one.name)) ||
        file.lines
          .slice(one.from - 1, one.declared)
          .some((line) => testAnnotation?.test(line.trimStart()))),
  );
  const called = file.lines.flatMap((line, i) => {
    if (!file.seen || !hasTestCalls || !testCall.test(line)) return [];
    const block = blockAt(file, i + 1);
    const title = /\(\s*(["'`])(.{1,200}?)\1/.exec(textIn(file, block))?.[2];
    return [{ ...block, name: (title ?? line.trim()).slice(0, 90) }];
  });
  return [...declared, ...called].sort((a, b) => a.from - b.from);
}

const nestedFunction = /^\s+(?:async )?(?:function\*?|def|fn) ([\w$]+)/;
const closureLinesMin = 150;

/** The functions inside a long one, which no grammar lists. Some modules are one closure. */
function nestedIn(file: SourceFile, { declared: from, to }: Definition): readonly NamedRange[] {
  const found: NamedRange[] = [];
  if (to - from < closureLinesMin) return found;
  for (let at = from + 1; at < to; at += 1) {
    const name = nestedFunction.exec(file.lines[at - 1] ?? "")?.[1];
    if (name === undefined) continue;
    const block = blockAt(file, at);
    found.push({ name, ...block });
    at = block.to;
  }
  return found;
}

/** Symbols and tests of code, or sections of Markdown, in file order. */
function partsOf(file: SourceFile): readonly NamedRange[] {
  if (!/\.mdx?$/i.test(file.path)) {
    const nested = leavesOf(file).flatMap((symbol) => nestedIn(file, symbol));
    return [...new Set([...file.symbols, ...nested, ...testsIn(file)])].sort(
      (a, b) => a.from - b.from,
    );
  }
  let fenced = false;
  const headings = file.lines.flatMap((line, i) => {
    if (line.startsWith("```")) fenced = !fenced;
    if (fenced || !/^#+ /.test(line)) return [];
    return [{ from: i + 1, name: line.replace(/^#+|`/g, "").trim().slice(0, 90) }];
  });
  return headings.map((one, i) => ({ ...one, to: (headings[i + 1]?.from ?? file.to + 1) - 1 }));
}

const filler = wordSet([
  "an and are as at be but by can could did do does for from has have how if import in is it",
  "its like my no not of on or our should so that the then there they this to was we what",
  "when which who will with would you also same expect expected",
]);

/** A text without the English words that are rare in code and yet say nothing. */
export const withoutFillerWords = (words: string): string =>
  words.replace(/\w+/g, (word) => (filler.has(word.toLowerCase()) ? "" : word));

/** BM25 of each item's text and name for `words`, from 0 to 1 for the best. */
export function scoreRelevance(
  items: readonly { readonly name: string; readonly text: string }[],
  words: string,
): readonly number[] {
  const files = items.map(({ name, text }, i) => ({
    path: String(i),
    facts: wordsOf(text),
    named: wordsOf(name),
  }));
  const ranked = rankFiles({ files, unread: 0 }, withoutFillerWords(words));
  const scores = new Map(ranked.map(({ path, score }) => [path, score / (ranked[0]?.score ?? 1)]));
  return files.map(({ path }) => scores.get(path) ?? 0);
}

/** The parts that score at least `scoreMin` of the best, the most relevant first. */
export function byRelevance(
  file: SourceFile,
  parts: readonly NamedRange[],
  words: string,
  scoreMin = 0,
): readonly NamedRange[] {
  const texts = parts.map((part) => ({ name: lastPart(part.name), text: textIn(file, part) }));
  const scores = scoreRelevance(texts, words);
  return parts
    .map((part, i) => ({ part, score: scores[i] ?? 0 }))
    .filter(({ score }) => score >= scoreMin)
    .sort((a, b) => b.score - a.score)
    .map(({ part }) => part);
}

/** Names with line ranges; where not all fit, those relevant to `words`, or else the largest. */
export function outlineOf(
  file: SourceFile,
  words: string,
  charsMax: number,
  range: LineRange = file,
): string {
  const parts = partsOf(file).filter((one) => contains(range, one));
  const entry = ({ name, from, to }: NamedRange): string =>
    `${name.replace(/^\w+(?=\.\S+$)/, "")} ${from}${to > from ? `-${to}` : ""}`;
  const heading = `Outline of ${file.path} (${file.to} lines): `;
  const largest = parts.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  const best = words === "" ? largest : byRelevance(file, largest, words);
  const count = takeFitting(best.map(entry), charsMax - heading.length - 20).length;
  if (count === 0) return "";
  const kept = best.slice(0, count).sort((a, b) => a.from - b.from);
  const more = count < parts.length ? `, and ${parts.length - count} more` : "";
  return `${heading}${kept.map(entry).join(", ")}${more}`;
}

const windowLines = 12;
const triedMax = 30;

/**
 * Adds a range for at most `costMax` characters: whole, else with its doc comment folded, else its
 * head and the symbols or lines in it that are most relevant to `words`.
 */
export function addRelevant(
  view: ExcerptView,
  file: SourceFile,
  range: LineRange,
  words: string,
  costMax: number,
): void {
  if (view.add(file, [range], costMax)) return;
  const symbol = file.symbols.find((one) => one.from === range.from && one.to === range.to);
  const code = symbol ? foldDocComment(file, symbol, 300) : [range];
  if (view.add(file, code, costMax, range)) return;
  const floor = view.room() - costMax;
  const left = (): number => view.room() - floor;
  const inner = leavesOf(file).filter((one) => one !== symbol && contains(range, one));
  const windows = code.flatMap(({ from, to }) =>
    Array.from({ length: Math.ceil((to - from + 1) / windowLines) }, (_, i) => {
      const start = from + i * windowLines;
      return { name: "", from: start, to: Math.min(to, start + windowLines - 1) };
    }),
  );
  view.add(file, [], left(), range);
  const head = windows.find(({ to }) => to >= (symbol?.declared ?? 0));
  if (head) view.addStart(file, head, left() / 2);
  const nested = symbol && inner.length === 0 ? nestedIn(file, symbol) : [];
  const best = byRelevance(file, [...inner, ...nested], words, 0.3).slice(0, triedMax);
  for (const [i, part] of best.entries()) {
    const defined = inner.find((one) => one === part);
    const own = defined ? foldDocComment(file, defined, 600) : [part];
    // Symbols on one line, as in a bundle, contain each other.
    const isDivisible = i === 0 && !contains(part, range);
    if (!view.add(file, own, left()) && isDivisible)
      addRelevant(view, file, part, words, left() / 2);
  }
  if (best.length > 0) return;
  for (const one of byRelevance(file, windows, words).slice(0, triedMax)) {
    view.add(file, [one], left());
  }
}

/** A reference to code as models write it: `path`, `path#symbol` or `path 10-80`. */
export interface CodeRef {
  readonly path: Path;
  readonly symbol: string | null;
  readonly range: LineRange | null;
}

const lineRange = /(?: lines? |[ :#])L?(\d{1,9})(?: ?([-–:]) ?L?(\d{1,9})?(?:end)?)?$/;

/** Also reads `path:10-80`, `path#L10-L80` and `path::symbol`; null without a valid path. */
export function parseRef(written: string, tree: Tree = new Map()): CodeRef | null {
  // The name of an existing file may contain what is otherwise syntax.
  const bare = written.replace(lineRange, "");
  const literal = [written, bare, bare.replace(/#[^#]*$/, "")].find((one) => findPath(tree, one));
  const text = literal ? written.slice(literal.length) : written.replace(/[`"]/g, "").trim();
  const lines = lineRange.exec(text);
  const [, name = "", member = ""] =
    /^(.*?)(?:(?:#|::)(.*))?$/s.exec(text.slice(0, lines?.index)) ?? [];
  const path = resolvePath(tree, literal ?? name.trim().replace(/^\.?\/|\/$/g, ""));
  if (path === null) return null;
  const symbol = member.replaceAll("::", ".").replace(/\(\)$/, "").trim() || null;
  if (!lines) return { path, symbol, range: null };
  const ends = [Number(lines[1]), Number(lines[3] ?? (lines[2] ? Infinity : lines[1]))];
  const range = { from: Math.max(1, Math.min(...ends)), to: Math.max(1, ...ends) };
  return { path, symbol, range };
}

/** The lines that a reference means; none where the file has no such symbol or lines. */
export function rangesOf(file: SourceFile, { symbol, range }: CodeRef): readonly LineRange[] {
  if (range) return range.from > file.to ? [] : [{ ...range, to: Math.min(range.to, file.to) }];
  if (symbol === null) return [file];
  const symbols = symbolsNamed(file, symbol);
  if (symbols.length > 0) return symbols;
  const parts = partsOf(file).filter(({ name }) => name.toLowerCase() === symbol.toLowerCase());
  return parts.length > 0 ? parts : declarationsOf(file, lastPart(symbol));
}

const declaring =
  /\b(?:def|function|func?|fn|class|const|let|var) ([\w$]+)|^[\w\s.]*?\b(\w+) ?[=:] /;

/** Finds what no grammar lists: nested functions, assigned properties, other languages. */
function declarationsOf(file: SourceFile, name: string): readonly LineRange[] {
  const at = file.lines.findIndex(
    (line) => line.includes(name) && declaring.exec(line.slice(0, 200))?.includes(name),
  );
  return at < 0 ? [] : [blockAt(file, at + 1)];
}

/** Paths by the letter pairs that they share with `wanted`; the file name counts twice. */
export function similarPaths(wanted: string, paths: Iterable<Path>): readonly Path[] {
  const [whole, name] = [similarityTo(wanted), similarityTo(fileNameOf(wanted))];
  return Array.from(paths, (path) => ({ path, score: whole(path) + name(fileNameOf(path)) }))
    .sort((a, b) => b.score - a.score)
    .map(({ path }) => path);
}

function similarityTo(wanted: string): (text: string) => number {
  const pairsOf = (text: string): ReadonlySet<string> =>
    new Set(Array.from(text, (_, i) => text.slice(i, i + 2).toLowerCase()));
  const own = pairsOf(wanted);
  return (text) => {
    const pairs = [...pairsOf(text)];
    return pairs.filter((pair) => own.has(pair)).length / (own.size + pairs.length);
  };
}
