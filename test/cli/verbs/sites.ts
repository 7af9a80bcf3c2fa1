// The App's data in a folder or in PostgreSQL, filled by hand, and the commands that work on it.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { onTestFinished } from "vitest";
import { insertRun } from "../../../src/adapters/postgres/archive.ts";
import { storedRunsOf } from "../../../src/adapters/sqlite/hash-chain.ts";
import { openInbox } from "../../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import {
  openTakeovers,
  openWelcomes,
} from "../../../src/adapters/sqlite/takeovers-and-welcomes.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { parseRunId, type RunId } from "../../../src/core/run/names.ts";
import { dayMs } from "../../../src/engine/journal/forgetting.ts";
import { connect, hasPostgres, usePostgres } from "../../adapters/postgres/stage.ts";
import { eventsOf } from "../../golden/golden.ts";
import { inProcess } from "../in-process.ts";

export function idOf(text: string): RunId {
  const id = parseRunId(text);
  if (id === null) throw new Error(`${text} is no run`);
  return id;
}

export interface Sample {
  readonly run: string;
  readonly installation?: number;
  readonly parent?: string;
  readonly daysAgo?: number;
  readonly isOpen?: true;
  /** It has all its events, but the App has yet to end it. */
  readonly isEnding?: true;
}

/** A recorded run under another name; an open one has only its first five events. */
export function eventsFor({ run, installation = 1, parent, daysAgo = 0, isOpen }: Sample): Event[] {
  const at = Date.now() - daysAgo * dayMs;
  const id = Number.parseInt(run, 10);
  const start = {
    run,
    repository: { installation, id, owner: "o", name: `n${id}` },
    issue: { number: 7, title: `Text of ${run} ü`, body: "Body" },
    ...(parent && { parent: { run: parent, unit: 0, depth: 1 } }),
  };
  return eventsOf("plain")
    .slice(0, isOpen ? 5 : undefined)
    .map((event, i) => Object.assign({}, event, { at }, i === 0 ? start : {}));
}

/** Writes each event as a record of its own. @returns the last hash of each run. */
export function fill(data: string, samples: readonly Sample[]): ReadonlyMap<string, string> {
  const journal = openJournal(join(data, "journal.db"));
  const hashes = samples.map((one) => {
    const run = idOf(one.run);
    eventsFor(one).forEach((event, seen) => journal.append(run, seen, [event]));
    if (!one.isOpen && !one.isEnding) journal.end(run);
    return [run, journal.lastHash?.(run) ?? ""] as const;
  });
  journal.close();
  return new Map(hashes);
}

export async function copyRuns(data: string, url: string) {
  const [db, file] = [await connect(url), new DatabaseSync(join(data, "journal.db"))];
  const runs = storedRunsOf(file, "");
  for (const id of await runs.ids()) {
    const stored = await runs.stored(idOf(id));
    if (stored) await insertRun(db.query, stored);
  }
  file.close();
  return db;
}

export const stores = hasPostgres ? ["SQLite", "PostgreSQL"] : ["SQLite"];

/** Call it at the top of a file. @returns a function that makes a site for one test. */
export function useSites() {
  const postgres = usePostgres();
  return async (store: string, samples: readonly Sample[]) => {
    const data = mkdtempSync(join(tmpdir(), "quorum-site-"));
    onTestFinished(() => rmSync(data, { recursive: true }));
    const hashes = fill(data, samples);
    openInbox(join(data, "inbox.db")).close();
    openTakeovers(join(data, "takeovers.db")).close();
    openWelcomes(join(data, "welcomes.db")).close();
    const url = store === "PostgreSQL" ? await postgres.create() : "";
    const db = url ? await copyRuns(data, url) : null;
    /** @param file the SQLite file that has the table, which the statement names `quorum.TABLE`. */
    async function sql(statement: string, file = "journal"): Promise<object[]> {
      if (db) return await db.query(statement);
      const own = new DatabaseSync(join(data, `${file}.db`));
      const rows = own.prepare(statement.replaceAll("quorum.", "")).all();
      own.close();
      return rows.map((row) => ({ ...row }));
    }
    const env = { QUORUM_DATA: data, QUORUM_DATABASE_URL: url };
    return { data, db, hashes, sql, quorum: (...args: string[]) => inProcess(args, env) };
  };
}
