// The records of takeovers in their file.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openTakeovers } from "../../../src/adapters/sqlite/takeovers-and-welcomes.ts";

it("keeps a record over a restart, and forgets only its texts", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-takeovers-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "takeovers.db");
  const record = { step: "claiming", logins: ["a[bot]"], unsent: [[1, "private words"]], owed: {} };
  const first = openTakeovers(file);
  first.write(7, JSON.stringify(record));
  first.close();

  const second = openTakeovers(file);
  expect([second.read(7), second.read(8)]).toEqual([JSON.stringify(record), null]);
  second.forget(7);
  expect(JSON.parse(second.read(7) ?? "")).toEqual({ ...record, step: "done", unsent: [] });
  second.close();
  expect(readFileSync(file).includes("private words")).toBe(false);
});
