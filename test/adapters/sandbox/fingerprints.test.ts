// A snapshot is built again when the checkout's own packages change.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openFingerprints } from "../../../src/adapters/sandbox/snapshots/store.ts";

/** As a new process sees a package's file. Without a time, staging has rewritten it. */
function fingerprintOf(text: string, editedAt?: number): Promise<string> {
  const stage = mkdtempSync(join(tmpdir(), "fingerprints-"));
  onTestFinished(() => rmSync(stage, { recursive: true }));
  const tree = join(stage, "tree");
  const file = join(tree, "node_modules/a.js");
  mkdirSync(join(tree, "node_modules"), { recursive: true });
  writeFileSync(file, text);
  if (editedAt !== undefined) utimesSync(file, editedAt, editedAt);
  return openFingerprints(stage)({ tree, home: stage });
}

it("changes with an edit that keeps a package's size, and only then", async () => {
  expect(await fingerprintOf("1", 100)).toBe(await fingerprintOf("1", 100));
  expect(await fingerprintOf("2", 200)).not.toBe(await fingerprintOf("1", 100));
  expect(await fingerprintOf("1")).toBe(await fingerprintOf("1"));
  expect(await fingerprintOf("2")).not.toBe(await fingerprintOf("1"));
});
