// The inbox on node:sqlite: deliveries that arrive together are committed together, and synced off
// the event loop.
import { DatabaseSync } from "node:sqlite";
import type { Instant } from "../../core/kernel.ts";
import type { Health } from "../../engine/dashboard-ports.ts";
import {
  InboxQueue,
  parkedUntil,
  type Inbox,
  type InboxFigures,
  type IncomingDelivery,
  type QueuedDelivery,
} from "../../engine/inbox.ts";
import { redact } from "../../engine/secrets.ts";
import { openDisk, type Disk } from "./flush-to-disk.ts";

const schema = `
  create table if not exists inbox (
    delivery text primary key, semantic text not null unique, event text not null,
    payload text not null, at integer not null, state text not null default 'new',
    due integer not null, tries integer not null default 0, because text not null default ''
  ) strict;
  create index if not exists inbox_due on inbox (due) where state = 'new';
`;

/** 16 MB of log: a checkpoint holds the event loop up while it syncs, so there are few of them. */
const checkpointPages = 4000;

interface PendingDelivery extends QueuedDelivery {
  readonly delivery: string;
  readonly tries: number;
}

export interface SqliteInbox extends Inbox {
  holds(delivery: string): boolean;
  seen(semanticPrefix: string, since: Instant): boolean;
  prune(before: Instant): void;
  figures(): InboxFigures;
  /** Commits what is pending and closes the file. */
  close(): void;
}

