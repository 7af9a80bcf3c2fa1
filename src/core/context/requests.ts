// Look-ups that a model asks for in plain text: reading, searching and listing, answered from the
// tree within a size limit.
import { languageOf } from "../../languages/table.ts";
import { openPrompts } from "../text/templates.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import { filesDefining } from "./code-index.ts";
import {
  contains,
  fileAt,
  foldDocComment,
  lastPart,
  symbolsNamed,
  textIn,
  type LineRange,
  type SourceFile,
  type Sources,
} from "./file.ts";
import { outlineOf, parseRef, rangesOf, similarPaths } from "./parts.ts";
import { isAuxiliary, isVendored } from "./vendored-files.ts";
import { cutLine, headingOf, openView, sharesOf, shortenLine, takeFitting } from "./view.ts";

const prompts = openPrompts("src/core/context/requests.yaml");

const requestsMax = 8;
/** A common word matches without end, and every result is sent again with each later call. */
const matchesCharsMax = 3000;

/** What a prompt says about look-ups. */
export const requestForm = prompts("requestForm");

const bullet = /^(?:[-*+•>]|\d+[.)]) +/;
const requestLine = /^([`*]{0,3})(READ|SYMBOL|FIND|LIST)([`*:]*)(?: (.*))?$/;

/** The first 8 distinct request lines of a reply, without their Markdown. */
export function readRequests(reply: string): readonly string[] {
  const requests = reply.split("\n").flatMap((line) => {
    const [, opened = "", verb, closed = "", rest = ""] =
      requestLine.exec(line.trim().replace(bullet, "")) ?? [];
    if (verb === undefined || line.length > 600) return [];
    const end = opened === "" || closed.includes(opened) ? -1 : rest.indexOf(opened);
    const text = (end < 0 ? rest : rest.slice(0, end)).trim();
    const argument =
      verb === "FIND"
        ? text.replace(/(^| IN )`([^`]+)`(?=$| IN )/g, "$1$2")
        : text.replaceAll("`", "").replace(/ +(?:\(.*\)|(?:#|\/\/|[-–—]) \D.*)$/, "");
    if (argument.startsWith("= ") && verb !== "FIND") return [];
    return argument === "" && verb !== "LIST" ? [] : [`${verb} ${argument || "."}`];
  });
  return [...new Set(requests)].slice(0, requestsMax);
}

/** Writes the result of a request in at most so many characters. */
type Rendering = (charsMax: number) => string;

/** Results in order, together at most `charsMax`; a request that fails gets a sentence. */
export function lookUp(requests: readonly string[], sources: Sources, charsMax: number): string {
  const results = requests.map((request) => {
    const result = answerRequest(request, sources);
    return { request, result, whole: result(charsMax) };
  });
  const needs = results.map(({ whole }) => whole.length || charsMax);
  const shares = sharesOf(needs, charsMax - 2 * (requests.length - 1));
  return results
    .flatMap(({ request, result, whole }, i) => {
      const share = shares[i] ?? 0;
      const texts = [whole.length <= share ? whole : result(share), `[not shown: ${request}]`];
      return texts.find((text) => text !== "" && text.length <= share) ?? [];
    })
    .join("\n\n");
}

function answerRequest(request: string, sources: Sources): Rendering {
  const [verb, ...rest] = request.split(" ");
  const argument = rest.join(" ").trim();
  if (verb === "READ") return answerRead(argument, sources);
  if (verb === "LIST") return answerList(argument, sources);
  if (verb === "FIND") return answerFind(argument, sources);
  if (verb === "SYMBOL") return answerSymbol(argument.replace(/\(\)$/, ""), sources);
  return () => `Not a request: ${shortenLine(request)}`;
}

function answerMissing(name: string, { tree }: Sources): Rendering {
  const nearest = similarPaths(name, tree.keys()).slice(0, 3).join(", ");
  return () => `${shortenLine(name)} does not exist.${nearest && ` Nearest: ${nearest}`}`;
}

function answerRead(argument: string, sources: Sources): Rendering {
  const ref = parseRef(argument, sources.tree);
  if (ref === null || !sources.tree.has(ref.path)) return answerList(argument, sources);
  const file = fileAt(ref.path, sources);
  if (file === null) return () => `${ref.path} is not a text file.`;
  const ranges = rangesOf(file, ref);
  const [first] = ranges;
  return (charsMax) => {
    if (first === undefined) {
      if (ref.range) return `${file.path} has only ${file.to} lines.`;
      const said = `${file.path} has no symbol ${ref.symbol}.\n`;
      const room = Math.min(1000, charsMax - said.length);
      return (said + outlineOf(file, ref.symbol ?? "", room)).trim();
    }
    if (ref.range && first.from === first.to) {
      const heading = headingOf(file, first);
      return `${heading}\n${cutLine(textIn(file, first), charsMax - heading.length - 45)}`;
    }
    const places = ranges.map((range) => ({ file, range }));
    return showRanges(places, charsMax, ref.range !== null);
  };
}

