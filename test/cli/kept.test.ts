// Which folders `--keep` accepts for a new run.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readInputs } from "../../src/cli/resume.ts";

it("reuses a folder whose first write was interrupted, unless it has other files", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-kept-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "run.json.new"), "{");
  expect(readInputs(folder)).toBeNull();
  writeFileSync(join(folder, "notes.txt"), "");
  expect(() => readInputs(folder)).toThrow("is not empty");
});
