// The hash chain of a run's journal, and how a stored run is checked against it. Stores keep these
// hashes, so the formula must not change.
import { hash } from "node:crypto";
import type { Instant } from "../../core/kernel.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Version } from "../ports.ts";

/** What precedes a run's first record. */
export const chainStart = "0".repeat(64);

/**
 * The hash of one record: the JSON array of the events that were appended together.
 * @param version how many events the run has with this record.
 */
export const recordHash = (previous: string, run: string, version: number, body: string): string =>
  hash("sha256", `${previous}\n${run}\n${version}\n${body}`);

/** Events that were written without hashes, and when they got them. */
interface LateEvents {
  readonly from: number;
  readonly to: number;
  readonly at: number;
}

/** One line, which ends in a checksum. */
export function lateNote(run: string, { from, to, at }: LateEvents): string {
  const note = `${from} ${to} ${at}`;
  return `${note} ${hash("sha256", `${run} ${note}`).slice(0, 16)}\n`;
}

/** @returns null if the text is not made of the run's notes. */
function parseLate(run: string, text: string): readonly LateEvents[] | null {
  const notes = text
    .split("\n")
    .slice(0, -1)
    .map((line) => {
      const [from = 0, to = 0, at = 0] = line.split(" ").map(Number);
      return { from, to, at };
    });
  return notes.map((note) => lateNote(run, note)).join("") === text ? notes : null;
}

export interface StoredRecord {
  /** How many events the run has with this record. */
  readonly version: Version;
  readonly body: string;
  /** Empty if the record has none. */
  readonly hash: string;
}

/** The end of a run's chain. It outlives the run. */
export interface ChainEnd {
  readonly version: Version;
  readonly hash: string;
  /** The lines of `lateNote`, for events that were chained after they were written. */
  readonly late: string;
  readonly forgottenAt: Instant | null;
}

/** A run as a store holds it, byte for byte, with its hashes. Nothing in it has been verified. */
export interface StoredRun {
  readonly run: RunId;
  /** 0 for a run that was forgotten. */
  readonly version: Version;
  readonly ended: boolean;
  /** Null in a journal that only older versions of Quorum have opened. */
  readonly chain: ChainEnd | null;
  readonly records: readonly StoredRecord[];
}

/** Both methods reject with OutsideError. */
export interface StoredRuns {
  /** Oldest first, with forgotten runs, and with ids that are not valid. */
  ids(): Promise<readonly string[]>;
  stored(run: RunId): Promise<StoredRun | null>;
}

interface IntactChain {
  readonly kind: "intact";
  /** One for each record, computed from its bytes. */
  readonly hashes: readonly { readonly version: Version; readonly hash: string }[];
  /** How many events the stored hashes cover. An older version of Quorum wrote the rest. */
  readonly chainedTo: Version;
  readonly late: readonly LateEvents[];
}

export interface ChangedChain {
  readonly kind: "changed";
  /** The first event that cannot be trusted, counted from 1. */
  readonly event: number;
  readonly because: string;
}

interface ForgottenChain {
  readonly kind: "forgotten";
  readonly at: Instant;
  readonly version: Version;
  readonly hash: string;
}

export type ChainVerdict = IntactChain | ChangedChain | ForgottenChain;

export const chainChangedAt = (event: number, because: string): ChangedChain => ({
  kind: "changed",
  event,
  because,
});

/** Compares a stored run with its hash chain, and finds the first event that does not fit. */
export function verifyChain({ run, version, chain, records }: StoredRun): ChainVerdict {
  if (chain && chain.forgottenAt !== null) {
    if (version > 0 || records.length > 0) return chainChangedAt(1, "it is marked as forgotten");
    return { kind: "forgotten", at: chain.forgottenAt, version: chain.version, hash: chain.hash };
  }
  const end = chain ?? { version: 0, hash: chainStart, late: "" };
  const hashes: IntactChain["hashes"][number][] = [];
  let last = { version: 0, hash: chainStart };
  let lastChained = last;
  for (const record of records) {
    const hash = recordHash(last.hash, run, record.version, record.body);
    const isChained = record.version <= end.version;
    if (record.hash !== (isChained ? hash : "")) {
      return chainChangedAt(
        last.version + 1,
        mismatchText(last.version + 1, record.version, isChained),
      );
    }
    last = { version: record.version, hash };
    hashes.push(last);
    if (isChained) lastChained = last;
  }
  if (lastChained.version !== end.version) {
    return chainChangedAt(lastChained.version + 1, `events up to ${end.version} are missing`);
  }
  if (lastChained.hash !== end.hash) {
    return chainChangedAt(end.version, "the run's last hash is not that of its records");
  }
  if (last.version !== version || version === 0) {
    const because = `the run's row counts ${version} events, and its records ${last.version}`;
    return chainChangedAt(Math.min(last.version, version) + 1, because);
  }
  const late = parseLate(run, end.late);
  if (late === null) return chainChangedAt(1, "the note of when it was chained is damaged");
  return { kind: "intact", hashes, chainedTo: end.version, late };
}

function mismatchText(from: number, to: number, isChained: boolean): string {
  if (!isChained) return "its record has a hash, but lies beyond the end of the chain";
  return to > from
    ? `the record that ends with event ${to} does not match its hash, or one before it is missing`
    : "its record does not match its hash";
}