/** @param exact lines were asked for by number: nothing is folded or replaced by an outline. */
function showRanges(
  places: readonly { readonly file: SourceFile; readonly range: LineRange }[],
  charsMax: number,
  exact: boolean,
): string {
  const view = openView(charsMax, "READ ");
  const large = places.filter(
    ({ file, range }) => !view.add(file, [range], charsMax / places.length),
  );
  for (const [i, { file, range }] of large.entries()) {
    const share = view.room() / (large.length - i);
    if (view.add(file, [range], share)) continue;
    const own = file.symbols.find((one) => one === range);
    const outlined = !exact && (range === file || own?.span.kind === "class");
    if (outlined && view.note(outlineOf(file, "", share * 0.75, range))) {
      view.addStart(file, range, Math.min(1000, share / 4));
      continue;
    }
    const floor = view.room() - share;
    view.add(file, [], share, range);
    for (const part of own ? foldDocComment(file, own, 300) : [range]) {
      view.addStart(file, part, view.room() - floor);
    }
  }
  return view.text();
}

function answerSymbol(name: string, sources: Sources): Rendering {
  if (/\/|\.\w+#/.test(name)) return answerRead(name, sources);
  const dotted = name.replace(/::|\b#/g, ".");
  const word = lastPart(dotted);
  const owners = new Set(filesDefining(sources.index, dotted.split(".").at(-2) ?? word));
  const all = sourceFirst(filesDefining(sources.index, word), sources)
    .toSorted((a, b) => Number(owners.has(b)) - Number(owners.has(a)))
    .slice(0, 4)
    .flatMap((path) => fileAt(path, sources) ?? [])
    .flatMap((file) => symbolsNamed(file, dotted).map((range) => ({ file, range })));
  const exact = all.filter(({ range }) => range.name === dotted);
  const places = (exact.length > 0 ? exact : all).slice(0, 4);
  const uses = matchesOf(word, sources.tree.keys(), sources, (line, at, path) => {
    const here = { from: at, to: at };
    if (places.some(({ file, range }) => file.path === path && contains(range, here))) return false;
    return /[^\w$]/.test(word) || line.split(/[^\w$]+/).includes(word);
  });
  return (charsMax) => {
    const room = Math.min(matchesCharsMax / 2, charsMax * (places.length > 0 ? 0.3 : 0.7));
    const used = `Uses of ${word}:\n${showMatches(word, uses, room) || "none"}`;
    if (places.length === 0) return `No definition of ${name} was found.\n${used}`;
    return `${showRanges(places, charsMax - used.length - 1, false)}\n${used}`;
  };
}

/** A file or folder, "" for the root, with a range of its lines or entries. */
function scopeOf(
  text: string,
  { tree }: Sources,
): { readonly name: string; readonly range: LineRange } {
  const root = /^\.?\/?(?= |$)/;
  const ref = parseRef(text.replace(root, "root"), tree);
  const name = root.test(text) ? "" : (ref?.path ?? text.replace(/\/$/, ""));
  return { name, range: ref?.range ?? { from: 1, to: Infinity } };
}

function answerFind(argument: string, sources: Sources): Rendering {
  const [, before, where = ""] = /^(.+) IN (.+)$/.exec(argument) ?? [];
  const { name, range } = scopeOf(where, sources);
  const paths = pathsUnder(sources.tree, name);
  // `IN` may be part of the text, as in SQL.
  const scoped = before !== undefined && paths.length > 0;
  const search = (text: string) =>
    scoped
      ? matchesOf(text, paths, sources, (_, at) => range.from <= at && at <= range.to)
      : matchesOf(text, sources.tree.keys(), sources);
  const written = scoped ? before : argument;
  for (const text of new Set([written, written.replace(/^(["'])(.+)\1$/, "$2")])) {
    const matches = search(text);
    if (matches.length === 0) continue;
    const heading = `FIND ${argument}\n`;
    return (charsMax) =>
      heading + showMatches(text, matches, Math.min(matchesCharsMax, charsMax - heading.length));
  }
  if (!scoped && /^[\w./-]+$/.test(where)) return answerMissing(name, sources);
  return () => `FIND ${argument}\nNo matches (the search is literal and case-sensitive).`;
}

function answerList(argument: string, sources: Sources): Rendering {
  const { name, range } = scopeOf(argument, sources);
  const paths = pathsUnder(sources.tree, name);
  if (paths.length === 0) return answerMissing(name || ".", sources);
  if (paths[0] === name) return () => `${name} is a file: READ ${name}`;
  const entries = entriesOf(paths, name).slice(range.from - 1, range.to);
  const heading = `LIST ${name || "."}/`;
  return (charsMax) => {
    const kept = takeFitting(entries, charsMax - 2 * heading.length - 30);
    const rest = `${range.from + kept.length}-${range.from + entries.length - 1}`;
    const more = kept.length < entries.length ? [`[not shown: ${heading} ${rest}]`] : [];
    return [heading, ...kept, ...more].join("\n");
  };
}

// Searches and listings show source first, then tests, then the rest.

/** 0 for source, 1 for tests, 2 for the rest, 3 for what is vendored or built. */
export function tierOf(path: Path, sources: Sources): number {
  if (isVendored(path)) return 3;
  if (languageOf(path) === null) return 2;
  if (sources.isTest(path)) return 1;
  return isAuxiliary(path) ? 2 : 0;
}

/** Paths by tier, otherwise in the order given. */
const sourceFirst = (paths: Iterable<Path>, sources: Sources): readonly Path[] =>
  Array.from(paths, (path) => ({ path, tier: tierOf(path, sources) }))
    .sort((a, b) => a.tier - b.tier)
    .map(({ path }) => path);

/** The file of that name or the files in that folder; all files for "". */
export const pathsUnder = (tree: Tree, name: string): readonly Path[] =>
  [...tree.keys()].filter((path) => name === "" || path === name || path.startsWith(`${name}/`));

/** What a folder holds directly: folders, which end in `/`, before files. */
export function entriesOf(paths: readonly Path[], folder: string): readonly string[] {
  const start = folder === "" ? 0 : folder.length + 1;
  const names = new Set(paths.map((path) => path.slice(start).replace(/\/.*/, "/")));
  return [...names].sort().sort((a, b) => Number(b.endsWith("/")) - Number(a.endsWith("/")));
}

interface Matches {
  readonly path: Path;
  readonly lines: readonly { readonly at: number; readonly text: string }[];
}

/** The lines that hold a literal text and that `keep` accepts, by file. */
function matchesOf(
  sought: string,
  paths: Iterable<Path>,
  sources: Sources,
  keep: (line: string, at: number, path: Path) => boolean = () => true,
): readonly Matches[] {
  return sourceFirst(paths, sources).flatMap((path) => {
    const content = textAt(sources.tree, path) ?? "";
    if (!content.includes(sought)) return [];
    const lines = content
      .split("\n")
      .flatMap((text, i) =>
        text.includes(sought) && keep(text, i + 1, path) ? [{ at: i + 1, text }] : [],
      );
    return lines.length > 0 ? [{ path, lines }] : [];
  });
}

const fileCharsMin = 350;

/** Numbered matches within `charsMax`, with the requests for those that don't fit. */
function showMatches(sought: string, all: readonly Matches[], charsMax: number): string {
  const whole = all.slice(0, 40).map((one) => showFile(sought, one, charsMax));
  if (whole.length === all.length && whole.join("\n").length <= charsMax) return whole.join("\n");
  const room = charsMax * 0.8;
  const starts = whole.map((text) => text.slice(0, fileCharsMin));
  const count = Math.max(1, takeFitting(starts, room).length);
  const needs = whole.slice(0, count).map((text) => text.length);
  const shares = sharesOf(needs, room - count);
  const shown = all.slice(0, count).map((one, i) => showFile(sought, one, shares[i] ?? 0));
  const [next, ...rest] = all.slice(count).map(({ path }) => path);
  if (next === undefined) return shown.join("\n");
  const text = `${shown.join("\n")}\n[${rest.length + 1} more files: FIND ${sought} IN ${next}]`;
  const others = takeFitting(rest.slice(0, 10), charsMax - text.length - 10);
  return others.length > 0 ? `${text} Then: ${others.join(", ")}` : text;
}

function showFile(sought: string, { path, lines }: Matches, charsMax: number): string {
  const rows = lines
    .slice(0, 200)
    .map(({ at, text }) => `${at}: ${clipAroundMatch(text.trim(), sought)}`);
  const whole = [path, ...rows].join("\n");
  if (rows.length === lines.length && whole.length <= charsMax) return whole;
  const kept = takeFitting(rows, charsMax - 2 * path.length - sought.length - 40);
  const rest = `${path} ${lines[kept.length]?.at}-${lines.at(-1)?.at}`;
  const more = `[${lines.length - kept.length} more: FIND ${sought} IN ${rest}]`;
  return [path, ...kept, more].join("\n");
}

function clipAroundMatch(line: string, sought: string): string {
  const from = line.length <= 160 ? 0 : Math.max(0, line.indexOf(sought) - 60);
  const part = line.slice(from, from + 160).replace(/\p{Cs}/gu, "");
  return `${from > 0 ? "[…]" : ""}${part}${from + 160 < line.length ? "[…]" : ""}`;
}
