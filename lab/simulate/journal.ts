// A journal in memory that forgets on a crash whatever was not flushed, as a disk may.
import { no, ok } from "../../src/core/kernel.ts";
import type { Event } from "../../src/core/run/event.ts";
import { issuePrefix, prefixOf, type RunId } from "../../src/core/run/names.ts";
import type { RunSnapshot } from "../../src/core/run/snapshot.ts";
import { OutsideError, type Journal } from "../../src/engine/ports.ts";

export interface MemoryJournal extends Journal {
  /** Drops everything that was not flushed. */
  crash(): void;
  /** Appends fail while this is true, as on a full disk. */
  full(state: boolean): void;
}

interface Kept {
  readonly chunks: (readonly Event[])[];
  version: number;
  over: boolean;
  /** Chunks and events that survive a crash. */
  safeChunks: number;
  safeVersion: number;
  /** Replaced on every change, so that a flush can hold on to it. */
  conversations: ReadonlyMap<string, string>;
  safeConversations: ReadonlyMap<string, string>;
  /** Lost in a crash, unless its events were flushed. */
  snapshot?: { readonly version: number; readonly taken: RunSnapshot } | undefined;
}

const none: ReadonlyMap<string, string> = new Map();

/** @param sync runs at each flush, before it takes effect; may take its time or reject. */
export function memoryJournal(sync: () => Promise<void> = async () => {}): MemoryJournal {
  const runs = new Map<RunId, Kept>();
  /** Runs by their issue, oldest first. */
  const issues = new Map<string, RunId[]>();
  let isFull = false;
  let age = 0;
  let [flushes, newestFlush] = [0, 0];
  const failure = (): OutsideError =>
    new OutsideError("no space left on device", { outcome: "none" });

  function forget(run: RunId): void {
    runs.delete(run);
    const prefix = prefixOf(run);
    const left = (issues.get(prefix) ?? []).filter((one) => one !== run);
    issues.set(prefix, left);
  }

  return {
    append(run, seen, events) {
      if (isFull) throw failure();
      const fresh: Kept = {
        chunks: [],
        version: 0,
        over: false,
        safeChunks: 0,
        safeVersion: 0,
        conversations: none,
        safeConversations: none,
      };
      const kept = runs.get(run) ?? fresh;
      if (kept.version !== seen) return no("stale");
      kept.chunks.push(events);
      kept.version += events.length;
      if (kept === fresh) {
        const prefix = prefixOf(run);
        issues.set(prefix, [...(issues.get(prefix) ?? []), run]);
        runs.set(run, kept);
      }
      return ok(kept.version);
    },
    async flush() {
      const [then, number] = [age, (flushes += 1)];
      const seen = [...runs.values()]
        .filter((k) => k.safeChunks < k.chunks.length || k.conversations !== k.safeConversations)
        .map((kept) => ({
          kept,
          chunks: kept.chunks.length,
          version: kept.version,
          saved: kept.conversations,
        }));
      await sync();
      if (then !== age) throw failure();
      newestFlush = Math.max(newestFlush, number);
      for (const { kept, chunks, version, saved } of seen) {
        if (number === newestFlush) kept.safeConversations = saved;
        kept.safeChunks = Math.max(kept.safeChunks, chunks);
        kept.safeVersion = Math.max(kept.safeVersion, version);
      }
    },
    conversations: {
      keys: (run) => [...(runs.get(run)?.conversations.keys() ?? [])],
      load: async (run, key) => runs.get(run)?.conversations.get(key) ?? null,
      save(run, key, json) {
        if (isFull) throw failure();
        const kept = runs.get(run);
        if (!kept) return;
        const changed = new Map(kept.conversations);
        if (json === null) changed.delete(key);
        else changed.set(key, json);
        kept.conversations = changed;
      },
    },
    snapshots: {
      read(run) {
        const { snapshot, version, over } = runs.get(run) ?? {};
        return snapshot && snapshot.version === version && !over ? snapshot.taken : null;
      },
      save(version, taken) {
        const kept = runs.get(taken.id);
        if (kept) kept.snapshot = { version, taken };
      },
    },
    read: (run) => [...(runs.get(run)?.chunks ?? [])],
    live: () => [...runs].filter(([, k]) => !k.over).map(([id]) => id),
    all: () => [...runs.keys()].reverse(),
    ofIssue: (repositoryId, issue) =>
      (issues.get(issuePrefix(repositoryId, issue)) ?? [])
        .map((run) => ({ run, ended: runs.get(run)?.over === true }))
        .toReversed(),
    end(run) {
      const kept = runs.get(run);
      if (!kept) return;
      kept.over = true;
      kept.conversations = kept.safeConversations = none;
    },
    crash() {
      age += 1;
      for (const [id, kept] of runs) {
        kept.chunks.length = kept.safeChunks;
        kept.version = kept.safeVersion;
        kept.conversations = kept.safeConversations;
        if (kept.snapshot?.version !== kept.version) kept.snapshot = undefined;
        if (kept.version === 0) forget(id);
      }
    },
    full(state) {
      isFull = state;
    },
  };
}
