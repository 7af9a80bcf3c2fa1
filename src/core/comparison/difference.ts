// Which rows of a probe differ between two versions of the code, once noise is left out, and the
// hunks of a change that may cause a difference.
import { z } from "zod";
import {
  rowsMax,
  timedOutText,
  variedMark,
  type ComparedChange,
  type Harness,
} from "../../languages/scripts.ts";
import { hasNoCallers } from "../context/places.ts";
import { compareLines, linesOf } from "../patch/diff.ts";
import { textAt, withChanges, type Path, type Tree } from "../tree.ts";
import {
  isWorkingResult,
  notReached,
  steadyPart,
  withoutIds,
  type ScriptRow,
} from "./script-output.ts";

/** A script that prints labelled results, and what runs it. */
export interface Probe {
  readonly harness: Harness;
  readonly script: string;
}

export interface Difference {
  readonly probe: Probe;
  /** Of its row, which shortens a long call. */
  readonly label: string;
  readonly before: string;
  readonly after: string;
  /** For a slowdown, the time below which the call is as quick as before. */
  readonly slowMs?: number;
}

/** What two runs on one version agree on. */
interface SteadyRow {
  readonly input: string;
  /** Null where they differ. */
  readonly result: string | null;
  readonly times: readonly number[];
}

/** Shorter times say more about the machine than about the code. */
export const slowMsMin = 200;
/** No call is stopped as hanging sooner than this. A stopped one may have no recorded time. */
const hangMsMin = 1000;

export function steadyRows(
  first: readonly ScriptRow[],
  second: readonly ScriptRow[],
): readonly SteadyRow[] {
  const again = new Map(second.map((row) => [row.input, row]));
  return first.flatMap(({ input, result, ms = 0 }) => {
    const other = again.get(input);
    if (!other) return [];
    return { input, result: steadyPart(result, other.result), times: [ms, other.ms ?? 0] };
  });
}

type TwoRuns = readonly [readonly ScriptRow[], readonly ScriptRow[]];

/** Of the rows that the change keeps the script from reaching, only the first counts. */
export function findDifferences(probe: Probe, base: TwoRuns, head: TwoRuns): readonly Difference[] {
  const [old, now] = [steadyRows(...base), steadyRows(...head)];
  const lost = old.find(({ input }) => !head.flat().some((row) => row.input === input));
  return old.flatMap((row): readonly Difference[] => {
    const { input: label, result: before } = row;
    if (before === null) return [];
    if (row === lost) return [{ probe, label, before, after: notReached }];
    const other = now.find(({ input }) => input === label);
    if (!other) return [];
    if (other.result === null) {
      // A call may crash in one run and hang in the next.
      const both = head.flat().flatMap(({ input, result }) => (input === label ? result : []));
      const [after = ""] = both;
      return isWorkingResult(before) && !both.some(isWorkingResult)
        ? [{ probe, label, before, after }]
        : [];
    }
    const slowMs = Math.max(slowMsMin, 10 * Math.max(...row.times));
    // A call that nearly used up its time before has not begun to hang.
    const isNearLimit = 3 * Math.max(...row.times) > Math.max(hangMsMin, ...other.times);
    if (other.result === timedOutText && isNearLimit) return [];
    if (other.result !== before) return [{ probe, label, before, after: other.result }];
    const after = "the same, but it takes over ten times as long";
    return Math.min(...other.times) > slowMs ? [{ probe, label, before, after, slowMs }] : [];
  });
}

/** Whether rows show the call as it was before the change. */
export const isRestored = (
  rows: readonly ScriptRow[],
  { label, before, slowMs }: Difference,
): boolean =>
  rows.some(
    ({ input, result, ms = 0 }) =>
      input === label && [result, withoutIds(result)].includes(before) && ms < (slowMs ?? Infinity),
  );

// The separate edits of a change. Undoing one at a time shows which of them causes a difference.

export interface Hunk {
  readonly path: Path;
  /** The first line after the change, from 1. For a removal, it is the line that follows. */
  readonly line: number;
  readonly added: number;
  readonly removed: readonly string[];
}

export function findHunks(base: Tree, head: Tree, path: Path): readonly Hunk[] {
  const hunks: { path: Path; line: number; added: number; removed: string[] }[] = [];
  const rows = compareLines(linesOf(textAt(base, path) ?? ""), linesOf(textAt(head, path) ?? ""));
  let line = 1;
  for (const [i, { sign, text }] of rows.entries()) {
    const isFirst = sign !== " " && (rows[i - 1]?.sign ?? " ") === " ";
    if (isFirst) hunks.push({ path, line, added: 0, removed: [] });
    const open = hunks.at(-1);
    if (open && sign === "+") open.added += 1;
    if (sign === "-") open?.removed.push(text);
    else line += 1;
  }
  return hunks;
}

export const addedLines = ({ line, added }: Hunk): readonly number[] =>
  Array.from({ length: added }, (_, i) => line + i);

/** For code that is only removed from a block, its neighbour in that block stands in. */
function linesToRun(hunk: Hunk, head: Tree): readonly number[] {
  const first = hunk.removed.find((text) => !/^\s*(?:$|#|\/[/*]|\*)/u.test(text)) ?? "";
  const depth = first.search(/\S/u);
  if (hunk.added > 0 || depth <= 0) return addedLines(hunk);
  const lines = linesOf(textAt(head, hunk.path) ?? "");
  const isInBlock = (line: number): boolean => lines[line - 1]?.search(/\S/u) === depth;
  return [hunk.line, hunk.line - 1].filter(isInBlock).slice(0, 1);
}

/** @param paths changed source files. */
export function compareTrees(base: Tree, head: Tree, paths: readonly Path[]): ComparedChange {
  const lines = paths
    .filter((path) => !hasNoCallers(path))
    .map(
      (path) =>
        [path, findHunks(base, head, path).flatMap((one) => linesToRun(one, head))] as const,
    );
  return { base, head, lines: new Map(lines) };
}

export function undoHunk(head: Tree, { path, line, added, removed }: Hunk): Tree {
  const lines = linesOf(textAt(head, path) ?? "");
  const content = [lines.slice(0, line - 1), removed, lines.slice(line - 1 + added)]
    .flat()
    .join("");
  return withChanges(head, [{ path, entry: { mode: head.get(path)?.mode ?? "100644", content } }]);
}

/** `3-5, 9` for ascending line numbers. */
export const lineRanges = (lines: readonly number[]): string =>
  lines
    .map((line, i) => {
      if (lines[i - 1] !== line - 1) return `${i === 0 ? "" : ", "}${line}`;
      return lines[i + 1] === line + 1 ? "" : `-${line}`;
    })
    .join("");

// What varying the tests' calls has found. These are only suspects until a probe shows them.

const countShape = z.object({ calls: z.int().min(0) });
const suspectShape = z.object({
  setup: z.string().max(4000),
  call: z.string().max(4000),
  isExpected: z.boolean().nullable(),
});

export function readVaried(output: string) {
  const values = output.split("\n").flatMap((line): unknown[] => {
    try {
      return line.startsWith(variedMark) ? [JSON.parse(line.slice(variedMark.length))] : [];
    } catch {
      return [];
    }
  });
  return {
    calls: values.flatMap((one) => countShape.safeParse(one).data?.calls ?? []).at(-1) ?? 0,
    suspects: values.flatMap((one) => suspectShape.safeParse(one).data ?? []).slice(0, rowsMax),
  };
}
