// The DayStore port in memory, on SQLite and on PostgreSQL, each as three processes see it.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { postgresDays } from "../../src/adapters/postgres/daily-spending.ts";
import { openDays } from "../../src/adapters/sqlite/daily-spending.ts";
import { DayLedger } from "../../src/engine/budget/daily-limits.ts";
import { memoryDays, type DayStore } from "../../src/engine/stores.ts";
import {
  hasPostgres,
  needsPostgres,
  usePostgres,
  withTables,
  worker,
} from "../adapters/postgres/stage.ts";

const postgres = usePostgres(withTables);
const day = "1970-01-01";
const money = (microUsd: number) => ({ microUsd, tokens: 0 });

/** Makes an empty store. @returns a function that opens it for one more process. */
type Create = () => Promise<() => Promise<DayStore>>;

const inMemory: Create = () => {
  const sums = new Map<string, number>();
  return Promise.resolve(() => Promise.resolve(memoryDays(sums)));
};

const onSqlite: Create = () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-days-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return Promise.resolve(() => {
    const days = openDays(join(folder, "days.db"));
    onTestFinished(() => days.close());
    return Promise.resolve(days);
  });
};

const onPostgres: Create = async () => {
  const url = await postgres.create();
  return async () => {
    const { db, member } = await worker(url, 60_000);
    return postgresDays(db, member);
  };
};

async function sumIn(days: DayStore, key = day): Promise<number> {
  await days.add(key, 0);
  return days.read(key);
}

function contract(create: Create): void {
  it("takes a sum that just fits, and nothing beyond it, each day for itself", async () => {
    const open = await create();
    const [one, other] = [await open(), await open()];
    expect(await one.reserve(day, 101, 100)).toBe(false);
    expect(await one.reserve(day, 60, 100)).toBe(true);
    expect(await other.reserve(day, 41, 100)).toBe(false);
    expect(other.read(day)).toBe(60);
    expect(await other.reserve(day, 40, 100)).toBe(true);
    expect([await sumIn(one), await sumIn(one, "1970-01-02")]).toEqual([100, 0]);
  });

  it("applies changes in the order of their calls, and counts them at once", async () => {
    const days = await (await create())();
    const changes = [days.add(day, 100), days.add(day, -70), days.reserve(day, 70, 100)];
    expect(days.read(day)).toBe(100);
    expect((await Promise.all(changes)).at(-1)).toBe(true);
  });

  it("raises a sum and never lowers it", async () => {
    const days = await (await create())();
    await days.raise(day, 1e15);
    await days.raise(day, 5);
    expect(days.read(day)).toBe(1e15);
  });

  it("gives ledgers that reserve at the same time exactly the limit", async () => {
    const open = await create();
    const stores = [await open(), await open(), await open()];
    const limits = { microUsd: 1000, tokens: null };
    const ledgers = stores.map((days) => new DayLedger(days, limits, () => 0));
    const asked = ledgers.flatMap((one) =>
      Array.from({ length: 60 }, () => one.reserve(money(10))),
    );
    const held = (await Promise.all(asked)).filter((one) => one.kind === "reserved");
    expect(held).toHaveLength(100);
    for (const one of held) one.settle(money(3));
    await Promise.all(ledgers.map((one) => one.release()));
    expect(await sumIn(await open())).toBe(300);
  });
}

describe("days in memory", () => contract(inMemory));
describe("days on SQLite", () => contract(onSqlite));
describe.skipIf(!hasPostgres)(`days on PostgreSQL${needsPostgres}`, () => {
  contract(onPostgres);

  it("counts only the calls in flight of a worker that never releases", async () => {
    const days = await (await onPostgres())();
    const ledger = new DayLedger(days, { microUsd: 1e6, tokens: null }, () => 0);
    const ended = await ledger.reserve(money(100));
    await ledger.reserve(money(100));
    if (ended.kind === "reserved") ended.settle(money(7));
    expect(await sumIn(days)).toBe(107);
  });

  it("grants nothing to a worker that was frozen past its lease while it asked", async () => {
    const { db, member } = await worker(await postgres.create(), 60_000);
    const query: typeof db.query = (...given) => {
      const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 60_000);
      onTestFinished(() => clock.mockRestore());
      return db.query(...given);
    };
    const days = postgresDays({ ...db, query }, member);
    await expect(days.reserve(day, 1, 100)).rejects.toThrow("lease has ended");
  });

  it("makes a refund and a reservation wait for a database that restarts", async () => {
    const days = await (await onPostgres())();
    const server = await postgres.server();
    await days.add(day, 100);
    await server.crash();
    const changes = [days.add(day, -30), days.reserve(day, 30, 100), days.reserve(day, 1, 100)];
    await server.start();
    expect(await Promise.all(changes)).toEqual([undefined, true, false]);
  });
});
