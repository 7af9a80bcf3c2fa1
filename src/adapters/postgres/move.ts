// Reads or fills a whole database for a move, while no other process of Quorum uses it.
import { lastingError } from "../../engine/ports.ts";
import {
  columns,
  moveRefusedError,
  tables,
  type Row,
  type StoreSource,
  type StoreTarget,
} from "../../engine/stored-data.ts";
import { insertRun, storedRunsOf } from "./archive.ts";
import type { Database, Query } from "./database.ts";
import { repositoryIn, withoutNul } from "./inbox.ts";

const data = ["run", "event", ...tables].map((name) => `quorum.${name}`);
const rowsAtOnce = 500;

/** Throws OutsideError if the data now lives elsewhere. */
export async function checkNotMoved(db: Database): Promise<void> {
  const [moved] = await db.query<{ folder: string }>("table quorum.moved");
  if (!moved) return;
  const message =
    `the data in the database ${db.name} is not current: it was moved to the folder ` +
    `${moved.folder}. Unset QUORUM_DATABASE_URL, or bring it back with \`quorum move\`. ` +
    "To use this older copy anyway, run: delete from quorum.moved";
  throw lastingError(message);
}

/** Until the transaction ends, others can only read. */
async function lockDatabase(db: Database, query: Query): Promise<void> {
  await query(`lock ${data.join()}, quorum.moved, quorum.worker in exclusive mode`);
  const others = await query(
    "select from pg_stat_activity where datname = current_database() and " +
      "application_name = 'quorum' union all select from quorum.worker where until > now()",
  );
  if (others.length === 0) return;
  throw moveRefusedError(
    `Quorum is running on the database ${db.name}. Stop all its processes; ` +
      "one that was killed counts for 10 more seconds",
  );
}

/** Lets `work` copy the database, and marks it as moved. */
export function leaveDatabase<T>(
  db: Database,
  to: string,
  work: (source: StoreSource) => Promise<T>,
) {
  return db.transaction(async (query) => {
    await lockDatabase(db, query);
    await checkNotMoved(db);
    if (await isEmpty(query))
      throw moveRefusedError(`the database ${db.name} has no data of the app`);
    const result = await work({
      ...storedRunsOf(db),
      async *rows(table) {
        const order = table === "inbox" ? "number" : columns[table][0];
        const select = `select ${columns[table].join()} from quorum.${table} order by ${order}`;
        await query(`declare "${table}" cursor for ${select}`);
        const next = () => query<Row>(`fetch ${rowsAtOnce} from "${table}"`);
        for (let rows = await next(); rows.length > 0; rows = await next()) yield* rows;
      },
    });
    await query("insert into quorum.moved values ($1)", [to]);
    return result;
  });
}

/** Lets `work` fill a database that is new, or whose data was moved away: that data is replaced. */
export function enterDatabase<T>(db: Database, work: (target: StoreTarget) => Promise<T>) {
  return db.transaction(async (query) => {
    await lockDatabase(db, query);
    const wasMoved = (await query("delete from quorum.moved returning 1")).length > 0;
    if (wasMoved) await query(`truncate ${data.join()} cascade`);
    if (!(await isEmpty(query))) {
      throw moveRefusedError(
        `the database ${db.name} already has data of the app. Name an empty one`,
      );
    }
    return await work({
      run: (stored) => insertRun(query, stored),
      async rows(table, rows) {
        const names = [...columns[table], ...(table === "inbox" ? ["repository"] : [])].join();
        await query(
          `insert into quorum.${table} (${names}) ` +
            `select ${names} from json_populate_recordset(null::quorum.${table}, $1)`,
          [JSON.stringify(table === "inbox" ? rows.map(deliveryOf) : rows)],
        );
      },
    });
  });
}

const deliveryOf = (row: Row): Row => ({
  ...row,
  semantic: withoutNul(String(row["semantic"])),
  because: withoutNul(String(row["because"])),
  repository: repositoryIn(String(row["payload"]) || "{}"),
});

async function isEmpty(query: Query): Promise<boolean> {
  const any = data.map((table) => `select from ${table}`).join(" union all ");
  return (await query(`${any} limit 1`)).length === 0;
}
