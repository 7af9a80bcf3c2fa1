// Connections to PostgreSQL: queries with a time limit, transactions and notifications.
import {
  Client,
  DatabaseError,
  Pool,
  TypeOverrides,
  types,
  type ClientBase,
  type ClientConfig,
  type PoolClient,
} from "pg";
import { causeOf } from "../../engine/log.ts";
import { lastingError, OutsideError } from "../../engine/ports.ts";
import { guestMigrations, migrations } from "./schema.ts";

/** Rejects with OutsideError, whose outcome is unknown if the connection was lost. No retries. */
export type Query = <Row extends object>(
  sql: string,
  values?: readonly unknown[],
) => Promise<Row[]>;

export interface Database {
  /** Host, port and database, without credentials. */
  readonly name: string;
  readonly query: Query;
  /** The same on a connection of its own, so that it never waits for other queries. */
  readonly urgent: Query;
  /** Commits if `work` resolves. */
  transaction<T>(work: (query: Query) => Promise<T>): Promise<T>;
  readonly listen: Listen;
  close(): Promise<void>;
}

interface DatabaseOptions {
  /** For commands whose statements may take long: no time limits. */
  readonly isPatient?: boolean;
  /** For commands that must not create or migrate the tables. */
  readonly isGuest?: boolean;
  /** Only connects: the tables may be missing or of another version. */
  readonly skipsMigration?: boolean;
}

const connectionsMax = 6;
/** A network partition sends no error, so only a time limit ends a query. */
const queryMs = 10_000;
const urgentMs = 2000;
const idleMs = 5000;
const migrationLock = 0x71_75_6f_72;

/** Connects and migrates. Rejects with OutsideError, which is lasting if waiting cannot help. */
export async function openDatabase(url: string, options: DatabaseOptions = {}): Promise<Database> {
  const name = nameOf(url);
  const config = (ms: number): ClientConfig => configOf(url, options.isPatient ? 0 : ms);
  const pool = poolOf(config(queryMs), connectionsMax);
  const own = poolOf(config(urgentMs), 1);
  const listener = openListener(() => new Client(config(urgentMs)));
  const database: Database = {
    name,
    query: queryOn(pool, name),
    urgent: queryOn(own, name),
    async transaction(work) {
      const client = await pool.connect().catch((error: unknown) => {
        throw databaseError(name, error);
      });
      const query = queryOn(client, name);
      let isCommitted = false;
      try {
        await query("begin");
        const result = await work(query);
        await query("commit");
        isCommitted = true;
        return result;
      } finally {
        // Closing the connection rolls back, also where a rollback would get no answer.
        client.release(!isCommitted);
      }
    },
    listen: listener.listen,
    close: () => Promise.all([listener.close(), pool.end(), own.end()]).then(() => undefined),
  };
  try {
    await database.transaction(
      async (query) => options.skipsMigration === true || migrate(query, name, options),
    );
  } catch (error) {
    await database.close();
    throw error;
  }
  return database;
}

function configOf(url: string, ms: number): ClientConfig {
  const parsers = new TypeOverrides();
  parsers.setTypeParser(types.builtins.INT8, Number);
  return {
    connectionString: url,
    application_name: ms === 0 ? "quorum command" : "quorum",
    connectionTimeoutMillis: ms || queryMs,
    query_timeout: ms,
    keepAlive: true,
    types: parsers,
  };
}

/**
 * The server has time limits too, or statements that were given up would use up its connections,
 * and a worker that was cut off would keep its locks. PgBouncer refuses them as startup parameters.
 */
function poolOf(config: ClientConfig, max: number): Pool {
  const ms = config.query_timeout ?? 0;
  const limits = `
    set statement_timeout = ${ms}; set idle_in_transaction_session_timeout = ${ms && idleMs}`;
  // An idle connection reports its loss as an event; the next query connects again.
  const onConnect = (client: ClientBase): unknown => client.on("error", () => {}).query(limits);
  return new Pool({ ...config, max, onConnect }).on("error", () => {});
}

const queryOn =
  (connection: Pool | PoolClient, name: string): Query =>
  async <Row extends object>(sql: string, values: readonly unknown[] = []) => {
    try {
      return (await connection.query<Row>(sql, [...values])).rows;
    } catch (error) {
      throw databaseError(name, error);
    }
  };

