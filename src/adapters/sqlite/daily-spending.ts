// Money spent on each UTC day, on node:sqlite: durable at once, shared by processes of one machine.
import { DatabaseSync } from "node:sqlite";
import type { DayStore } from "../../engine/stores.ts";
import { makeGuard } from "./guard.ts";

const schema = `
  pragma busy_timeout = 2000; pragma journal_mode = wal; pragma synchronous = full;
  create table if not exists day (day text primary key, micro integer not null) strict;
`;
const upsert =
  "insert into day select ?1, ?2 where ?2 <= ?3 on conflict (day) " +
  "do update set micro = micro + excluded.micro where micro + excluded.micro <= ?3";
const upsertHighest =
  "insert into day values (?1, ?2) on conflict (day) do update set micro = max(micro, ?2)";
const noLimit = Number.MAX_SAFE_INTEGER;

/** Opens the file, or memory with ":memory:". Throws OutsideError, as every call does. */
export function openDays(file: string): DayStore & { close(): void } {
  const guarded = makeGuard(`the daily spending ledger, ${file}, cannot be used`);
  const db = guarded(() => new DatabaseSync(file));
  guarded(() => db.exec(schema));
  const read = guarded(() => db.prepare("select micro from day where day = ?"));
  const add = guarded(() => db.prepare(upsert));
  const raise = guarded(() => db.prepare(upsertHighest));
  const write = (day: string, microUsd: number, limit: number): boolean =>
    add.run(day, Math.round(microUsd), Math.floor(limit)).changes === 1;
  return {
    read: (day) => guarded(() => Number(read.get(day)?.["micro"] ?? 0)),
    reserve: async (day, microUsd, limit) => guarded(() => write(day, microUsd, limit)),
    add: async (day, microUsd) => guarded(() => void write(day, microUsd, noLimit)),
    raise: async (day, microUsd) => guarded(() => void raise.run(day, Math.round(microUsd))),
    close: () => db.close(),
  };
}
