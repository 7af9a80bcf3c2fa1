// The pull requests and issues of a local run: one file in the repository, replaced atomically.
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { OutsideError } from "../../engine/ports.ts";

const pull = z.object({
  number: z.number(),
  head: z.string(),
  base: z.string(),
  closed: z.boolean(),
  /** An approving review, which counts only for this commit. */
  review: z.object({ head: z.string(), by: z.string() }).optional(),
  /** Saved before the base branch moves; it counts only once that branch contains the commit. */
  merge: z.object({ head: z.string(), commit: z.string() }).nullable(),
});
const shape = z.object({
  pulls: z.array(pull),
  issues: z.array(z.object({ number: z.number(), body: z.string() })),
});

export type Pull = z.output<typeof pull>;
type Records = z.output<typeof shape>;

/** The number of the issue that a local run works on. */
export const firstIssue = 1;

const fileIn = (dir: string): string => join(dir, "quorum.json");

export const hasRecords = (dir: string): boolean => existsSync(fileIn(dir));

/** Throws OutsideError for a missing or damaged file, so the run can resume once it is restored. */
export function readSaved<T>(file: string, parse: (bytes: Buffer) => T): T {
  try {
    return parse(readFileSync(file));
  } catch (cause) {
    const reason = cause instanceof z.ZodError ? "unexpected content" : String(cause);
    const message = `${file} cannot be read (${reason}). Restore it, or use a new --keep folder.`;
    throw new OutsideError(message, { outcome: "none", lasting: true, cause });
  }
}

export const readRecords = (dir: string): Records =>
  readSaved(fileIn(dir), (bytes) => shape.parse(JSON.parse(bytes.toString())));

export function writeRecords(dir: string, records: Records): void {
  try {
    writeFileSync(`${fileIn(dir)}.new`, JSON.stringify(records), { flush: true });
    renameSync(`${fileIn(dir)}.new`, fileIn(dir));
  } catch (cause) {
    const message = `${fileIn(dir)} cannot be written (${String(cause)}).`;
    throw new OutsideError(message, { outcome: "none", lasting: true, cause });
  }
}

/** Issues and pull requests share one sequence, as on GitHub. */
export const nextNumber = ({ pulls, issues }: Records): number =>
  Math.max(firstIssue, ...[...pulls, ...issues].map(({ number }) => number)) + 1;

/** Adds the pull request, or replaces the one with its number. */
export function savePull(dir: string, saved: Pull): void {
  const { pulls, issues } = readRecords(dir);
  const others = pulls.filter(({ number }) => number !== saved.number);
  writeRecords(dir, { pulls: [...others, saved], issues });
}
