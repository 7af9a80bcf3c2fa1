// Finds which changed lines ran. A marker before each changed statement creates a file when it
// first runs, which works under any test runner or build, and in child processes.
import type { ComparedChange, ProbeJob } from "../../languages/scripts.ts";
import {
  isComment,
  matchesSelector,
  type Marking,
  type NodePlace,
  type SyntaxNode,
  type SyntaxTree,
  type Wrapping,
} from "../../languages/syntax.ts";
import { supportOf } from "../../languages/table.ts";
import { parsedAt, type Syntax } from "../patch/syntax-port.ts";
import { textAt, withChanges, type Change, type Path, type Tree } from "../tree.ts";
import { lineRanges } from "./changed-and-slow-calls.ts";
import {
  linesAround,
  linesOfSpan,
  linesReading,
  mentionsAny,
  namesAffectedBy,
  type Lines,
} from "./surroundings.ts";

/** The changed lines of one file that nothing ran. */
export interface UnreachedLines {
  readonly path: Path;
  readonly lines: readonly number[];
}

export const unreachedText = ({ path, lines }: UnreachedLines): string =>
  `${path}:${lineRanges(lines)}`;

export interface MarkedLines {
  /** The head with markers. Every line keeps its number. */
  readonly tree: Tree;
  /** The changed lines that can run, and that markers can observe. */
  readonly lines: Lines;
  /** The same job, which then also prints the markers that ran. */
  watch<Job extends ProbeJob>(job: Job): Job;
  /**
   * The lines of which every statement ran, or some.
   * @param output of watched jobs. Join several, because each may run a part of a line.
   */
  read(output: string, statements?: "every" | "some"): Lines;
  /** The lines that `read` leaves out. */
  unreached(output: string): readonly UnreachedLines[];
  /** The file of a marker that stands in no function, and so runs when that file loads. */
  fileLoadedBy(id: number): Path | undefined;
  /** The markers that show behaviour in a child process: the top of a file only for a program. */
  readonly childMarkers: readonly number[];
  /** The same as `unreached`, but a line that runs while its module loads needs a reader. */
  uncompared(output: string): readonly UnreachedLines[];
  /** Whether any marker can show that the change took part in a result. */
  readonly holdsCode: boolean;
  /** What it means for a result that this marker ran for it. */
  effectOf(id: number): "change" | "near" | null;
  /** The markers of the changed constants and declarations that this code uses by name. */
  namedIn(code: string): readonly number[];
}

export const filePrefix = "/tmp/.quorum-ran-";
const ranMark = "@@quorum-ran ";

/** The markers of one job or result, as `read` takes them. */
export const reportOf = (ids: Iterable<number>): string => ranMark + [...ids].join(" ");

/** @param hasSurroundings also marks the code around it, for `effectOf` and `uncompared`. */
export function markLines(
  change: ComparedChange,
  syntax: Syntax,
  hasSurroundings = false,
): MarkedLines {
  const { head } = change;
  const surroundings = hasSurroundings ? findSurroundings(change, syntax) : null;
  const { tree, files, all, pathOf } = markFiles(head, syntax, [
    change.lines,
    ...(surroundings?.all ?? []),
  ]);
  const sitesAt = (lines: Lines): readonly Site[] =>
    [...lines].flatMap(([path, some]) => some.flatMap((one) => files.get(path)?.get(one) ?? []));
  const runningAt = (lines: Lines) => sitesAt(lines).filter(({ isAtLoad }) => !isAtLoad);
  const linesWhere = (holds: (sites: readonly Site[], path: Path, line: number) => boolean) =>
    [...change.lines].flatMap(([path, changed]) => {
      const lines = [...new Set(changed)].filter((line) => {
        const sites = files.get(path)?.get(line);
        return sites !== undefined && holds(sites, path, line);
      });
      return lines.length > 0 ? { path, lines: lines.toSorted((a, b) => a - b) } : [];
    });
  const asMap = (found: readonly UnreachedLines[]): Lines =>
    new Map(found.map(({ path, lines }) => [path, lines]));
  function sitesIn(output: string): ReadonlySet<Site | undefined> {
    const reports = output.split("\n").filter((line) => line.startsWith(ranMark));
    return new Set(reports.flatMap((line) => line.match(/\d+/gu) ?? []).map((id) => all[+id]));
  }
  const loaded = (surroundings?.loaded ?? []).map((one) => ({
    ...one,
    own: sitesAt(new Map([[one.path, one.lines]])),
    readers: runningAt(one.readers),
  }));
  const changed = new Set([
    ...runningAt(change.lines),
    ...loaded.flatMap(({ own, readers }) => [...own, ...readers]),
  ]);
  return {
    tree,
    lines: asMap(linesWhere(() => true)),
    holdsCode: changed.size > 0,
    fileLoadedBy: (id) => (all[id]?.isAtLoad ? pathOf.get(all[id]) : undefined),
    childMarkers: [...pathOf].flatMap(([site, path], id) =>
      !site.isAtLoad || isProgram(path, head) ? id : [],
    ),
    watch: (job) => ({
      ...job,
      // What the build or an earlier job of a workspace ran does not count.
      command:
        `rm -rf ${filePrefix}*; (${job.command}\n); code=$?; ` +
        `echo; echo ${ranMark}${filePrefix}* | sed 's|${filePrefix}||g'; exit $code`,
    }),
    read(output, statements = "every") {
      const ran = sitesIn(output);
      return asMap(linesWhere((sites) => sites[statements]((site) => ran.has(site))));
    },
    unreached(output) {
      const ran = sitesIn(output);
      return linesWhere((sites) => sites.some((site) => !ran.has(site)));
    },
    uncompared(output) {
      const ran = sitesIn(output);
      const used = loaded.filter(({ own, readers }) =>
        [...own, ...readers].some((s) => ran.has(s)),
      );
      return linesWhere((sites, path, line) => {
        const running = sites.filter(({ isAtLoad }) => !isAtLoad);
        if (running.length > 0) return running.some((site) => !ran.has(site));
        return !used.some((one) => one.path === path && one.lines.includes(line));
      });
    },
    effectOf(id) {
      const site = all[id];
      return site && changed.has(site) ? "change" : site?.isAtLoad === false ? "near" : null;
    },
    namedIn: (code) =>
      loaded.flatMap(({ names, own }) =>
        mentionsAny(code, names) ? own.map((site) => all.indexOf(site)) : [],
      ),
  };
}

