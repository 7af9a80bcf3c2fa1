// The demo on a range of seeds.
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { packageFile } from "../../../src/core/package-files.ts";

function demo(seeds: string) {
  const args = [packageFile("bin/quorum.js"), "demo", "--seeds", seeds];
  const env = { ...process.env, QUORUM_SEED: "77" };
  return spawnSync(process.execPath, args, { env, encoding: "utf8" });
}

it(
  "merges no wrong unit on seed 77, where one ballot overlooks a crash",
  { timeout: 300_000 },
  () => {
    const { status, stdout } = demo("1");
    const [first, last = ""] = stdout.trim().split("\n");
    expect(first).toMatch(/^seed 77: \{"run":"done"/u);
    const totals = { seeds: 1, merged: 6, wrongMerged: 0, wrongSeeds: [], unfinishedSeeds: [] };
    expect([status, JSON.parse(last)]).toEqual([0, totals]);
  },
);

it("refuses a count that is no number", () => {
  expect(demo("many")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("whole number"),
  });
});
