// The conversations of unfinished samples, in the journal's file.
import type { DatabaseSync } from "node:sqlite";
import type { RunId } from "../../core/run/names.ts";
import type { ConversationStore } from "../../engine/ports.ts";

export const conversationSchema = `
  create table if not exists conversation (
    run text not null, key text not null, body text not null, primary key (run, key)
  ) strict;
`;

interface SqliteConversations {
  readonly store: ConversationStore;
  /**
   * Writes what has changed, outside any transaction: a full disk then undoes no events. Never
   * throws; the next `save` reports a failure.
   */
  write(): void;
  /** The events before the changes were lost. */
  discard(): void;
  removeAll(run: RunId): void;
}

/** @param changed asks for a `write` soon. A sample that answers before it costs no write. */
export function openConversations(db: DatabaseSync, changed: () => void): SqliteConversations {
  // Otherwise the text of a removed conversation would outlast the deletion of its run.
  db.exec("pragma secure_delete = on");
  const list = db.prepare("select key from conversation where run = ?");
  const find = db.prepare("select body from conversation where run = ? and key = ?");
  const put = db.prepare(
    "insert or replace into conversation select id, ?, ? from run where id = ? and over = 0",
  );
  const remove = db.prepare("delete from conversation where run = ? and key = ?");
  const removeAll = db.prepare("delete from conversation where run = ?");
  const unwritten = new Map<RunId, Map<string, string | null>>();
  let failure: { readonly error: unknown } | null = null;

  return {
    store: {
      keys(run) {
        const stored = list.all(run).map((row) => [String(row["key"]), ""] as const);
        const all = new Map<string, string | null>([...stored, ...(unwritten.get(run) ?? [])]);
        return [...all].flatMap(([key, json]) => (json === null ? [] : key));
      },
      async load(run, key) {
        const newer = unwritten.get(run)?.get(key);
        const json = newer === undefined ? find.get(run, key)?.["body"] : newer;
        return typeof json === "string" ? json : null;
      },
      save(run, key, json) {
        unwritten.set(run, (unwritten.get(run) ?? new Map<string, string>()).set(key, json));
        changed();
        const earlier = failure;
        failure = null;
        if (earlier) throw earlier.error;
      },
    },
    write() {
      for (const [run, all] of unwritten) {
        for (const [key, json] of all) {
          try {
            if (json === null) remove.run(run, key);
            else put.run(key, json, run);
          } catch (error) {
            failure = { error };
          }
        }
      }
      unwritten.clear();
    },
    discard: () => unwritten.clear(),
    removeAll: (run) => void removeAll.run(run),
  };
}
