// Limits over several workers on a real server: under load, after a death, and across a crash.
import { describe, expect, it, vi } from "vitest";
import type { Database } from "../../../src/adapters/postgres/database.ts";
import { postgresLimits } from "../../../src/adapters/postgres/shared-rate-limits.ts";
import type { Limit, LimitRule } from "../../../src/engine/limits/rates-and-pauses.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { hasPostgres, needsPostgres, usePostgres, withTables, worker } from "./stage.ts";

const postgres = usePostgres(withTables);
const patiently = { timeout: 30_000, interval: 5 };

async function open(url: string, rule: LimitRule) {
  const { db, member } = await worker(url, 120_000);
  return { db, member, limit: postgresLimits(db, member).open("model m", rule) };
}

/** Calls that stay inside the limit until the test ends them, oldest first. */
function callsOn(limits: readonly Limit[], each: number) {
  const inside: (() => void)[] = [];
  const counts = { most: 0, entered: 0 };
  for (const [repository, limit] of limits.entries()) {
    for (let n = 0; n < each; n += 1) {
      void limit.enter({ repository }).then((entry) => {
        if (entry.kind !== "slot") return null;
        counts.entered += 1;
        return (counts.most = Math.max(counts.most, inside.push(entry.leave)));
      });
    }
  }
  const end = (count: number): void => inside.splice(0, count).forEach((leave) => leave());
  const reach = (count: number) =>
    vi.waitFor(() => expect(counts.entered).toBeGreaterThanOrEqual(count), patiently);
  return { counts, end, reach };
}

describe.skipIf(!hasPostgres)(`a limit in PostgreSQL${needsPostgres}`, () => {
  it("of 8 never lets 9 of four workers' calls through, also across a crash", async () => {
    const [url, server] = [await postgres.create(), await postgres.server()];
    const workers = await Promise.all([1, 2, 3, 4].map(() => open(url, { atOnceMax: 8 })));
    const { counts, end, reach } = callsOn(
      workers.map(({ limit }) => limit),
      42,
    );
    for (let ended = 0; ended < 160; ended += 4) {
      await reach(ended + 8);
      end(2);
      if (ended === 80) await server.crash();
      end(2);
      if (ended === 80) await server.start();
    }
    await reach(168);
    expect(counts).toEqual({ most: 8, entered: 168 });
  });

  it("frees a dead worker's slots with its row, but not one that was handed over", async () => {
    const url = await postgres.create();
    const [dead, alive] = [await open(url, { atOnceMax: 3 }), await open(url, { atOnceMax: 3 })];
    const [sent] = await Promise.all([1, 2, 3].map(() => dead.limit.enter({})));
    const waiting = dead.limit.enter({});
    await alive.limit.enter({ slot: sent?.kind === "slot" ? sent.id : "" });
    const { counts, reach } = callsOn([alive.limit], 3);
    await alive.db.query("delete from quorum.worker where id = $1", [dead.member.id]);
    await reach(2);
    expect(await waiting).toMatchObject({ kind: "ended" });
    expect([counts.entered, alive.limit.view().waiting]).toEqual([2, 1]);
  });

  it("loses no slot when the answer to a commit is lost", async () => {
    let lostAnswers = 0;
    const losing = (db: Database): Database => ({
      ...db,
      async transaction(work) {
        const result = await db.transaction(work);
        if (lostAnswers === 0) return result;
        lostAnswers -= 1;
        throw new OutsideError("the connection was reset", { outcome: "unknown" });
      },
    });
    const { db, member } = await worker(await postgres.create());
    const limit = postgresLimits(losing(db), member).open("model m", { atOnceMax: 1 });
    await limit.known;
    lostAnswers = 2;
    const entry = await limit.enter({});
    expect(await db.query("select id from quorum.slot")).toEqual([
      { id: entry.kind === "slot" && entry.id },
    ]);
  });

  it("keeps its window and its pause for a worker that joins later", async () => {
    const url = await postgres.create();
    const rule = { atOnceMax: 1, windows: [{ max: 9, ms: 3_600_000 }] };
    const first = await open(url, rule);
    const entry = await first.limit.enter({});
    const second = await open(url, rule);
    await second.limit.known;
    first.limit.pause(3_600_000);
    await vi.waitFor(() => expect(second.limit.view().pausedMs).toBeGreaterThan(0), patiently);
    await first.member.leave();
    const { limit } = await open(url, rule);
    await limit.known;
    expect([entry.kind, limit.view().starts, limit.view().pausedMs > 0]).toEqual(["slot", 1, true]);
  });
});
