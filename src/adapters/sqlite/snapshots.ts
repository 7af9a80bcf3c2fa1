// The snapshots of open runs, in the journal's file.
import type { DatabaseSync } from "node:sqlite";
import type { RunId } from "../../core/run/names.ts";
import { parseSnapshot, type RunSnapshot } from "../../core/run/snapshot.ts";
import type { SnapshotStore, Version } from "../../engine/ports.ts";

/** The trigger also serves versions that do not know the table, when they end or forget a run. */
export const snapshotSchema = `
  create table if not exists snapshot (
    run text primary key, version integer not null, body text not null
  ) strict;
  create trigger if not exists run_ended after update of over on run when new.over = 1
    begin delete from snapshot where run = new.id; end;
`;

interface SqliteSnapshots {
  readonly store: SnapshotStore;
  /** Writes what has changed, within the transaction of the events that changed it. */
  write(): void;
  hasChanges(): boolean;
  /** The events before the changes were lost. */
  discard(): void;
}

/** @param changed asks for a `write` soon. */
export function openSnapshots(db: DatabaseSync, changed: () => void): SqliteSnapshots {
  const find = db.prepare(
    "select body from snapshot join run using (version) where id = ?1 and snapshot.run = ?1",
  );
  const put = db.prepare(
    "insert or replace into snapshot select id, ?, ? from run where id = ? and over = 0",
  );
  const unwritten = new Map<RunId, readonly [Version, RunSnapshot]>();
  return {
    store: {
      read: (run) => parseSnapshot(find.get(run)?.["body"]?.toString()),
      save(version, snapshot) {
        unwritten.set(snapshot.id, [version, snapshot]);
        changed();
      },
    },
    write() {
      for (const [run, [version, one]] of unwritten) put.run(version, JSON.stringify(one), run);
      unwritten.clear();
    },
    hasChanges: () => unwritten.size > 0,
    discard: () => unwritten.clear(),
  };
}
