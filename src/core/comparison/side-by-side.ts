// What one probe gave on several versions, for an agent: each result once, differences first.
import { timedOutText } from "../../languages/scripts.ts";
import { clipAround, clipText } from "../text/clip.ts";
import { escapeInvisible } from "../text/sanitize.ts";
import {
  absentCodeResult,
  inputOf,
  isSlip,
  labelOf,
  notReached,
  readRows,
} from "./script-output.ts";

interface NamedRun extends ReturnType<typeof readRows> {
  readonly name: string;
}

const [resultCharsMax, charsMax] = [500, 16_000];

const stoppedNote =
  "A row that was stopped may only be slow. Time it in your shell before you call it a hang.";

/** @param today is named only where it has a result that the versions change. */
export function sideBySideText(today: NamedRun, versions: readonly NamedRun[]): string {
  const all = [today, ...versions];
  const given = all.toReversed().flatMap(({ rows }) => rows);
  const labels = new Map(given.map((row) => [row.input, labelOf(inputOf(row))]));
  const rows = [...labels].map(([input, label]) => {
    const resultIn = (one: NamedRun) =>
      one.rows.find((row) => row.input === input)?.result ?? notReached;
    const isAbsent = isSlip(resultIn(today)) || absentCodeResult.test(resultIn(today));
    const groups = Map.groupBy(isAbsent ? versions : all, resultIn);
    const lines = [...groups].map(([result, same]) => {
      const names = groups.size > 1 ? `${same.map(({ name }) => name).join(" ")}: ` : "";
      return `  ${names}${clipAround(result, [...groups.keys()], resultCharsMax)}`;
    });
    const differs = new Set(versions.map(resultIn)).size > 1;
    const alike = groups.has(timedOutText) ? "late" : "kept";
    const kind = differs ? "differ" : isAbsent || groups.size > 1 ? "changed" : alike;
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
  return clipText(escapeInvisible([...stops, ...notes, ...parts].join("\n")), charsMax);
}
