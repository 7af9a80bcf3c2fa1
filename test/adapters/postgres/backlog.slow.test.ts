// A worker that finds more in the database than one query can carry.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Database, Query } from "../../../src/adapters/postgres/database.ts";
import { OutsideError } from "../../../src/engine/ports.ts";
import { facts, runNamed, told } from "../../contract/journal.ts";
import { owner } from "./owner.ts";
import { connect, hasPostgres, needsPostgres, usePostgres, withTables } from "./stage.ts";

const postgres = usePostgres(withTables);
const timeout = new OutsideError("Query read timeout", { outcome: "unknown" });

async function joined(db: Database, query: Query = db.query) {
  const worker = await owner({ ...db, query }, 600_000);
  onTestFinished(worker.leave);
  return worker;
}

const carrying =
  (db: Database, rowsMax: number): Query =>
  async <Row extends object>(...all: Parameters<Query>) => {
    const rows = await db.query<Row>(...all);
    if (rows.length > rowsMax) throw timeout;
    return rows;
  };

const deliveries = (count: number, state: string): string => `
  insert into quorum.inbox (delivery, semantic, event, payload, at, due, repository, state)
  select n, n, 'issues', '{}', n, n, (n - 1) / 20, '${state}' from generate_series(1, ${count}) n`;

describe.skipIf(!hasPostgres)(`a worker with a backlog${needsPostgres}`, () => {
  it("loads a long run in pieces", async () => {
    const db = await connect(await postgres.create());
    const first = await joined(db);
    const [long, short] = [runNamed(1), runNamed(2)];
    for (let n = 0; n < 10_000; n += 1) first.journal.append(long, n, facts(n, 1));
    first.journal.append(short, 0, facts(0, 3));
    await first.leave();
    const { journal } = await joined(db, carrying(db, 5000));
    expect([told(journal, long), told(journal, short)]).toEqual([facts(0, 10_000), facts(0, 3)]);
  });

  it("works on its other shards while one cannot be loaded", async () => {
    const db = await connect(await postgres.create());
    let isFailing = true;
    const { journal } = await joined(db, (sql, values) =>
      isFailing && values?.[0] === 1 ? Promise.reject(timeout) : db.query(sql, values),
    );
    expect(journal.ofIssue(2, 1)).toEqual([]);
    expect(() => journal.ofIssue(1, 1)).toThrow(OutsideError);
    isFailing = false;
    await vi.waitFor(() => journal.ofIssue(1, 1), { timeout: 60_000 });
  });

  it("fetches a part of the webhooks, with the first of each repository", async () => {
    const db = await connect(await postgres.create());
    const { inbox } = await joined(db, carrying(db, 1000));
    await db.query(deliveries(4000, "new"));
    await inbox.refresh();
    const claimed = Array.from({ length: 4000 }, () => inbox.claim(5000) ?? []).flat();
    expect(claimed.length).toBe(1000);
    const firsts = claimed.filter(({ delivery }) => Number(delivery) % 20 === 1);
    expect(firsts).toHaveLength(200);
    await inbox.refresh();
    expect(inbox.claim(5000)).not.toBeNull();
  });

  it("prunes more webhooks than one statement deletes", async () => {
    const db = await connect(await postgres.create());
    await db.query(deliveries(10_010, "done"));
    await (await joined(db)).inbox.prune(10_010);
    expect(await db.query("select delivery from quorum.inbox")).toEqual([{ delivery: "10010" }]);
  });
});
