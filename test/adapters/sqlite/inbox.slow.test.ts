// The durable inbox: once each, taken up again after a crash, buried when given up.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterEach, describe, expect, it } from "vitest";
import { openInbox } from "../../../src/adapters/sqlite/inbox.ts";
import { inboxContract, one, type KeptInbox } from "../../contract/inbox.ts";
import { until } from "../../until.ts";
import { isOpen, slowDisk } from "./slow-disk.ts";

const folders: string[] = [];
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});
const file = () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-inbox-"));
  folders.push(folder);
  return join(folder, "inbox.db");
};

function keptIn(path: string): KeptInbox {
  const inbox = openInbox(path);
  const close = () => inbox.close();
  return { inbox, settled: () => {}, close, reopened: () => (close(), keptIn(path)) };
}

inboxContract("an inbox on disk", () => keptIn(file()));

describe("the inbox", () => {
  it("refuses a put once it is closed", async () => {
    const inbox = openInbox(file());
    inbox.close();
    await expect(inbox.put(one(1))).rejects.toThrow("closed");
  });

  it("refuses a put that it cannot keep", async () => {
    const path = file();
    const inbox = openInbox(path);
    const broken = one(1, { at: 1.5 });
    await expect(inbox.put(broken)).rejects.toThrow();
    expect(await inbox.put(one(2))).toBe("new");
    inbox.close();
  });

  it("waits as it was told while the disk is full, and notes it once there is room", async () => {
    const path = file();
    const inbox = openInbox(path);
    await Promise.all([inbox.put(one(1)), inbox.put(one(2))]);
    const other = new DatabaseSync(path);
    other.exec(
      "create trigger full before update on inbox " +
        "begin select raise(abort, 'database or disk is full'); end",
    );
    inbox.claim(5000);
    inbox.failed("d1", "no network", 9000);
    expect(inbox.claim(5000)).toMatchObject({ delivery: "d2" });
    inbox.done("d2");
    expect(inbox.claim(8999)).toBeNull();
    expect(inbox.dueAt()).toBe(9000);
    await expect(inbox.put(one(1, { delivery: "d3" }))).rejects.toThrow("full");
    expect(inbox.claim(9000)).toMatchObject({ delivery: "d1" });
    inbox.failed("d1", "still none", null);
    expect([inbox.claim(1e9), inbox.dueAt()]).toEqual([null, null]);
    other.exec("drop trigger full");
    const states = other.prepare("select delivery, state, tries from inbox order by delivery");
    const dead = { delivery: "d1", state: "dead", tries: 2 };
    const done = { delivery: "d2", state: "done", tries: 1 };
    await until("both are written down", () => states.all()[0]?.["state"] === "dead");
    expect(states.all()).toEqual([dead, done]);
    inbox.close();
    other.close();
  });

  it("says that it has a delivery only when the disk has it", async () => {
    const disk = slowDisk();
    const inbox = openInbox(":memory:", () => disk);
    const puts = [inbox.put(one(1)), inbox.put(one(2))];
    expect(await isOpen(Promise.race(puts))).toBe(true);
    const again = inbox.put(one(1));
    expect(await isOpen(again)).toBe(true);
    expect(disk.end()).toBe(2);
    expect(await Promise.all([...puts, again])).toEqual(["new", "new", "duplicate"]);
  });

  it("refuses what the disk could not take, also when it is delivered again", async () => {
    const disk = slowDisk();
    const inbox = openInbox(":memory:", () => disk);
    for (const delivery of [one(1), one(1)]) {
      const put = inbox.put(delivery);
      expect(await isOpen(put)).toBe(true);
      disk.end(new Error("EIO"));
      await expect(put).rejects.toThrow("EIO");
    }
  });
});