interface WaitingPut {
  readonly incoming: IncomingDelivery;
  readonly resolve: (kept: "new" | "duplicate") => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Opens the file, or memory with ":memory:". Marks of claims and of what is done may be lost in a
 * crash: then a delivery is handled again, which is harmless.
 */
export function openInbox(file: string, diskOf = openDisk): SqliteInbox {
  const db = new DatabaseSync(file);
  db.exec("pragma journal_mode = wal; pragma synchronous = normal; pragma busy_timeout = 2000");
  db.exec(`pragma wal_autocheckpoint = ${checkpointPages}`);
  db.exec(schema);
  db.exec(`update inbox set due = at, tries = 0 where state = 'new' and due = ${parkedUntil}`);
  const statements = prepareStatements(db);
  const queue = new InboxQueue<PendingDelivery>();
  for (const row of statements.waiting.all()) queue.add(pendingOf(row));
  const claimed = new Map<string, PendingDelivery>();
  const disk = diskOf(file);
  const group = makeGroupCommit(db, disk, (one) => storeDelivery(statements, one), queue);

  return {
    put: group.put,
    claim(now) {
      for (let one = queue.take(now); one !== null; one = queue.take(now)) {
        const { delivery } = one;
        const row = statements.read.get(delivery);
        if (row === undefined) continue;
        const [tries, at] = [one.tries + 1, Number(row["at"])];
        claimed.set(delivery, { ...one, tries });
        group.mark(() => statements.tried.run(delivery));
        return {
          delivery,
          event: String(row["event"]),
          payload: String(row["payload"]),
          at,
          tries,
        };
      }
      return null;
    },
    done(delivery) {
      claimed.delete(delivery);
      group.mark(() => statements.done.run(delivery));
    },
    failed(delivery, because, again) {
      const [one, reason] = [claimed.get(delivery), redact(because).slice(0, 1000)];
      claimed.delete(delivery);
      if (one && again !== null) queue.add({ ...one, due: again });
      group.mark(() =>
        again === null
          ? statements.dead.run(reason, delivery)
          : statements.again.run(again, reason, delivery),
      );
      group.flush();
    },
    dueAt: () => queue.dueAt(),
    holds: (delivery) => statements.holds.get(delivery) !== undefined,
    seen: (prefix, since) => statements.seen.get(prefix, `${prefix}\uffff`, since) !== undefined,
    prune(before) {
      statements.prune.run(before);
    },
    figures: () => {
      group.flush();
      const row = statements.figures.get() ?? {};
      return { waiting: Number(row["waiting"] ?? 0), dead: Number(row["dead"] ?? 0) };
    },
    close() {
      group.close();
      db.close();
      disk.close();
    },
  };
}

type Mark = () => unknown;

const marksMs = 50;
/** Between tries to write marks on a disk that is full. */
const againMs = 1000;

/** Gathers the deliveries of one turn of the event loop, and all marks, into one transaction. */
function makeGroupCommit(
  db: DatabaseSync,
  disk: Disk,
  keepOne: (one: IncomingDelivery) => PendingDelivery | null,
  queue: InboxQueue<PendingDelivery>,
) {
  let waiting: WaitingPut[] = [];
  let marks: Mark[] = [];
  let closed = false;
  let scheduled: NodeJS.Immediate | null = null;
  let later: NodeJS.Timeout | null = null;

  const commit = (): void => {
    if (scheduled) clearImmediate(scheduled);
    if (later) clearTimeout(later);
    [scheduled, later] = [null, null];
    if (waiting.length + marks.length === 0) return;
    const [puts, ours] = [waiting, marks];
    waiting = [];
    marks = [];
    try {
      db.exec("begin immediate");
      for (const mark of ours) mark();
      const kept = puts.map((one) => keepOne(one.incoming));
      db.exec("commit");
      for (const one of kept) if (one) queue.add(one);
      if (puts.length > 0) settle(puts, kept);
    } catch (error) {
      if (db.isTransaction) db.exec("rollback");
      for (const one of puts) one.reject(error);
      marks = [...ours, ...marks];
      if (marks.length > 0 && !closed) later ??= setTimeout(commit, againMs);
    }
  };

  const settle = (puts: readonly WaitingPut[], kept: readonly (PendingDelivery | null)[]): void => {
    disk.sync().then(
      () => puts.forEach((one, i) => one.resolve(kept[i] ? "new" : "duplicate")),
      (error: unknown) => puts.forEach((one) => one.reject(error)),
    );
  };

  return {
    put: (incoming: IncomingDelivery) =>
      new Promise<"new" | "duplicate">((resolve, reject) => {
        if (closed) return reject(new Error("the inbox is closed"));
        waiting.push({ incoming, resolve, reject });
        scheduled ??= setImmediate(commit);
      }),
    /** Writes with the next commit, at most a moment later: nobody waits for it. */
    mark(mark: Mark) {
      marks.push(mark);
      later ??= setTimeout(commit, marksMs);
    },
    flush: commit,
    /** A last commit; what it cannot write is lost. */
    close() {
      closed = true;
      commit();
    },
  };
}

const pendingColumns =
  "delivery, due, tries, iif(json_valid(payload), payload ->> '$.repository.id', 0) as repository";

type Statements = ReturnType<typeof prepareStatements>;

function prepareStatements(db: DatabaseSync) {
  return {
    insert: db.prepare(
      "insert into inbox (delivery, semantic, event, payload, at, due) values (?, ?, ?, ?, ?, ?) " +
        `on conflict do nothing returning ${pendingColumns}`,
    ),
    revive: db.prepare(
      "update inbox set state = 'new', tries = 0, due = ?, payload = ? " +
        `where semantic = ? and state = 'dead' returning ${pendingColumns}`,
    ),
    waiting: db.prepare(
      `select ${pendingColumns} from inbox where state = 'new' order by due, rowid`,
    ),
    read: db.prepare("select event, payload, at from inbox where delivery = ? and state = 'new'"),
    tried: db.prepare("update inbox set tries = tries + 1 where delivery = ?"),
    done: db.prepare("update inbox set state = 'done', payload = '' where delivery = ?"),
    again: db.prepare("update inbox set due = ?, because = ? where delivery = ?"),
    dead: db.prepare("update inbox set state = 'dead', because = ? where delivery = ?"),
    holds: db.prepare("select 1 from inbox where delivery = ?"),
    seen: db.prepare(
      "select 1 from inbox where semantic >= ? and semantic < ? and at >= ? " +
        "and state <> 'dead' limit 1",
    ),
    prune: db.prepare("delete from inbox where state in ('done', 'dead') and at < ?"),
    figures: db.prepare(
      "select sum(state = 'new') as waiting, sum(state = 'dead') as dead from inbox",
    ),
  };
}

/** @returns null for a duplicate. */
function storeDelivery(statements: Statements, one: IncomingDelivery): PendingDelivery | null {
  const { delivery, semanticKey, event, payload, at } = one;
  const row =
    statements.insert.get(delivery, semanticKey, event, payload, at, at) ??
    statements.revive.get(at, payload, semanticKey);
  return row ? pendingOf(row) : null;
}

const pendingOf = (row: Record<string, unknown>): PendingDelivery => ({
  delivery: String(row["delivery"]),
  repository: Number(row["repository"]) || 0,
  due: Number(row["due"]),
  tries: Number(row["tries"]),
});

const byRepository = `
  select iif(json_valid(payload), payload ->> '$.repository.id', null) as repository,
    sum(state = 'new') as waiting, sum(state = 'dead') as dead,
    min(at) filter (where state = 'new') as since, max(because) as because
  from inbox where state <> 'done' group by 1`;

/** Reads what waits in the inbox, beside the connection that writes its file. */
export function readBacklog(file: string): Pick<Health, "backlog" | "deliveredAt"> {
  const db = new DatabaseSync(file, { readOnly: true });
  try {
    const last = db.prepare("select at from inbox order by rowid desc limit 1").get();
    const rows = db.prepare(byRepository).all();
    const backlog = rows.map(({ repository, waiting, dead, since, because }) => ({
      repository: Number(repository),
      waiting: Number(waiting),
      dead: Number(dead),
      since: since === null ? null : Number(since),
      because: String(because),
    }));
    return { backlog, deliveredAt: last ? Number(last["at"]) : null };
  } finally {
    db.close();
  }
}
