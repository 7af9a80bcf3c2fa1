// The code that a brief refers to, for those who write the change and its tests.
import type { SymbolSpan } from "../../languages/syntax.ts";
import { languageOf, supportAt } from "../../languages/table.ts";
import { namedLikeTests } from "../red-flags/test-and-protected-paths.ts";
import { hasFolder, type Path } from "../tree.ts";
import { filesDefining } from "./code-index.ts";
import {
  contains,
  fileAt,
  foldDocComment,
  importsOf,
  isVisibleFrom,
  lastPart,
  leavesOf,
  nearestFirst,
  rateImports,
  skimFileAt,
  textIn,
  type Definition,
  type LineRange,
  type NamedRange,
  type SkimmedFile,
  type SourceFile,
  type Sources,
  type SymbolInFile,
} from "./file.ts";
import {
  addRelevant,
  byRelevance,
  outlineOf,
  parseRef,
  rangesOf,
  similarPaths,
  testsIn,
  type CodeRef,
} from "./parts.ts";
import { isDocument } from "./documents.ts";
import { isAuxiliary } from "./vendored-files.ts";
import { cutLine, oneLine, openView, sharesOf, takeFitting, type ExcerptView } from "./view.ts";

/** The path of `path`, `path#symbol` or `path 10-80`; null when it is not a valid one. */
export const refPath = (ref: string): Path | null => parseRef(ref)?.path ?? null;

interface Target {
  readonly file: SourceFile;
  /** Empty where only new symbols are named. */
  readonly ranges: readonly LineRange[];
}

/** Groups references by file, and notes those that don't exist. */
function targetsOf(
  refs: readonly string[],
  sources: Sources,
  view: ExcerptView,
): readonly Target[] {
  const parsed = refs.flatMap((ref) => parseRef(ref, sources.tree) ?? []);
  return [...new Set(parsed.map(({ path }) => path))].flatMap((path) => {
    const file = fileAt(path, sources);
    if (file === null) {
      view.note(`${path} ${absenceText(path, sources)}`);
      return [];
    }
    const resolve = (ref: CodeRef): readonly LineRange[] => {
      const found = rangesOf(file, ref);
      if (found.length > 0) return found;
      view.note(`${path} has ${ref.range ? `only ${file.to} lines` : `no ${ref.symbol} yet`}.`);
      return [];
    };
    return [{ file, ranges: [...new Set(parsed.filter((r) => r.path === path).flatMap(resolve))] }];
  });
}

function absenceText(path: Path, { tree }: Sources): string {
  if (tree.has(path)) return "is not a text file.";
  return hasFolder(tree, path)
    ? `is a folder: LIST ${path}/`
    : "is a new file: it does not exist yet.";
}

const docCharsMax = 2000;
/** Of a file that only gets a new symbol, the most similar ones are enough. */
const surroundingsCharsMax = 4000;
/** A document that changes beside code needs an edit or two, wherever they belong. */
const sideDocumentCharsMax = 2500;
/** A new entry goes to the top, and the notes of old releases say nothing about today's code. */
const changelogCharsMax = 1000;

const isChangelog = (path: string): boolean =>
  /(?:^|\/)(?:change(?:log|s)|history|news)(?:\.(?:md|rst|txt))?$/iu.test(path);

/**
 * The referenced code verbatim with its imports, then what it calls, in at most `charsMax`.
 * @param words decide which parts are shown of what doesn't fit.
 * @param around more references, for the room that the others leave. No line is shown twice.
 * @param readsOn the agent will open the files anyway, so it gets only whole definitions.
 */
export function codeExcerpts(
  refs: readonly string[],
  sources: Sources,
  words: string,
  charsMax: number,
  around: readonly string[] = [],
  readsOn = false,
): string {
  const view = openView(charsMax);
  const groups = [refs, around].map((some) => targetsOf(some, sources, view));
  const files = new Map(groups.flat().map(({ file }) => [file.path, file]));
  const hasCode = [...files.keys()].some((path) => !isDocument(path));
  for (const targets of groups) addTargets(view, targets, words, { hasCode, readsOn });
  const shown = [...files.values()].flatMap((file) =>
    leavesOf(file).flatMap((symbol) =>
      view.has(file, { from: symbol.to, to: symbol.to }) ? [{ file, symbol }] : [],
    ),
  );
  if (!readsOn) addCalled(view, shown, sources, Math.min(2500, view.room()));
  return view.text();
}

