// A database that an earlier release left, on a real server: its runs and its day ledger stay.
import { Client } from "pg";
import { describe, expect, it, onTestFinished } from "vitest";
import { storedRunsOf } from "../../../src/adapters/postgres/archive.ts";
import { postgresDays } from "../../../src/adapters/postgres/daily-spending.ts";
import { migrations } from "../../../src/adapters/postgres/schema.ts";
import { digest } from "../../../src/core/kernel.ts";
import { chainStart, recordHash, verifyChain } from "../../../src/engine/journal/chain.ts";
import { raiseFormat, runAfter } from "../../../src/engine/journal/edge.ts";
import { foldJournal, retryUntilLoaded } from "../../../src/engine/journal/fold.ts";
import { asStored, meaningOf, storedEventsOf } from "../../golden/golden.ts";
import { owner } from "./owner.ts";
import { connect, hasPostgres, needsPostgres, usePostgres } from "./stage.ts";

const postgres = usePostgres();
const ledgerKey = "2026-11-24 repository 1";

it("keeps the migrations as they were released", () => {
  const released = ["8232283f905e", "99b683e0711e", "2bd26119a90f", "65e531912334"];
  expect(migrations.slice(0, 4).map((sql) => digest(sql).slice(0, 12))).toEqual(released);
});

/** A recorded journal up to its last merge, as an open run on an issue of its own. */
function openRun(name: string, issue: number) {
  const all = storedEventsOf(name);
  const begun = all.with(0, asStored({ ...all[0], run: `1/${issue}-aaaa` }));
  const events = begun.slice(0, 1 + all.findLastIndex(({ kind }) => kind === "merged"));
  const run = runAfter(events);
  const [id, body] = [run.started.run, JSON.stringify(events)];
  return {
    id,
    run,
    version: events.length,
    body,
    hash: recordHash(chainStart, id, events.length, body),
  };
}

/** A database with the first migrations, and the rows that a release with those wrote. */
async function leftBehind(applied: number, runs: readonly ReturnType<typeof openRun>[]) {
  const url = await postgres.create();
  const client = new Client(url);
  await client.connect();
  await client.query(
    "create schema quorum; create table quorum.migration (number integer primary key)",
  );
  await client.query(migrations.slice(0, applied).join(";"));
  await client.query("insert into quorum.migration select generate_series(1, $1::int)", [applied]);
  await client.query("insert into quorum.day values ($1, 70)", [ledgerKey]);
  for (const { id, version, body, hash } of runs) {
    const head =
      "insert into quorum.run (id, repository, version, ended, hash) values ($1, 1, $2, false, $3)";
    await client.query(head, [id, version, hash]);
    await client.query("insert into quorum.event values ($1, $2, $3, $4)", [
      id,
      version,
      body,
      hash,
    ]);
    if (applied < 3) continue;
    await client.query(`insert into quorum.snapshot values ($1, $2, '{"format":1}')`, [
      id,
      version,
    ]);
  }
  await client.end();
  return url;
}

describe.skipIf(!hasPostgres)(`a database of an earlier release${needsPostgres}`, () => {
  it.each([
    ["975156c1", 1, ["format1/half-done", "upgraded", "plain"]],
    ["86908aa3", 3, ["format1/half-done", "repaired"]],
    ["1cbc45ca", 4, ["format1/half-done", "format-raised", "overruled"]],
  ])("opens whole: commit %s, with %d migrations", async (_, applied, names) => {
    const runs = names.map((name, i) => openRun(name, i + 1));
    const db = await connect(await leftBehind(applied, runs));
    expect(await db.query("table quorum.migration")).toHaveLength(migrations.length);
    const { journal, member, leave } = await owner(db);
    onTestFinished(leave);
    expect(journal.live()).toEqual(runs.map(({ id }) => id));
    for (const { id, run, version, hash } of runs) {
      expect(journal.snapshots?.read(id)).toMatchObject({ phase: run.phase.kind });
      const read = await retryUntilLoaded(() => foldJournal(journal, id));
      expect(read).toMatchObject({ version, unreadable: null });
      expect(read.run && meaningOf(read.run)).toEqual(meaningOf(run));
      expect(journal.append(id, version, [raiseFormat(run.at)])).toMatchObject({ ok: true });
      await journal.flush();
      const stored = await storedRunsOf(db).stored(id);
      expect(stored && verifyChain(stored)).toMatchObject({
        kind: "intact",
        hashes: [{ version, hash }, { version: version + 1 }],
      });
    }
    const days = postgresDays(db, member);
    expect(await days.reserve(ledgerKey, 31, 100)).toBe(false);
    expect(await days.reserve(ledgerKey, 30, 100)).toBe(true);
  });
});
