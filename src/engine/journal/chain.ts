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
