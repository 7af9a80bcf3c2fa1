// Recognizes a unit's lines in later commits by their text, so that it works after any kind of
// merge.
import { compareLines, type DiffRow } from "../../../core/patch/diff.ts";

/** The rows of a diff with their context, by path. */
export type Diff = ReadonlyMap<string, readonly DiffRow[]>;

const isTelling = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

/** Changelogs and manuals change all the time, and nobody votes on them. */
const isProse = (path: string): boolean => /\.(?:md|mdx|rst|adoc)$|^changelog$/iu.test(path);

/** Reads what `diffOf` wrote. Documentation is left out, unless there is nothing else. */
export function parseDiff(text: string): Diff {
  const files = new Map<string, DiffRow[]>();
  const lines = text.split("\n");
  let rows: DiffRow[] = [];
  for (let i = 0; i < lines.length; i += 1) {
    const [line = "", next = "", third = ""] = lines.slice(i, i + 3);
    const sign = line.charAt(0);
    if (line.startsWith("--- ") && next.startsWith("+++ ") && third.startsWith("@@ ")) {
      const path = (next === "+++ /dev/null" ? line : next).slice("--- a/".length);
      rows = files.get(path) ?? [];
      files.set(path, rows);
      i += 2;
    } else if ((sign === "+" || sign === "-" || sign === " ") && line.slice(1).trim() !== "") {
      rows.push({ sign, text: line.slice(1).trim() });
    }
  }
  const code = [...files].filter(([path]) => !isProse(path));
  return code.length > 0 ? new Map(code) : files;
}

/**
 * The rows of a file that `shareOf` and `touchesUnit` look at: the changed ones, their neighbours,
 * and others with the same text. Blank lines tell a new function from a new line.
 */
export function rowsBetween(before: string, after: string): readonly DiffRow[] {
  const trimmed = (text: string) => (text === "" ? [] : text.split("\n").map((one) => one.trim()));
  const rows = compareLines(trimmed(before), trimmed(after));
  const filled = rows.filter(({ sign, text }) => sign !== " " || text !== "");
  const isChanged = (i: number): boolean => (filled[i]?.sign ?? " ") !== " ";
  const near = new Set(
    filled.filter(
      (_, i) => isChanged(i - 2) || isChanged(i - 1) || isChanged(i) || isChanged(i + 1),
    ),
  );
  const texts = new Set([...near].flatMap(({ text }) => (isTelling(text) ? text : [])));
  return rows.filter(
    (row, i) => near.has(row) || texts.has(row.text) || (rows[i - 1]?.sign ?? " ") !== " ",
  );
}

const textsOf = (rows: readonly DiffRow[] | undefined, sign: DiffRow["sign"]): Set<string> =>
  new Set(rows?.flatMap((row) => (row.sign === sign && isTelling(row.text) ? row.text : [])));

/** Without lines that only moved. */
function netChangesOf(rows: readonly DiffRow[] | undefined) {
  const [added, removed] = [textsOf(rows, "+"), textsOf(rows, "-")];
  return { added: added.difference(removed), removed: removed.difference(added) };
}

/** The share of the unit's changed lines that a commit makes, or undoes; 0 where it has none. */
export function shareOf(unit: Diff, commit: Diff, how: "made" | "undone"): number {
  let [all, found] = [0, 0];
  for (const [path, rows] of unit) {
    const { added, removed } = netChangesOf(rows);
    const [plus, minus] = [textsOf(commit.get(path), "+"), textsOf(commit.get(path), "-")];
    const [same, other] = how === "made" ? [plus, minus] : [minus, plus];
    all += added.size + removed.size;
    found += added.intersection(same).size + removed.intersection(other).size;
  }
  return found / Math.max(1, all);
}

/** Whether the unit removed or replaced a line. */
export const replacesLines = (unit: Diff): boolean =>
  [...unit.values()].some((rows) => netChangesOf(rows).removed.size > 0);

/** Whether a commit changes or removes one of the unit's lines, or inserts right above one. */
export const touchesUnit = (unit: Diff, commit: Diff): boolean =>
  [...unit].some(([path, rows]) => touchesFile(rows, commit.get(path) ?? []));

function touchesFile(unit: readonly DiffRow[], commit: readonly DiffRow[]): boolean {
  const written = unit.filter(({ sign }) => sign !== "-");
  const { added } = netChangesOf(unit);
  const places = new Set(
    written.flatMap(({ sign }, i) => (sign === "+" ? placeOf(written, i) : [])),
  );
  const before = commit.flatMap((row, i) => {
    if (row.sign === "+" || row.text === "") return [];
    const [above, second] = [commit[i - 1], commit[i - 2]];
    const isInserted = above?.sign === "+" && above.text !== "" && second?.sign !== "-";
    return { ...row, isHit: row.sign === "-" || isInserted };
  });
  const same = Map.groupBy(before, ({ text }) => text);
  // A line such as `return null;` is the unit's only between the same neighbours.
  return before.some(
    ({ text, isHit }, i) =>
      isHit && added.has(text) && (same.get(text)?.length === 1 || places.has(placeOf(before, i))),
  );
}

const placeOf = (rows: readonly DiffRow[], i: number): string =>
  [i - 1, i, i + 1].map((n) => rows[n]?.text ?? "").join("\n");
