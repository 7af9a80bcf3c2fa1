// Searches and listings of a tree: source first, then tests, then the rest.
import { languageOf } from "../../languages/table.ts";
import { textAt, type Path, type Tree } from "../tree.ts";
import type { Sources } from "./look.ts";
import { isAuxiliary, isVendored } from "./places.ts";
import { fitting, sharesOf } from "./view.ts";

/** 0 for source, 1 for tests, 2 for the rest, 3 for what is vendored or built. */
export function tierOf(path: Path, sources: Sources): number {
  if (isVendored(path)) return 3;
  if (languageOf(path) === null) return 2;
  if (sources.isTest(path)) return 1;
  return isAuxiliary(path) ? 2 : 0;
}

/** Paths by tier, otherwise in the order given. */
export const sourceFirst = (paths: Iterable<Path>, sources: Sources): readonly Path[] =>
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
export function matchesOf(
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
export function showMatches(sought: string, all: readonly Matches[], charsMax: number): string {
  const whole = all.slice(0, 40).map((one) => showFile(sought, one, charsMax));
  if (whole.length === all.length && whole.join("\n").length <= charsMax) return whole.join("\n");
  const room = charsMax * 0.8;
  const starts = whole.map((text) => text.slice(0, fileCharsMin));
  const count = Math.max(1, fitting(starts, room).length);
  const needs = whole.slice(0, count).map((text) => text.length);
  const shares = sharesOf(needs, room - count);
  const shown = all.slice(0, count).map((one, i) => showFile(sought, one, shares[i] ?? 0));
  const [next, ...rest] = all.slice(count).map(({ path }) => path);
  if (next === undefined) return shown.join("\n");
  const text = `${shown.join("\n")}\n[${rest.length + 1} more files: FIND ${sought} IN ${next}]`;
  const others = fitting(rest.slice(0, 10), charsMax - text.length - 10);
  return others.length > 0 ? `${text} Then: ${others.join(", ")}` : text;
}

function showFile(sought: string, { path, lines }: Matches, charsMax: number): string {
  const rows = lines.slice(0, 200).map(({ at, text }) => `${at}: ${around(text.trim(), sought)}`);
  const whole = [path, ...rows].join("\n");
  if (rows.length === lines.length && whole.length <= charsMax) return whole;
  const kept = fitting(rows, charsMax - 2 * path.length - sought.length - 40);
  const rest = `${path} ${lines[kept.length]?.at}-${lines.at(-1)?.at}`;
  const more = `[${lines.length - kept.length} more: FIND ${sought} IN ${rest}]`;
  return [path, ...kept, more].join("\n");
}

function around(line: string, sought: string): string {
  const from = line.length <= 160 ? 0 : Math.max(0, line.indexOf(sought) - 60);
  const part = line.slice(from, from + 160).replace(/\p{Cs}/gu, "");
  return `${from > 0 ? "[…]" : ""}${part}${from + 160 < line.length ? "[…]" : ""}`;
}
