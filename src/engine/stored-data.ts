// All that the App stores, in a form that both stores can give and take.
import { parseRunId } from "../core/run/names.ts";
import type { StoredRun, StoredRuns } from "./journal/chain.ts";
import { lastingError, type OutsideError } from "./ports.ts";

/** The tables beside the journal, with the columns that both stores have. The first is the key. */
export const columns = {
  inbox: ["delivery", "semantic", "event", "payload", "at", "state", "due", "tries", "because"],
  day: ["day", "micro"],
  takeover: ["repository", "body"],
  welcome: ["repository", "body"],
} as const;

type Table = keyof typeof columns;
export const tables = ["inbox", "day", "takeover", "welcome"] as const satisfies Table[];

export type Row = Readonly<Record<string, string | number | null>>;

/** A store that nobody else writes to while it is read. */
export interface StoreSource extends StoredRuns {
  /** Deliveries come in the order of their arrival. */
  rows(table: Table): Iterable<Row> | AsyncIterable<Row>;
}

export interface StoreTarget {
  run(stored: StoredRun): void | Promise<void>;
  rows(table: Table, rows: readonly Row[]): void | Promise<void>;
}

export type CopyCounts = Record<Table | "run", number>;

const rowsAtOnce = 500;

/** Rejects with OutsideError. */
export async function copyAll(source: StoreSource, target: StoreTarget): Promise<CopyCounts> {
  const copied = { run: 0, inbox: 0, day: 0, takeover: 0, welcome: 0 };
  for (const id of await source.ids()) {
    const run = parseRunId(id);
    const stored = run && (await source.stored(run));
    if (!stored) throw moveRefusedError(`the run ${JSON.stringify(id)} cannot be read`);
    await target.run(stored);
    copied.run += 1;
  }
  for (const table of tables) {
    const batch: Row[] = [];
    for await (const row of source.rows(table)) {
      copied[table] += 1;
      if (batch.push(row) === rowsAtOnce) await target.rows(table, batch.splice(0));
    }
    await target.rows(table, batch);
  }
  return copied;
}

export const moveRefusedError = (because: string): OutsideError =>
  lastingError(`nothing was moved: ${because}`);
