// Leases of workers, connections and migrations, on a real server.
import { once } from "node:events";
import { describe, expect, it, vi } from "vitest";
import { openDatabase } from "../../../src/adapters/postgres/database.ts";
import { connect, hasPostgres, needsPostgres, usePostgres, worker } from "./stage.ts";

const postgres = usePostgres();
const patiently = { timeout: 60_000 };

describe.skipIf(!hasPostgres)(`a database${needsPostgres}`, () => {
  it("is migrated once when several processes start together", async () => {
    const url = await postgres.create();
    const [db] = await Promise.all([connect(url), connect(url), connect(url)]);
    expect(await db.query("select count(*) from quorum.shard")).toEqual([{ count: 64 }]);
  });

  it("is refused after a newer version has migrated it", async () => {
    const url = await postgres.create();
    await (await connect(url)).query("insert into quorum.migration values (99)");
    await expect(openDatabase(url)).rejects.toThrow("a newer version of Quorum has migrated it");
  });

  it("names a wrong password as lasting, without showing it", async () => {
    const url = (await postgres.create()).replace(/:\w+@/, ":wrong-secret@");
    const error: unknown = await openDatabase(url).catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ lasting: true });
    expect(String(error)).toContain("password authentication failed");
    expect(String(error)).not.toContain("wrong-secret");
  });

  it("ends a statement on the server too when its time is up", async () => {
    const db = await connect(await postgres.create());
    await expect(db.urgent("select pg_sleep(600)")).rejects.toThrow("timeout");
    const sleeping = "select from pg_stat_activity where wait_event = 'PgSleep'";
    await vi.waitFor(async () => expect(await db.query(sleeping)).toEqual([]), patiently);
    expect(await db.query("show idle_in_transaction_session_timeout")).toEqual([
      { idle_in_transaction_session_timeout: "5s" },
    ]);
  });

  it("delivers notifications again after a crash of the server", async () => {
    const db = await connect(await postgres.create());
    const heard: (string | null)[] = [];
    db.listen("news", (payload) => heard.push(payload));
    await vi.waitFor(() => expect(heard).toEqual([null]), patiently);
    await (await postgres.server()).crash();
    await (await postgres.server()).start();
    await vi.waitFor(() => expect(heard).toEqual([null, null]), patiently);
    await db.query("select pg_notify('news', 'back')");
    await vi.waitFor(() => expect(heard.at(-1)).toBe("back"), patiently);
  });
});

describe.skipIf(!hasPostgres)(`a worker's lease${needsPostgres}`, () => {
  it("ends by the worker's own clock while the database is down", async () => {
    const { db, member } = await worker(await postgres.create(), 2000);
    await (await postgres.server()).crash();
    await expect(member.persist(() => db.query("select"))).rejects.toThrow("lease has ended");
    expect(member.lost.aborted).toBe(true);
    await (await postgres.server()).start();
  });

  it("ends when its row is deleted", async () => {
    const { db, member } = await worker(await postgres.create());
    await Promise.all([once(member.lost, "abort"), db.query("delete from quorum.worker")]);
    expect(() => member.check()).toThrow("its row was deleted");
  });

  it("is deleted by another worker once it has expired", async () => {
    const { db, member } = await worker(await postgres.create());
    await db.query("insert into quorum.worker values ('dead', 'worker', 'host', now())");
    const ids = () => db.query("select id from quorum.worker");
    await vi.waitFor(async () => expect(await ids()).toEqual([{ id: member.id }]), patiently);
  });
});
