// The edits that turn one tree into another. They are as small as they can be, because they are
// applied again to a base that has moved, and together with the edits of other agents.
import { fileNameOf, isSameEntry, textAt, type Entry, type Path, type Tree } from "../tree.ts";
import { applyEdits, isScript, plainText } from "./apply.ts";
import { findReplacements, linesOf } from "./diff.ts";
import { hashContent, putEntry, type Edit } from "./edit.ts";

/** Each hunk costs a pass over its file, so a longer text is replaced as a whole. */
const hunkedCharsMax = 2 * 1024 * 1024;
/** With more pairs of a removed and an added file, only unchanged files are found as moved. */
const comparedPairsMax = 10_000;

/** Applied to `before`, the edits give exactly `after`, modes and line endings included. */
export function editsBetween(before: Tree, after: Tree): readonly Edit[] {
  const removed = [...before.keys()].filter((path) => !after.has(path)).sort();
  const written = [...after]
    .filter(([path, entry]) => !isSameEntry(before.get(path), entry))
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const added = new Map(written.filter(([path]) => !before.has(path)));
  const sources = findMoves(before, removed, added);
  const moved = new Set(sources.values());
  return [
    ...removed.filter((path) => !moved.has(path)).map((path): Edit => ({ kind: "delete", path })),
    ...written.flatMap(([path, entry]): readonly Edit[] => {
      const from = sources.get(path);
      const edits = editFile(path, before.get(from ?? path), entry);
      if (from === undefined) return edits;
      return [{ kind: "copy", path, from }, { kind: "delete", path: from }, ...edits];
    }),
  ];
}

function editFile(path: Path, old: Entry | undefined, now: Entry): readonly Edit[] {
  if (isSameEntry(old, now)) return [];
  const whole = [putEntry(path, old, now)];
  const { mode, content } = now;
  if (mode !== "100644" && mode !== "100755") return whole;
  const setMode: Edit = { kind: "mode", path, mode };
  if (old && old.mode !== "100644" && old.mode !== "100755") return whole;
  if (old && isSameEntry({ ...old, mode }, now)) return [setMode];
  if (typeof content !== "string" || content.includes("\0")) return whole;
  if (now.encoding && !old?.encoding) return whole;
  if (!old) {
    // A new script would otherwise get the mode of its neighbours.
    const statesMode = mode === "100755" || isScript(content);
    return [{ kind: "create", path, text: content }, ...(statesMode ? [setMode] : [])];
  }
  if (typeof old.content !== "string") return whole;
  if (Math.max(old.content.length, content.length) > hunkedCharsMax) return whole;
  const tree = new Map([[path, old]]);
  const hunks = [...editsForText(tree, path, content), ...(old.mode === mode ? [] : [setMode])];
  // Hunks keep a file's encoding, line endings and byte order mark, so they cannot change those.
  const applied = applyEdits(tree, hunks);
  return applied.ok && isSameEntry(applied.value[0]?.entry ?? undefined, now) ? hunks : whole;
}

/** The old path of each added file that shares at least half of its text with a removed one. */
export function findMoves(
  before: Tree,
  removed: readonly Path[],
  added: Tree,
): ReadonlyMap<Path, Path> {
  if (removed.length * added.size > comparedPairsMax) return findExactMoves(before, removed, added);
  const lines = (tree: Tree, path: Path) => new Set(linesOf(textAt(tree, path) ?? ""));
  const targets = [...added].map(([to, entry]) => ({ to, entry, lines: lines(added, to) }));
  const pairs = removed.flatMap((from) => {
    const [old, oldLines] = [before.get(from), lines(before, from)];
    return targets.flatMap(({ to, entry, lines: newLines }) => {
      const isSame = isSameEntry(old, entry);
      const share = isSame ? 1 : shareInCommon(oldLines, newLines);
      if (share < 0.5) return [];
      const keepsName = fileNameOf(from) === fileNameOf(to);
      if (entry.content === "" && !keepsName) return [];
      return [{ from, to, score: share + (isSame ? 1 : 0) + (keepsName ? 0.25 : 0) }];
    });
  });
  return pairBest(pairs);
}

/** Files that keep their names are paired first, and an empty file moves only that way. */
function findExactMoves(before: Tree, removed: readonly Path[], added: Tree) {
  const [sources, taken] = [new Map<Path, Path>(), new Set<Path>()];
  for (const keepsName of [true, false]) {
    const keyIn = (tree: Tree, path: Path): string =>
      [tree.get(path)?.mode, hashContent(tree.get(path)), keepsName && fileNameOf(path)].join();
    const free = removed.filter((from) => !taken.has(from)).toReversed();
    const byKey = Map.groupBy(free, (from) => keyIn(before, from));
    for (const [to, { content }] of added) {
      const isOpen = !sources.has(to) && (keepsName || content !== "");
      const from = isOpen ? byKey.get(keyIn(added, to))?.pop() : undefined;
      if (from === undefined) continue;
      sources.set(to, from);
      taken.add(from);
    }
  }
  return sources;
}

/** The old path of each new one. The highest scores are paired first, and no path twice. */
export function pairBest(pairs: readonly { from: Path; to: Path; score: number }[]) {
  const [sources, taken] = [new Map<Path, Path>(), new Set<Path>()];
  for (const { from, to } of pairs.toSorted((a, b) => b.score - a.score)) {
    if (sources.has(to) || taken.has(from)) continue;
    sources.set(to, from);
    taken.add(from);
  }
  return sources;
}

function shareInCommon(a: ReadonlySet<string>, b: ReadonlySet<string>): number {
  if (a.size === 0 || b.size === 0) return 0;
  const size = (lines: readonly string[]) => lines.reduce((sum, line) => sum + line.length, 0);
  return size([...a].filter((line) => b.has(line))) / Math.max(size([...a]), size([...b]));
}

/** The edits that give a text file the wanted lines. It keeps its line endings and BOM. */
export function editsForText(tree: Tree, path: Path, wanted: string): readonly Edit[] {
  const [from, to] = [plainText(textAt(tree, path) ?? ""), plainText(wanted)];
  let lines = linesOf(from);
  return findReplacements(from, to).map(({ newStart: at, removed, added }): Edit => {
    const texts = widenUntilUnique(lines, at, removed.length, added.join(""));
    lines = lines.slice(0, at).concat(added, lines.slice(at + removed.length));
    return { kind: "replace", path, ...texts };
  });
}

/** The replacement with as many lines around it as make it unambiguous. */
function widenUntilUnique(lines: readonly string[], at: number, count: number, added: string) {
  const text = lines.join("");
  // An empty replacement would also remove an empty line after it.
  for (let around = added === "" ? 1 : 0; ; around += Math.max(1, around >> 2)) {
    const before = lines.slice(Math.max(0, at - around), at).join("");
    const after = lines.slice(at + count, at + count + around).join("");
    const old = before + lines.slice(at, at + count).join("") + after;
    if (text.indexOf(old) === text.lastIndexOf(old)) return { old, new: before + added + after };
  }
}