function addTargets(
  view: ExcerptView,
  targets: readonly Target[],
  words: string,
  { hasCode, readsOn }: Readonly<Record<"hasCode" | "readsOn", boolean>>,
) {
  const charsMax = view.room();
  if (!readsOn)
    for (const { file } of targets) addImports(view, file, charsMax / 5 / targets.length);
  const wanted = targets
    .flatMap(({ file, ranges }) =>
      (ranges.length > 0 ? ranges : [file]).map((range) => {
        const symbol = file.symbols.find((one) => one === range);
        const parts = symbol ? foldDocComment(file, symbol, docCharsMax) : [range];
        const size = parts.reduce((sum, part) => sum + textIn(file, part).length, 0);
        const isAside = hasCode && range === file && isDocument(file.path);
        const usual = ranges.length > 0 ? charsMax : surroundingsCharsMax;
        const most = isAside ? sideDocumentCharsMax : usual;
        // Symbols and lines were chosen with more care than whole files.
        return { file, range, parts, size, most, weight: range === file ? 1 : 3 };
      }),
    )
    .sort((a, b) => a.size / a.weight - b.size / b.weight);
  let weights = wanted.reduce((sum, { weight }) => sum + weight, 0);
  for (const { file, range, parts, most, weight } of wanted) {
    const share = Math.min(most, (view.room() * weight) / weights);
    weights -= weight;
    if (hasCode && range === file && isChangelog(file.path)) {
      view.addStart(file, file, Math.min(share, changelogCharsMax));
      continue;
    }
    if (view.add(file, parts, share, range)) continue;
    const inner = readsOn ? leavesOf(file).filter((one) => contains(range, one)) : [];
    if (inner[0]) view.add(file, [], share, range);
    else addRelevant(view, file, range, words, range === file ? share * 0.88 : share);
    // The central definition is often the longest, so it may exceed the file's share.
    for (const [i, one] of byRelevance(file, inner, words, 0.5).slice(0, 3).entries())
      view.add(file, [one], share * (i === 0 ? 2 : 0.5), range);
    if (range === file) view.note(outlineOf(file, words, share * 0.12));
  }
}

function addImports(view: ExcerptView, file: SourceFile, costMax: number): void {
  const imports = importsOf(file);
  if (view.add(file, imports, costMax)) return;
  view.addStart(file, { from: imports[0]?.from ?? 1, to: imports.at(-1)?.to ?? 0 }, costMax);
}

export interface LocatedSymbol {
  readonly file: SourceFile;
  readonly symbol: Definition;
}

const namesMax = 40;

/** Adds the functions, types and constants that symbols use: short ones whole, else signatures. */
export function addCalled(
  view: ExcerptView,
  callers: readonly LocatedSymbol[],
  sources: Sources,
  costMax: number,
): void {
  const floor = view.room() - costMax;
  const files = new Map<Path, SourceFile | null>(callers.map(({ file }) => [file.path, file]));
  const uses = callers.flatMap(({ file: { seen, symbols }, symbol: { span } }) => {
    if (seen === null) return [];
    const own = new Set(symbols.map(({ name }) => name));
    return seen.skim.uses
      .filter(({ start }) => span.start <= start && start < span.end)
      .filter(({ kind, name }) => kind !== "name" || own.has(name))
      .map(({ name, kind, start }) => {
        const receiver = /\w*(?:\.|->|::)$/.exec(seen.text.slice(Math.max(0, start - 40), start));
        return [`${seen.path}#${name}`, { name, kind, seen, receiver: receiver?.[0] }] as const;
      });
  });
  const distinct = [...new Map(uses).values()]
    .sort((a, b) => Number(b.kind === "call") - Number(a.kind === "call"))
    .slice(0, namesMax);
  const called = distinct.flatMap(({ name, seen, receiver }) => {
    const place = definitionsOf(name, seen, sources).find((one) => isMeant(one, seen, receiver));
    if (place === undefined) return [];
    const { path } = place.seen;
    const file = files.get(path) ?? fileAt(path, sources);
    files.set(path, file);
    const symbol = file?.symbols.find(({ span }) => span.start === place.symbol.start);
    if (!file || !symbol || view.has(file, { from: symbol.to, to: symbol.to })) return [];
    if (callers.some((one) => one.file === file && contains(symbol, one.symbol))) return [];
    const short = `Declared at ${path} ${symbol.from}-${symbol.to}: ${signatureOf(file, symbol)}`;
    return [{ file, symbol, short }];
  });
  let reserved = called.reduce((sum, { short }) => sum + short.length, 0);
  for (const { file, symbol, short } of called) {
    reserved -= short.length;
    const left = view.room() - floor;
    const body = { from: symbol.declared, to: symbol.to };
    if (view.add(file, [body], Math.min(600, left - reserved))) continue;
    if (short.length < left && !view.has(file, body)) view.note(short);
  }
}

