// The account of each day's money on disk: durable, and refused in words.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterAll, describe, expect, it } from "vitest";
import { openDays } from "../../../src/adapters/sqlite/daily-spending.ts";
import { DayLedger } from "../../../src/engine/budget/daily-limits.ts";
import { OutsideError } from "../../../src/engine/ports.ts";

const folder = mkdtempSync(join(tmpdir(), "quorum-days-"));
afterAll(() => rmSync(folder, { recursive: true }));
const day = "2026-11-24";

describe("the account of a day", () => {
  it("is there again after the process, each day for itself", async () => {
    const file = join(folder, "again.db");
    const before = openDays(file);
    await before.add(day, 70);
    await before.add(day, -20);
    before.close();
    const after = openDays(file);
    expect([after.read(day), after.read("2026-11-25")]).toEqual([50, 0]);
    after.close();
  });

  it("counts what the releases with journal formats 1 and 2 have spent", async () => {
    const file = join(folder, "older.db");
    // The table and the keys of commits 59ebab2 and 975156c1.
    const db = new DatabaseSync(file);
    db.exec(`create table day (day text primary key, micro integer not null) strict;
      insert into day values ('${day}', 70), ('${day} tokens', 700),
        ('${day} repository 7', 40), ('${day} repository 7 tokens', 400)`);
    db.close();
    const days = openDays(file);
    const ledgerOf = (repository: number | null) =>
      new DayLedger(days, { microUsd: 100, tokens: 1000 }, () => Date.parse(day), repository);
    expect(ledgerOf(null).left()).toEqual({ microUsd: 30, tokens: 300 });
    expect(ledgerOf(7).left()).toEqual({ microUsd: 60, tokens: 600 });
    expect(await ledgerOf(7).reserve({ microUsd: 61, tokens: 0 })).toMatchObject({
      kind: "overLimit",
    });
    days.close();
  });

  it("that cannot be kept is refused with its file's name", async () => {
    expect(() => openDays("/none/days.db")).toThrow(OutsideError);
    expect(() => openDays("/none/days.db")).toThrow(/ledger, \/none\/days\.db, cannot be used/);
    const days = openDays(join(folder, "closed.db"));
    days.close();
    await expect(days.add(day, 1)).rejects.toThrow(/closed\.db, cannot be used/);
  });
});
