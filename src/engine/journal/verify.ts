// Compares a stored run with its hash chain, and finds the first event that does not fit.
import type { Instant } from "../../core/kernel.ts";
import type { Version } from "../ports.ts";
import { chained, chainStart, parseLate, type Late } from "./chain.ts";
import type { StoredRun } from "./stored.ts";

interface Intact {
  readonly kind: "intact";
  /** One for each record, computed from its bytes. */
  readonly hashes: readonly { readonly version: Version; readonly hash: string }[];
  /** How many events the stored hashes cover. An older version of Quorum wrote the rest. */
  readonly chainedTo: Version;
  readonly late: readonly Late[];
}

export interface Changed {
  readonly kind: "changed";
  /** The first event that cannot be trusted, counted from 1. */
  readonly event: number;
  readonly because: string;
}

interface Forgotten {
  readonly kind: "forgotten";
  readonly at: Instant;
  readonly version: Version;
  readonly hash: string;
}

export type Verdict = Intact | Changed | Forgotten;

export const changed = (event: number, because: string): Changed => ({
  kind: "changed",
  event,
  because,
});

export function verify({ run, version, chain, records }: StoredRun): Verdict {
  if (chain && chain.forgottenAt !== null) {
    if (version > 0 || records.length > 0) return changed(1, "it is marked as forgotten");
    return { kind: "forgotten", at: chain.forgottenAt, version: chain.version, hash: chain.hash };
  }
  const end = chain ?? { version: 0, hash: chainStart, late: "" };
  const hashes: Intact["hashes"][number][] = [];
  let last = { version: 0, hash: chainStart };
  let lastChained = last;
  for (const record of records) {
    const hash = chained(last.hash, run, record.version, record.body);
    const isChained = record.version <= end.version;
    if (record.hash !== (isChained ? hash : "")) {
      return changed(last.version + 1, mismatch(last.version + 1, record.version, isChained));
    }
    last = { version: record.version, hash };
    hashes.push(last);
    if (isChained) lastChained = last;
  }
  if (lastChained.version !== end.version) {
    return changed(lastChained.version + 1, `events up to ${end.version} are missing`);
  }
  if (lastChained.hash !== end.hash) {
    return changed(end.version, "the run's last hash is not that of its records");
  }
  if (last.version !== version || version === 0) {
    const because = `the run's row counts ${version} events, and its records ${last.version}`;
    return changed(Math.min(last.version, version) + 1, because);
  }
  const late = parseLate(run, end.late);
  if (late === null) return changed(1, "the note of when it was chained is damaged");
  return { kind: "intact", hashes, chainedTo: end.version, late };
}

function mismatch(from: number, to: number, isChained: boolean): string {
  if (!isChained) return "its record has a hash, but lies beyond the end of the chain";
  return to > from
    ? `the record that ends with event ${to} does not match its hash, or one before it is missing`
    : "its record does not match its hash";
}
