// The journal and inbox on PostgreSQL: the contracts, and what several workers add to them.
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { openDatabase, type Database } from "../../../src/adapters/postgres/database.ts";
import { eraserOf } from "../../../src/adapters/postgres/forget.ts";
import { parseRunId } from "../../../src/core/run/names.ts";
import { chainStart, recordHash } from "../../../src/engine/journal/chain.ts";
import { NotLoaded, retryUntilLoaded } from "../../../src/engine/journal/fold.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { inboxContract, one, type KeptInbox } from "../../contract/inbox.ts";
import { facts, journalContract, runNamed, told, type Kept } from "../../contract/journal.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";
import { owner } from "./owner.ts";
import {
  connect,
  hasPostgres,
  leaveShards,
  needsPostgres,
  usePostgres,
  withTables,
  worker as starting,
} from "./stage.ts";

const postgres = usePostgres(withTables);
const patiently = { timeout: 60_000 };
const run = runNamed(1);
let shared: Promise<Database> | undefined;
afterAll(async () => await (await shared)?.close());

/** A worker that lived on without its row would lock shards while the next one takes them. */
let leaveLast: (() => Promise<void>) | undefined;

async function keptIn(db: Database): Promise<Kept & KeptInbox> {
  const { journal, inbox, leave } = await owner(db);
  leaveLast = leave;
  const reopened = () => leave().then(() => keptIn(db));
  return { journal, inbox, reopened, settled: () => journal.flush(), close: leave };
}

async function emptied() {
  const db = await (shared ??= postgres.create().then((url) => openDatabase(url)));
  await leaveLast?.();
  await db.query("delete from quorum.worker; delete from quorum.run; delete from quorum.inbox");
  // The contracts name only these repositories, and open the stores a hundred times.
  await leaveShards(db, [0, 1, 7, 8, 11]);
  return await keptIn(db);
}

async function joined(db: Database, leaseMs?: number) {
  const worker = await owner(db, leaseMs);
  onTestFinished(worker.leave);
  return worker;
}

describe.skipIf(!hasPostgres)(`PostgreSQL${needsPostgres}`, () => {
  journalContract("a journal", emptied);
  inboxContract("an inbox", emptied);
});