/** Without types, `list.pop()` or `str(x)` must not be taken for some class's method. */
function isMeant(
  { seen, symbol }: SymbolInFile,
  from: SkimmedFile,
  receiver: string | undefined,
): boolean {
  if (seen.path !== from.path && isAuxiliary(seen.path)) return false;
  const [owner = "", member] = symbol.name.split(".");
  if (member === undefined || /[A-Z_]/.test(member)) return true;
  if (receiver === undefined) return false;
  return seen.path === from.path || ["this", "self", owner].includes(receiver.replace(/\W+/, ""));
}

function signatureOf({ seen }: SourceFile, { span }: Definition): string {
  return seen ? [declarationLine(seen, span), docLine(seen, span)].filter(Boolean).join(" — ") : "";
}

const valueCharsMax = 100;

/** The signature of a symbol on one line; a short variable with its value. */
function declarationLine(seen: SkimmedFile, symbol: SymbolSpan): string {
  const text = seen.text.slice(symbol.start, symbol.end);
  const value = text.slice(Math.max(0, text.indexOf(symbol.signature)));
  const short = symbol.kind === "variable" && value.length <= valueCharsMax;
  return cutLine((short ? value : symbol.signature).replace(/\s+/g, " ").trim(), 600);
}

/** What a doc comment or docstring says first, without its marks; "" when there is none. */
export function docLine(seen: SkimmedFile, symbol: SymbolSpan): string {
  const text = seen.text.slice(symbol.start, symbol.end);
  const at = Math.max(0, text.indexOf(symbol.signature));
  const above = text.slice(0, at).split("\n");
  const lines = above.map((line) => line.replace(/^[\s/*#!-]+|(?<![\s*/])[\s*/]+$/g, ""));
  const said = lines.find((line) => /\p{L}/u.test(line) && !/^[@[]/.test(line));
  const body = text.slice(at + symbol.signature.length);
  return oneLine(said ?? docstring.exec(body)?.[1] ?? "");
}