async function migrate(query: Query, name: string, { isGuest }: DatabaseOptions): Promise<void> {
  await query("select pg_advisory_xact_lock($1)", [migrationLock]);
  const [found] = await query<{ table: string | null; encoding: string }>(
    "select to_regclass('quorum.migration')::text as table, " +
      "current_setting('server_encoding') as encoding",
  );
  if (found?.encoding !== "UTF8") {
    throw unusableError(name, `its encoding is ${found?.encoding}. Create it with ENCODING 'UTF8'`);
  }
  if (found.table === null) {
    if (isGuest) throw unusableError(name, "it holds no data of Quorum. Check QUORUM_DATABASE_URL");
    await query("create schema if not exists quorum");
    await query("create table quorum.migration (number integer primary key)");
  }
  const { length: applied } = await query("select from quorum.migration");
  if (applied > migrations.length) {
    throw unusableError(name, "a newer version of Quorum has migrated it. Start that version");
  }
  for (const [index, sql] of migrations.entries()) {
    if (index < applied || (isGuest && index >= guestMigrations)) continue;
    if (isGuest)
      throw unusableError(name, "it is of an older version. Start this version of the app");
    await query(sql);
    await query("insert into quorum.migration values ($1)", [index + 1]);
  }
}

function nameOf(url: string): string {
  const parsed = URL.parse(url);
  return parsed ? `${parsed.host}${parsed.pathname}` : "of QUORUM_DATABASE_URL";
}

const unusableError = (name: string, because: string, cause?: unknown): OutsideError =>
  lastingError(`the database ${name} cannot be used: ${because}`, cause);

/**
 * Error classes that a retry does not fix: invalid data, constraints, credentials, an unknown
 * database, and permissions or syntax. Source: PostgreSQL manual, appendix A.
 */
const lastingClasses = ["22", "23", "28", "3D", "42"];

function databaseError(name: string, cause: unknown): OutsideError {
  const code = cause instanceof DatabaseError ? (cause.code ?? "") : "";
  const first: unknown = cause instanceof AggregateError ? cause.errors[0] : cause;
  if (lastingClasses.includes(code.slice(0, 2))) return unusableError(name, causeOf(first), cause);
  const message = `the database ${name} is unavailable: ${causeOf(first)}`;
  return new OutsideError(message, { outcome: "unknown", cause });
}

// Notifications arrive on one connection, which is replaced when it fails.

/**
 * Calls `hear` for each `pg_notify(channel, payload)`, and with null after each connection,
 * because notifications may have been missed. @returns a function that ends the calls.
 */
type Listen = (channel: string, hear: Hear) => () => void;
type Hear = (payload: string | null) => void;

const checkMs = 1000;

function openListener(newClient: () => Client) {
  const channels = new Map<string, Set<Hear>>();
  const subscribed = new Set<string>();
  let client: Client | null = null;
  let timer: NodeJS.Timeout | undefined;
  let lastCheck = Promise.resolve();
  let isClosed = false;

  const tell = (channel: string, payload: string | null): void =>
    channels.get(channel)?.forEach((hear) => hear(payload));

  async function check(): Promise<void> {
    if (!client) {
      client = newClient().on("error", () => {});
      client.on("notification", ({ channel, payload = "" }) => tell(channel, payload));
      await client.connect();
    }
    for (const channel of channels.keys()) {
      if (subscribed.has(channel)) continue;
      await client.query(`listen ${client.escapeIdentifier(channel)}`);
      subscribed.add(channel);
      tell(channel, null);
    }
    await client.query("select");
  }

  function drop(): void {
    client?.connection.stream.destroy();
    client = null;
    subscribed.clear();
  }

  function schedule(): void {
    lastCheck = lastCheck.then(async () => {
      if (isClosed) return;
      await check().catch(drop);
      clearTimeout(timer);
      timer = setTimeout(schedule, checkMs).unref();
    });
  }

  const listen: Listen = (channel, hear) => {
    channels.set(channel, (channels.get(channel) ?? new Set<Hear>()).add(hear));
    schedule();
    return () => void channels.get(channel)?.delete(hear);
  };

  async function close(): Promise<void> {
    isClosed = true;
    await lastCheck;
    clearTimeout(timer);
    drop();
  }

  return { listen, close };
}