describe.skipIf(!hasPostgres)(`workers on one database${needsPostgres}`, () => {
  it("make the snapshots that are missing, and fetch a run's events only when asked", async () => {
    const db = await connect(await postgres.create());
    const { started } = opened(planOf(unit("u1")));
    const first = await owner(db);
    first.journal.append(started.run, 0, [started]);
    await first.journal.flush().then(first.leave);
    const { journal } = await joined(db);
    expect(journal.snapshots?.read(started.run)).toMatchObject({ phase: "briefing" });
    expect(() => told(journal, started.run)).toThrow(NotLoaded);
    expect(await retryUntilLoaded(() => told(journal, started.run))).toEqual([started]);
    await journal.flush();
    expect(await db.query("select version from quorum.snapshot")).toEqual([{ version: 1 }]);
    await eraserOf(db).erase([started.run], 1);
    expect(await db.query("table quorum.snapshot")).toEqual([]);
  });

  it("hand over only shards that are idle, with their runs and deliveries", async () => {
    const db = await connect(await postgres.create());
    const first = await joined(db);
    const id = parseRunId("63/1-aaaa");
    if (!id) throw new Error("a run");
    first.journal.append(id, 0, facts(0, 2));
    first.takeovers.write(63, "{}");
    await first.inbox.put(one(1, { payload: '{"repository":{"id":63}}' }));
    await first.inbox.put(one(2, { payload: '{"repository":{"id":62}}' }));
    const claimed = [first.inbox.claim(5000), first.inbox.claim(5000)];
    expect(claimed.map((delivery) => delivery?.delivery)).toEqual(["d1", "d2"]);
    first.inbox.failed("d1", "later", 9000);
    const second = await joined(db);
    await vi.waitFor(() => expect(second.inbox.dueAt()).toBe(9000), patiently);
    expect(told(second.journal, id)).toEqual(facts(0, 2));
    expect(second.takeovers.read(63)).toBe("{}");
    expect(() => first.journal.append(id, 2, facts(2, 1))).toThrow("another worker owns");
    expect([first.inbox.claim(9000), first.journal.live()]).toEqual([null, []]);
    expect(await db.query("select worker from quorum.shard where id = 62")).toEqual([
      { worker: first.member.id },
    ]);
    first.share.announce(5, true);
    await vi.waitFor(() => expect(second.state.installations).toEqual([[5, true]]), patiently);
    expect(first.state.installations).toEqual([]);
  });

  it("leave no shards for a worker that has joined but does not lease yet", async () => {
    const url = await postgres.create();
    const { db } = await starting(url);
    await joined(db);
    expect(await db.query("select id from quorum.shard where worker is null")).toEqual([]);
  });

  it("cannot write after another has taken their place", async () => {
    const db = await connect(await postgres.create());
    const zombie = await joined(db, 600_000);
    zombie.journal.append(run, 0, facts(0, 1));
    await zombie.journal.flush();
    await db.query("delete from quorum.worker");
    const next = await joined(db);
    zombie.journal.append(run, 1, facts(50, 1));
    await expect(zombie.journal.flush()).rejects.toThrow("lease has ended");
    next.journal.append(run, 1, facts(1, 1));
    await next.journal.flush();
    const [a, b] = [JSON.stringify(facts(0, 1)), JSON.stringify(facts(1, 1))];
    const hash = recordHash(recordHash(chainStart, run, 1, a), run, 2, b);
    expect(await db.query("select version, hash from quorum.run")).toEqual([{ version: 2, hash }]);
  });

  it("write once when the answer to a commit is lost", async () => {
    const db = await connect(await postgres.create());
    let losses = 2;
    const transaction: Database["transaction"] = async (work) => {
      const result = await db.transaction(work);
      if ((losses -= 1) >= 0) throw new OutsideError("lost", { outcome: "unknown" });
      return result;
    };
    const { journal, inbox } = await joined({ ...db, transaction });
    await inbox.put(one(1));
    inbox.claim(5000);
    journal.append(run, 0, facts(0, 1));
    await journal.flush();
    expect(losses).toBe(-1);
    expect(await db.query("select tries from quorum.inbox")).toEqual([{ tries: 1 }]);
    expect(await db.query("select version from quorum.event")).toEqual([{ version: 1 }]);
  });

  it("wait for a database that restarts, and lose nothing", async () => {
    const [db, server] = [await connect(await postgres.create()), await postgres.server()];
    const { journal, member } = await joined(db, 20_000);
    await server.crash();
    journal.append(run, 0, facts(0, 3));
    await Promise.all([journal.flush(), server.start()]);
    expect(await db.query("select version from quorum.event")).toEqual([{ version: 3 }]);
    expect(member.lost.aborted).toBe(false);
  });

  it("welcome a repository once", async () => {
    const db = await connect(await postgres.create());
    const first = await joined(db);
    first.welcomes.put([1, 2, 3].map((id) => [id, `r${id}`]));
    first.welcomes.end(1, true);
    first.welcomes.end(2, false);
    await first.leave();
    const { welcomes } = await joined(db);
    expect(welcomes.waiting()).toEqual(["r3"]);
    welcomes.put([1, 2].map((id) => [id, `again ${id}`]));
    expect(welcomes.waiting().toSorted()).toEqual(["again 2", "r3"]);
  });
});

describe.skipIf(!hasPostgres)(`saved conversations${needsPostgres}`, () => {
  it("lose no event when the database refuses them", async () => {
    const db = await connect(await postgres.create());
    await db.query("alter table quorum.conversation add check (body = '')");
    const { journal } = await joined(db);
    journal.append(run, 0, facts(0, 1));
    journal.conversations.save(run, "key", "[1]");
    await journal.flush();
    expect(await db.query("select run from quorum.event")).toEqual([{ run }]);
    expect(() => journal.conversations.save(run, "key", "[2]")).toThrow("check constraint");
  });

  it("are deleted with their run", async () => {
    const db = await connect(await postgres.create());
    const { journal, eraser } = await joined(db);
    journal.append(run, 0, facts(0, 1));
    journal.conversations.save(run, "key", "[1]");
    await journal.flush();
    expect(await db.query("table quorum.conversation")).toHaveLength(1);
    await eraser.erase([run], 5);
    expect(await db.query("table quorum.conversation")).toEqual([]);
  });

  it("are added to an older database by the app, which other commands open as it is", async () => {
    const url = await postgres.create();
    const db = await connect(url);
    await db.query(
      "drop table quorum.conversation; drop function quorum.remove_conversations cascade; " +
        "drop table quorum.snapshot; drop function quorum.remove_snapshot cascade; " +
        "delete from quorum.migration where number > 1",
    );
    await (await openDatabase(url, { isGuest: true })).close();
    expect(await db.query("table quorum.migration")).toHaveLength(1);
    expect(await (await connect(url)).query("table quorum.conversation")).toEqual([]);
  });
});