/** A docstring is the first line of the body. */
const docstring = /^\s*[rRuU]?(?:"""|'''|")\s*([^\n"]*)/;

/** Declarations with the first line of their doc comments, without bodies, within `charsMax`. */
export function signaturesText(
  refs: readonly string[],
  sources: Sources,
  charsMax: number,
): string {
  const view = openView(charsMax);
  const lists = targetsOf(refs, sources, view).flatMap(({ file, ranges }) => {
    const rows = file.symbols
      .filter((one) => ranges.some(({ from, to }) => from <= one.to && one.from <= to))
      .map((one) => `${one.name.includes(".") ? "  " : ""}${signatureOf(file, one)}`);
    const more = `[more in ${file.path}]`;
    return rows.length > 0 ? [{ rows: [`Signatures in ${file.path}:`, ...rows], more }] : [];
  });
  const needs = lists.map(({ rows, more }) => [...rows, more, ""].join("  ").length);
  const shares = sharesOf(needs, view.room());
  for (const [i, { rows, more }] of lists.entries()) {
    const kept = takeFitting(rows, (shares[i] ?? 0) - more.length - 1);
    view.note((kept.length < rows.length ? [...kept, more] : rows).join("\n"));
  }
  return view.text();
}

const noUnit = { files: [], outdated: [] };

/**
 * Of each test file its imports and helpers, the tests most relevant to `words` and its last
 * lines; for a new file the beginning of its nearest neighbour. At most `charsMax`.
 * @param unit a test that is named after the code that it changes, or is outdated, comes first.
 */
export function testExcerpts(
  refs: readonly string[],
  sources: Sources,
  words: string,
  charsMax: number,
  unit: { readonly files: readonly string[]; readonly outdated: readonly string[] } = noUnit,
): string {
  const view = openView(charsMax);
  const subjects = unit.files.flatMap((ref) => parseRef(ref)?.symbol ?? []).map(lastPart);
  const targets = targetsOf(refs, sources, view).toSorted((a, b) => a.file.to - b.file.to);
  const added = refs.flatMap((ref) => refPath(ref) ?? []).filter((path) => !sources.tree.has(path));
  for (const path of new Set(added)) {
    const file = neighbourOf(path, sources);
    if (file === null || !view.note(`${file.path} is shown as an example for ${path}.`)) continue;
    const share = Math.min(2500, charsMax / (targets.length + added.length));
    view.addStart(file, { from: importsOf(file)[0]?.from ?? 1, to: file.to }, share);
  }
  const wanted = targets.flatMap((target, i) => {
    const tests = addTests(
      view,
      target,
      { words, subjects, outdated: unit.outdated },
      view.room() / (targets.length - i),
    );
    return tests.map((test) => ({ file: target.file, test }));
  });
  for (const { file, test } of wanted) view.add(file, [test]);
  return view.text();
}

function neighbourOf(path: Path, sources: Sources): SourceFile | null {
  const named = namedLikeTests(sources.tree);
  const testsBelow = (folder: string): readonly Path[] =>
    named.filter((one) => one.startsWith(folder) && sources.isTest(one));
  const isAlike = (one: Path): boolean => lastPart(one) === lastPart(path);
  const folders = [...path.matchAll(/\//gu)].map(({ index }) => path.slice(0, index + 1));
  // The nearest lies in the deepest folder that has any, so the others need no ranking.
  const hasAlike = (folder: string): boolean =>
    named.some((one) => one.startsWith(folder) && isAlike(one) && sources.isTest(one));
  const tests = testsBelow(folders.findLast(hasAlike) ?? "");
  const alike = tests.filter(isAlike);
  const code = alike.length > 0 ? alike : tests.filter((one) => languageOf(one));
  const folder = nearestFirst(code, path)[0]?.replace(/[^/]*$/, "") ?? "";
  const near = code.filter((one) => one.startsWith(folder));
  const files = similarPaths(path, near)
    .slice(0, 3)
    .flatMap((one) => fileAt(one, sources) ?? []);
  return files.find((file) => testsIn(file).length > 0) ?? files[0] ?? null;
}

/** Neighbours show the style and the place for new cases; more of them add only cost. */
const testsMax = 2;

interface Topic {
  readonly words: string;
  /** Names of the symbols that change. */
  readonly subjects: readonly string[];
  readonly outdated: readonly string[];
}

/** Outdated tests, then those named after a subject, or else those most about the words. */
function testsAbout(
  file: SourceFile,
  tests: readonly NamedRange[],
  { words, subjects, outdated }: Topic,
) {
  const bare = (name: string) => name.toLowerCase().replace(/^test|[\W_]/gu, "");
  const titles = outdated.map((one) => bare(one.split(/::| > /u).at(-1) ?? "")).filter(Boolean);
  const old = tests.filter(({ name }) => titles.some((title) => bare(name).endsWith(title)));
  const own = tests.filter(({ name }) =>
    subjects.some((one) => bare(name.split(" ").at(-1) ?? "") === bare(one)),
  );
  return [
    ...old,
    ...(own.length > 0 ? own : byRelevance(file, tests, words, 0.4).slice(0, testsMax)),
  ];
}

/** The line that opens a test's body: the last one at its indentation that opens a block. */
function bodyStart(file: SourceFile, test: LineRange): number {
  const lines = textIn(file, test).split("\n");
  const indent = lines[0]?.search(/\S/u);
  const at = lines.findLastIndex((line) => line.search(/\S/u) === indent && /[:{]$/u.test(line));
  return test.from + Math.max(0, at);
}

/** Returns the tests worth showing, which may fit into room that other files leave. */
function addTests(
  view: ExcerptView,
  { file, ranges }: Target,
  topic: Topic,
  costMax: number,
): LineRange[] {
  if (view.add(file, [file], Math.min(3000, costMax))) return [];
  const floor = view.room() - costMax;
  const left = (): number => view.room() - floor;
  const all = testsIn(file);
  addImports(view, file, costMax / 3);
  view.add(file, [{ from: Math.max(1, file.to - 5), to: file.to }], left() / 2);
  const tests = all.filter((one, i) => (all[i + 1]?.from ?? Infinity) > one.to);
  if (tests.length === 0) {
    addRelevant(view, file, file, topic.words, left());
    return [];
  }
  const groups = all.filter((one, i) => (all[i + 1]?.from ?? Infinity) <= one.to);
  const groupsOf = (test: LineRange) => groups.filter((group) => contains(group, test));
  const titled = tests.map((test) => ({
    ...test,
    name: [...groupsOf(test), test].map(({ name }) => name.replaceAll(".", " ")).join(" "),
  }));
  const relevant = testsAbout(file, titled, topic);
  const named = ranges.filter((range) => range !== file);
  const best = [...named, ...(relevant.length > 0 ? relevant : tests.slice(-2))];
  for (const [i, test] of best.entries()) {
    const openings = groupsOf(test).map(({ from }) => ({ from, to: from }));
    if (!view.add(file, [...openings, test], left())) {
      if (i > 0) continue;
      const last = (line: number) => ({ from: Math.max(test.from, line - 7), to: line });
      view.add(file, [...openings, last(test.to)], left());
      // New rows go at the end of a table, which stands above the body.
      view.add(file, [last(bodyStart(file, test))], left() / 2);
      view.addStart(file, test, left() * 0.6);
    }
    const used = new Set(textIn(file, test).match(/[\w$]+/g));
    // Members of other classes only share a name with what the test uses.
    const near = file.symbols.filter(
      (one) => !one.name.includes(".") || groupsOf(test).some((group) => contains(group, one)),
    );
    for (const helper of near.filter(({ name }) => used.has(lastPart(name)))) {
      view.add(file, [helper], left() / 2);
    }
    // Set-up and tables of cases stand between the start of a group and its first test.
    for (const { from } of groupsOf(test).toReversed()) {
      const to = (all.find((one) => one.from > from)?.from ?? from) - 1;
      if (!view.add(file, [{ from, to }], left() / 2) && i === 0) {
        view.addStart(file, { from, to }, left() / 3);
      }
    }
    const head = { from: importsOf(file)[0]?.from ?? 1, to: (all[0]?.from ?? 1) - 1 };
    if (i === 0) view.addStart(file, head, left() / 3);
  }
  return best;
}

// Where the names that code uses are defined, as far as names and imports tell.

/** A name with more definitions than this, none of them imported, may mean anything. */
const unsureMax = 3;
const lookedAtMax = 6;
const perNameMax = 2;

/**
 * Definitions of a name used at `from`: of the same file, else of the nearest file that it imports,
 * else of its folder, else any when there are at most three; of other files only what they export.
 * At most two; tests define nothing.
 */
export function definitionsOf(
  name: string,
  from: SkimmedFile,
  sources: Sources,
): readonly SymbolInFile[] {
  const own = symbolsEndingIn(from, name);
  if (own.length > 0) return own.slice(0, perNameMax);
  const paths = filesDefining(sources.index, name).filter(
    (path) =>
      path !== from.path && !sources.isTest(path) && supportAt(path) === supportAt(from.path),
  );
  const known = rateImports(from);
  const rated = paths.map((path) => ({ path, much: known(path) }));
  const most = Math.max(0, ...rated.map(({ much }) => much));
  const likely = rated.filter(({ much }) => much === most).map(({ path }) => path);
  const sure = most > 0;
  if (!sure && likely.length > unsureMax) return [];
  const near = nearestFirst(likely, from.path).slice(0, lookedAtMax);
  const found = near.map((path) => {
    const seen = skimFileAt(path, sources);
    return seen === null
      ? []
      : symbolsEndingIn(seen, name).filter((one) => isVisibleFrom(from, one));
  });
  const first = found.find((places) => places.length > 0) ?? [];
  return (sure ? first : found.flat()).slice(0, perNameMax);
}

/** Symbols of a file by their last part, top-level ones first. */
function symbolsEndingIn(seen: SkimmedFile, name: string): readonly SymbolInFile[] {
  const found = seen.skim.symbols.filter((s) => lastPart(s.name) === name);
  return found
    .sort((a, b) => a.name.length - b.name.length || a.start - b.start)
    .map((symbol) => ({ seen, symbol }));
}
