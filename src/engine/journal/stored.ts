// A run as a store holds it, byte for byte, with its hashes. Nothing in it has been verified.
import type { Instant } from "../../core/kernel.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Version } from "../ports.ts";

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
