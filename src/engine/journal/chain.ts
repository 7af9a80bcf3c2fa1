// The hash chain of a run's journal. Stores keep these hashes, so the formula must not change.
import { hash } from "node:crypto";

/** What precedes a run's first record. */
export const chainStart = "0".repeat(64);

/**
 * The hash of one record: the JSON array of the events that were appended together.
 * @param version how many events the run has with this record.
 */
export const chained = (previous: string, run: string, version: number, body: string): string =>
  hash("sha256", `${previous}\n${run}\n${version}\n${body}`);

/** Events that were written without hashes, and when they got them. */
export interface Late {
  readonly from: number;
  readonly to: number;
  readonly at: number;
}

/** One line, which ends in a checksum. */
export function lateNote(run: string, { from, to, at }: Late): string {
  const note = `${from} ${to} ${at}`;
  return `${note} ${hash("sha256", `${run} ${note}`).slice(0, 16)}\n`;
}

/** @returns null if the text is not made of the run's notes. */
export function parseLate(run: string, text: string): readonly Late[] | null {
  const notes = text
    .split("\n")
    .slice(0, -1)
    .map((line) => {
      const [from = 0, to = 0, at = 0] = line.split(" ").map(Number);
      return { from, to, at };
    });
  return notes.map((note) => lateNote(run, note)).join("") === text ? notes : null;
}