/** The top of such a file is its behaviour, and not mere loading. */
export const isProgram = (path: Path, tree: Tree): boolean =>
  /(?:^|\/)(?:__main__\.py|index\.php)$/u.test(path) || !!textAt(tree, path)?.startsWith("#!");

const parseFile = (head: Tree, path: Path, syntax: Syntax) =>
  /\.d\.[cm]?ts$/u.test(path) ? null : parsedAt(head, path, syntax);

function markFiles(head: Tree, syntax: Syntax, wanted: readonly Lines[]) {
  const marked: Change[] = [];
  const files = new Map<Path, ReadonlyMap<number, readonly Site[]>>();
  const pathOf = new Map<Site, Path>();
  for (const path of new Set(wanted.flatMap((lines) => [...lines.keys()]))) {
    const [parsed, entry] = [parseFile(head, path, syntax), head.get(path)];
    if (!parsed || !entry) continue;
    const { marking } = supportOf(parsed.language);
    const lines = new Set(wanted.flatMap((one) => one.get(path) ?? []));
    const byLine = findSites(parsed, marking, [...lines]);
    if (byLine.size === 0) continue;
    const sites = [...new Set([...byLine.values()].flat())];
    const content = insertMarkers(parsed, marking, sites, pathOf.size);
    marked.push({ path, entry: { ...entry, content } });
    files.set(path, byLine);
    for (const site of sites) pathOf.set(site, path);
  }
  return { tree: withChanges(head, marked), files, all: [...pathOf.keys()], pathOf };
}

/** Changed lines that run while their module loads, and the lines that use what they define. */
interface LoadedLines {
  readonly path: Path;
  readonly lines: readonly number[];
  readonly names: ReadonlySet<string>;
  readonly readers: Lines;
}

const [loadedMax, wholeLinesMax] = [30, 600];

function findSurroundings({ head, lines: changed }: ComparedChange, syntax: Syntax) {
  const around = new Map<Path, readonly number[]>();
  const loaded: LoadedLines[] = [];
  for (const [path, lines] of changed) {
    const parsed = parseFile(head, path, syntax);
    if (!parsed) continue;
    const { marking, variation } = supportOf(parsed.language);
    const byLine = [...findSites(parsed, marking, lines)];
    const inFile = (start: number, end: number): Lines =>
      new Map([[path, linesOfSpan(parsed.text, start, end).slice(0, wholeLinesMax)]]);
    if (variation) around.set(path, linesAround(parsed, lines));
    // An import, a deletion or a data file may affect any function of the file.
    if (byLine.length === 0) {
      loaded.push({ path, lines: [], names: new Set(), readers: inFile(0, parsed.text.length) });
    }
    const atLoad = byLine.filter(([, sites]) => sites.every(({ isAtLoad }) => isAtLoad));
    const bySite = [...Map.groupBy(atLoad, ([, sites]) => sites[0]?.place.node)];
    for (const [node, own] of bySite.slice(0, loadedMax)) {
      if (!node) continue;
      const names = namesAffectedBy(parsed, node.start, node.end);
      const readers = new Map(linesReading(names, path, head));
      const inside = inFile(node.start, node.end).get(path) ?? [];
      readers.set(path, [...inside, ...(readers.get(path) ?? [])]);
      loaded.push({ path, lines: own.map(([line]) => line), names, readers });
    }
  }
  return { loaded, all: [around, ...loaded.map(({ readers }) => readers)] };
}

