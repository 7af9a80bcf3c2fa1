// Finds which changed lines ran. A marker before each changed statement creates a file when it
// first runs, which works under any test runner or build, and in child processes.
import type { ComparedChange, ProbeJob } from "../../languages/scripts.ts";
import {
  isComment,
  matchesSelector,
  type Marking,
  type NodePlace,
  type SyntaxTree,
  type Wrapping,
} from "../../languages/syntax.ts";
import { supportOf } from "../../languages/table.ts";
import type { Syntax } from "../patch/syntax-port.ts";
import { textAt, withChanges, type Change, type Path, type Tree } from "../tree.ts";
import { lineRanges } from "./changed-and-slow-calls.ts";

type Lines = ReadonlyMap<Path, readonly number[]>;

/** The changed lines of one file that nothing ran. */
export interface UnreachedLines {
  readonly path: Path;
  readonly lines: readonly number[];
}

export const unreachedText = ({ path, lines }: UnreachedLines): string =>
  `${path}:${lineRanges(lines)}`;

interface MarkedLines {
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
}

export const filePrefix = "/tmp/.quorum-ran-";
export const ranMark = "@@quorum-ran ";

export function markLines(change: ComparedChange, syntax: Syntax): MarkedLines {
  const { head } = change;
  const marked: Change[] = [];
  const files = new Map<Path, ReadonlyMap<number, readonly Site[]>>();
  const all: Site[] = [];
  const loading = new Map<Site | undefined, Path>();
  for (const [path, changed] of change.lines) {
    const [language, text, entry] = [syntax.languageOf(path), textAt(head, path), head.get(path)];
    const parsed = language && text !== null && syntax.parse(language, text);
    if (!parsed || !entry || /\.d\.[cm]?ts$/u.test(path)) continue;
    const { marking } = supportOf(parsed.language);
    const byLine = findSites(parsed, marking, changed);
    if (byLine.size === 0) continue;
    const sites = [...new Set([...byLine.values()].flat())];
    const content = insertMarkers(parsed, marking, sites, all.length);
    marked.push({ path, entry: { ...entry, content } });
    files.set(path, byLine);
    all.push(...sites);
    for (const site of sites) if (!isInFunction(site.place, marking)) loading.set(site, path);
  }
  const tree = withChanges(head, marked);
  const linesWhere = (
    holds: (site: Site) => boolean,
    statements: "every" | "some" = "every",
  ): Lines =>
    new Map(
      [...files].flatMap(([path, byLine]) => {
        const lines = [...byLine]
          .filter(([, sites]) => sites[statements](holds))
          .map(([line]) => line);
        return lines.length > 0 ? [[path, lines.toSorted((a, b) => a - b)] as const] : [];
      }),
    );
  function sitesIn(output: string): ReadonlySet<Site | undefined> {
    const reports = output.split("\n").filter((line) => line.startsWith(ranMark));
    return new Set(reports.flatMap((line) => line.match(/\d+/gu) ?? []).map((id) => all[+id]));
  }
  return {
    tree,
    lines: linesWhere(() => true),
    fileLoadedBy: (id) => loading.get(all[id]),
    watch: (job) => ({
      ...job,
      // What the build or an earlier job of a workspace ran does not count.
      command:
        `rm -rf ${filePrefix}*; (${job.command}\n); code=$?; ` +
        `echo; echo ${ranMark}${filePrefix}* | sed 's|${filePrefix}||g'; exit $code`,
    }),
    read(output, statements) {
      const ran = sitesIn(output);
      return linesWhere((site) => ran.has(site), statements);
    },
    unreached(output) {
      const ran = sitesIn(output);
      return [...linesWhere((site) => !ran.has(site), "some")].map(([path, lines]) => ({
        path,
        lines,
      }));
    },
  };
}

/** Where a marker may stand. */
interface Site extends Wrapping {
  readonly place: NodePlace;
}

function isInFunction({ parent }: NodePlace, marking: Marking): boolean {
  if (!parent) return false;
  const role = marking.roles.find(([selector]) => matchesSelector(parent, selector))?.[1];
  return role === "function" || isInFunction(parent, marking);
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
    const site = typeof role === "object" ? { ...role, place } : null;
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
