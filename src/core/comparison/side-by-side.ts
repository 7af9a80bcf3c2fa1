// What one probe gave on several versions, for an agent: each result once, differences first.
import { timedOutText } from "../../languages/scripts.ts";
import { clipAround, clipText } from "../text/clip.ts";
import { escapeInvisible } from "../text/sanitize.ts";
import {
  absentCodeResult,
  isSlip,
  isWorkingResult,
  notReached,
  readRows,
  reportsError,
  type ScriptRow,
} from "./script-output.ts";

interface NamedRun extends ReturnType<typeof readRows> {
  readonly name: string;
}

const [labelCharsMax, errorChars, charsMax] = [140, 30, 24_000];

const stoppedNote =
  "A row that was stopped may only be slow. Time it in your shell before you call it a hang.";

/** The rows of all runs, each once, in the order of their numbers. */
export function rowsIn(runs: readonly NamedRun[]): readonly ScriptRow[] {
  const all = runs.toReversed().flatMap(({ rows }) => rows);
  return [...new Map(all.map((row) => [row.input, row])).values()];
}

/**
 * Results are shortened until every row fits.
 * @param today is named only where it has a result that the versions change.
 * @param first the number of the first row.
 */
export function sideBySideText(
  today: NamedRun,
  versions: readonly NamedRun[],
  first = 1,
  resultCharsMax = 1000,
): string {
  const all = [today, ...versions];
  const errorsToday = new Set<string>();
  const rows = rowsIn(all).map(({ input }, i) => {
    const label = `#${first + i} ${clipText(input, labelCharsMax)}`;
    const resultIn = (one: NamedRun) =>
      one.rows.find((row) => row.input === input)?.result ?? notReached;
    const old = resultIn(today);
    const isAbsent = isSlip(old) || absentCodeResult.test(old);
    const groups = Map.groupBy(isAbsent ? versions : all, resultIn);
    // New syntax fails alike in every row today, so only the first of those errors is shown.
    const isRepeated =
      !isAbsent && groups.get(old)?.length === 1 && errorsToday.has(old.slice(0, errorChars));
    if (isRepeated) groups.delete(old);
    if (!isWorkingResult(old) || reportsError(old)) errorsToday.add(old.slice(0, errorChars));
    const lines = [...groups].map(([result, same]) => {
      const names = groups.size > 1 ? `${same.map(({ name }) => name).join(" ")}: ` : "";
      return `  ${names}${clipAround(result, [...groups.keys()], resultCharsMax)}`;
    });
    const differs = new Set(versions.map(resultIn)).size > 1;
    const alike = groups.has(timedOutText) ? "late" : "kept";
    const kind = differs ? "differ" : isAbsent || isRepeated || groups.size > 1 ? "changed" : alike;
    return { kind, text: [label, ...lines].join("\n") };
  });
  const headings = {
    differ: "# The versions differ",
    changed: versions.length > 1 ? "# Alike in all versions, but not as today" : "# Not as today",
    kept: "# As today",
    late: "# Not compared, because they take too long. A row in bash has more time",
  };
  const parts = Object.entries(headings).flatMap(([kind, heading]) => {
    const own = rows.filter((row) => row.kind === kind).map(({ text }) => text);
    return own.length > 0 ? [heading, ...own] : [];
  });
  const stops = all.flatMap(({ name, ended, noise }) =>
    ended ? [] : `It stops early on ${name}:\n${noise.slice(-400).toWellFormed()}`,
  );
  const mayMislead = rows.some(({ kind, text }) => kind !== "late" && text.includes(timedOutText));
  const notes = mayMislead ? [stoppedNote] : [];
  const text = escapeInvisible([...stops, ...notes, ...parts].join("\n"));
  const fits = text.length <= charsMax || resultCharsMax < 100;
  return fits ? text : sideBySideText(today, versions, first, Math.floor(resultCharsMax * 0.7));
}
