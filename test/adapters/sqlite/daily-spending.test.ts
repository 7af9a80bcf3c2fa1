// The account of each day's money on disk: durable, and refused in words.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { openDays } from "../../../src/adapters/sqlite/daily-spending.ts";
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

  it("that cannot be kept is refused with its file's name", async () => {
    expect(() => openDays("/none/days.db")).toThrow(OutsideError);
    expect(() => openDays("/none/days.db")).toThrow(/ledger, \/none\/days\.db, cannot be used/);
    const days = openDays(join(folder, "closed.db"));
    days.close();
    await expect(days.add(day, 1)).rejects.toThrow(/closed\.db, cannot be used/);
  });
});
