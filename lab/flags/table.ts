// How often each red flag was raised, as rows and as a table for the terminal.
import { redFlags } from "../../src/core/red-flags/table.ts";
import { many } from "../../src/core/report/numbers.ts";
import type { Flagging } from "./count.ts";

/** One flag's record. Shares are 0 … 1. */
interface FlagRow {
  readonly flag: string;
  /** What it does by itself; null for one that the settings cannot name. */
  readonly severity: string | null;
  readonly samples: number;
  readonly flagged: number;
  readonly share: number;
  /** Of the flagged samples: those that did not count, and those that counted with the flag. */
  readonly spoiled: number;
  readonly marked: number;
}

const orderOf = new Map(redFlags.map(({ id }, i) => [id, i]));

/** Every flag that was raised, in the order of the table. */
export function flagRows(of: Flagging): readonly FlagRow[] {
  const place = (id: string): number => orderOf.get(id) ?? orderOf.size;
  return [...of.flags]
    .toSorted(([a], [b]) => place(a) - place(b))
    .map(([flag, { spoiled, marked }]) => ({
      flag,
      severity: redFlags.find(({ id }) => id === flag)?.severity ?? null,
      samples: of.samples,
      flagged: spoiled + marked,
      share: (spoiled + marked) / of.samples,
      spoiled,
      marked,
    }));
}

const percent = (share: number): string => `${(share * 100).toFixed(1)} %`;

/** The table for a terminal, one line for each flag; a sentence when none was raised. */
export function flagTable(of: Flagging): string {
  const head = ["red flag", "does", "flagged", "share", "spoiled", "marked"];
  const rows = flagRows(of).map((row) => [
    row.flag,
    row.severity ?? "-",
    String(row.flagged),
    percent(row.share),
    String(row.spoiled),
    String(row.marked),
  ]);
  const about = `${many(of.samples, "sample")}, ${of.valid} valid.`;
  if (rows.length === 0) return `${about}\nNo red flag was raised.`;
  const widths = head.map((title, i) =>
    Math.max(title.length, ...rows.map((row) => row[i]?.length ?? 0)),
  );
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, i) => cell.padEnd(widths[i] ?? 0))
      .join("  ")
      .trimEnd();
  return [about, "", line(head), ...rows.map(line)].join("\n");
}
