// The hash chain of a journal file: every change is found, and older files are chained on opening.
import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, describe, expect, it } from "vitest";
import { storedRunsOf } from "../../../src/adapters/sqlite/hash-chain.ts";
import { openJournal } from "../../../src/adapters/sqlite/journal.ts";
import { openReader } from "../../../src/adapters/sqlite/reader.ts";
import { verifyChain } from "../../../src/engine/journal/chain.ts";
import { facts, runNamed } from "../../contract/journal.ts";
import { appendAsOlder, execute } from "./older.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-chain-"));
afterAll(() => rmSync(folder, { recursive: true }));
let files = 0;
const fresh = (): string => join(folder, `${(files += 1)}.db`);
const [a, b] = [runNamed(1), runNamed(2)];

/** Records that end with the events 1, 3, 4 and 5. */
const records = [facts(0, 1), facts(1, 2), facts(3, 1), facts(4, 1)];

async function written(): Promise<string> {
  const file = fresh();
  const journal = openJournal(file);
  for (const events of records) {
    const seen = events[0]?.at ?? 0;
    journal.append(a, seen, events);
    if (seen === 1) await journal.flush();
  }
  journal.close();
  return file;
}

async function verdictOf(file: string, run = a) {
  const db = new DatabaseSync(file);
  const stored = await storedRunsOf(db, file).stored(run);
  db.close();
  return stored && verifyChain(stored);
}

describe("the chain", () => {
  it("follows the documented formula, over commits and restarts", async () => {
    const file = await written();
    const journal = openJournal(file);
    for (let n = 5; n < 305; n += 1) journal.append(a, n, facts(n, 1));
    let last = "0".repeat(64);
    for (const events of [...records, ...facts(5, 300).map((one) => [one])]) {
      const version = (events.at(-1)?.at ?? 0) + 1;
      last = hash("sha256", `${last}\n${a}\n${version}\n${JSON.stringify(events)}`);
    }
    expect(journal.lastHash?.(a)).toBe(last);
    journal.close();
    expect(await verdictOf(file)).toMatchObject({ kind: "intact", chainedTo: 305, late: [] });
  });

  it("shows each changed byte of the records and hashes in the file", async () => {
    const file = await written();
    execute(file, "vacuum");
    const [bytes, verdict] = [readFileSync(file), await verdictOf(file)];
    const hashes = verdict?.kind === "intact" ? verdict.hashes.map((one) => one.hash) : [];
    const parts = [
      ...records.map((events) => [Buffer.from(JSON.stringify(events)), events] as const),
      ...hashes.map((one, i) => [Buffer.from(one.slice(0, 16), "hex"), records[i]] as const),
      [Buffer.from(hashes.at(-1) ?? ""), records.at(-1)] as const,
    ];
    expect(parts).toHaveLength(9);
    for (const [part, events] of parts) {
      const start = bytes.indexOf(part);
      for (let at = start; at < start + part.length; at += 1) {
        writeFileSync(file, Uint8Array.from(bytes).with(at, (bytes[at] ?? 0) ^ (1 << (at % 8))));
        const event = (events?.[0]?.at ?? 0) + 1;
        expect(await verdictOf(file), `byte ${at}`).toMatchObject({ kind: "changed", event });
      }
    }
  });

  const swap =
    "update event set version = -version where version > 3; " +
    "update event set version = 9 + version where version < 0";
  it.each([
    ["a dropped record", "delete from event where version = 3", 2],
    ["swapped records", swap, 4],
    ["an end that was cut off", "delete from event where version > 3", 4],
    ["the same with its count", "delete from event where version > 3; update run set version=3", 4],
    ["a lower count", "update run set version = 4", 5],
    ["a higher count", "update run set version = 6", 6],
    ["another number", "update run set number = 7", 1],
    ["another id", "update run set id = '1/1-zzzz'", 1],
    ["a deleted run", "delete from event; delete from run", 1],
    ["a shorter chain", "update chain set version = 4", 5],
    ["a record's hash that was removed", "delete from link where version = 4", 4],
    ["a note that was made up", "update chain set late = '1 5 0 0' || char(10)", 1],
    ["a false mark of forgetting", "update chain set forgotten_at = 1", 1],
  ])("shows %s, also after the owner has opened the file", async (_, sql, event) => {
    const file = await written();
    execute(file, sql);
    expect(await verdictOf(file)).toMatchObject({ kind: "changed", event });
    openJournal(file).close();
    expect(await verdictOf(file)).toMatchObject({ kind: "changed", event });
  });

  it("still shows a change after the run has continued", async () => {
    const file = await written();
    execute(file, "update event set body = body || ' ' where version = 4");
    const journal = openJournal(file);
    journal.append(a, 5, facts(5, 1));
    journal.close();
    expect(await verdictOf(file)).toMatchObject({ kind: "changed", event: 4 });
  });
});

describe("a file of an older version", () => {
  it("is chained by its owner and not by a reader, to the same hashes", async () => {
    const file = fresh();
    appendAsOlder(file, { [a]: records });
    const [before, reader] = [readFileSync(file), openReader(file)];
    expect(await reader.stored(a)).toMatchObject({ version: 5, chain: null });
    reader.close();
    expect(readFileSync(file).equals(before)).toBe(true);
    expect(await verdictOf(file)).toMatchObject({ kind: "intact", chainedTo: 0 });
    openJournal(file).close();
    const late = [{ from: 1, to: 5, at: expect.any(Number) }];
    expect(await verdictOf(file)).toEqual({ ...(await verdictOf(await written())), late });
  });

  it("may be appended to after a rollback, which the next upgrade notes", async () => {
    const file = await written();
    appendAsOlder(file, { [a]: [facts(5, 2)], [b]: records });
    expect(await verdictOf(file)).toMatchObject({ kind: "intact", chainedTo: 5, late: [] });
    openJournal(file).close();
    expect(await verdictOf(file)).toMatchObject({ chainedTo: 7, late: [{ from: 6, to: 7 }] });
    expect(await verdictOf(file, b)).toMatchObject({ chainedTo: 5, late: [{ from: 1, to: 5 }] });
  });

  it("is what a file becomes whose hashes were removed, and says so", async () => {
    const file = await written();
    execute(file, "update event set body = body || ' '; drop table chain; drop table link");
    openJournal(file).close();
    expect(await verdictOf(file)).toMatchObject({ late: [{ from: 1, to: 5 }] });
  });

  it("is chained to its end after a kill -9 in the middle", async () => {
    const file = fresh();
    const long = facts(0, 2000).map((one) => [one]);
    const runs = Array.from({ length: 20 }, (_, n) => runNamed(n + 1));
    appendAsOlder(file, Object.fromEntries(runs.map((run) => [run, long])));
    const script = join(import.meta.dirname, "killed-chaining.ts");
    expect(spawnSync(process.execPath, [script, file, runNamed(15)]).signal).toBe("SIGKILL");
    expect(await verdictOf(file)).toMatchObject({ kind: "intact", chainedTo: 2000 });
    expect(await verdictOf(file, runNamed(15))).toMatchObject({ kind: "intact", chainedTo: 0 });
    openJournal(file).close();
    for (const run of runs) {
      const late = [{ from: 1, to: 2000 }];
      expect(await verdictOf(file, run)).toMatchObject({ chainedTo: 2000, late });
    }
  });
});