/** Where a marker may stand. */
interface Site extends Wrapping {
  readonly place: NodePlace;
  /** It is in no function. */
  readonly isAtLoad: boolean;
}

/** Code that runs together, and the site that shows it. A header gets its site from its body. */
interface Region {
  site: Site | null;
}

/** For each changed line with code, the sites that must all run; no entry if one is missing. */
function findSites({ root, text }: SyntaxTree, { roles }: Marking, changed: readonly number[]) {
  const starts = [0, ...[...text.matchAll(/\n/gu)].map(({ index }) => index + 1)];
  const lines = changed.map((number) => ({
    number,
    start: starts[number - 1] ?? Infinity,
    end: starts[number] ?? Infinity,
    regions: new Set<Region>(),
  }));

  const top: Region = { site: null };
  const functions = new Set<SyntaxNode>();
  const isAtLoad = ({ parent }: NodePlace): boolean =>
    parent === null || (!isFunction(parent.node) && isAtLoad(parent));
  // A decorated class has the role of a function, and a function that is an arrow's body has none.
  const isFunction = (node: SyntaxNode): boolean =>
    (functions.has(node) && node.type !== "decorated_definition") ||
    /^(?:function_definition|arrow_function)$/u.test(node.type);

  function walk(
    place: NodePlace,
    outer: Region,
    headers: readonly Region[],
    near: typeof lines,
  ): void {
    const { node } = place;
    const touched = near.filter(({ start, end }) => start < node.end && node.start < end);
    if (touched.length === 0 && headers.every(({ site }) => site)) return;
    const role = node.named
      ? roles.find(([selector]) => matchesSelector(place, selector))?.[1]
      : undefined;
    if (role === "ignored" || node.type === "ERROR") return;
    const site = typeof role === "object" ? { ...role, place, isAtLoad: isAtLoad(place) } : null;
    if (role === "function") functions.add(node);
    const region = role === undefined || role === "token" ? outer : { site };
    for (const header of headers) header.site ??= site;
    if (role === "token" || node.children.length === 0) {
      const isCode = region !== top && !punctuation.test(node.type);
      if (isCode) for (const line of touched) line.regions.add(region);
      return;
    }
    const open =
      role === "function" ? [region] : role === "header" ? [...headers, region] : headers;
    const children = node.children.filter((child) => !isComment(child));
    for (const [i, child] of children.entries()) {
      const inner = { node: child, text: text.slice(child.start, child.end), parent: place };
      walk({ ...inner, previous: children[i - 1] }, region, open, touched);
    }
  }
  walk({ node: root, text, parent: null, previous: undefined }, top, [], lines);

  return new Map(
    lines.flatMap(({ number, regions }) => {
      const sites = [...regions].map(({ site }) => site);
      return sites.length > 0 && sites.every((site) => site !== null) ? [[number, sites]] : [];
    }),
  );
}

const punctuation = /^(?:[\s()[\]{},;:]*|else|end|#\w+|MISSING)$/u;

function insertMarkers(
  { text, root }: SyntaxTree,
  marking: Marking,
  sites: readonly Site[],
  firstId: number,
): string {
  const helper = `quorumMark${firstId}`;
  const insertions = sites.flatMap(({ place, before = "", after = "", afterPrevious = "" }, i) => {
    const id = firstId + i;
    const marker = marking.marker({ id, file: `${filePrefix}${id}`, helper });
    const { start, end } = place.node;
    // At one offset, inner nodes close first, and then outer nodes open first.
    return [
      { at: end, order: -start - 1, code: after },
      { at: place.previous?.end ?? start, order: 0, code: afterPrevious },
      { at: start, order: text.length - end + 1, code: before },
    ].map((one) => ({ ...one, code: one.code.replace("@", () => marker) }));
  });
  insertions.sort((a, b) => a.at - b.at || a.order - b.order);
  const marked =
    text.slice(0, insertions[0]?.at) +
    insertions.map(({ at, code }, i) => code + text.slice(at, insertions[i + 1]?.at)).join("");
  return marking.declare?.(marked, helper, firstId + sites.length, root) ?? marked;
}
