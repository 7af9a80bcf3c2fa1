// The cost history of local runs.
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { openCostHistory } from "../../src/cli/cost-history.ts";
import type { Run } from "../../src/core/run/state.ts";
import { briefed, called, fold, planOf, startedWith, unit } from "../core/run/facts.ts";

const brief = [called(null, 999, 99), ...briefed(planOf(unit("u1"), unit("u2")))];
const working = (at: number) => fold(startedWith({ at }), brief, called(0, at * 200, 60));
const done = (at: number): Run => ({ ...working(at), phase: { kind: "done" } });

function state() {
  const home = mkdtempSync(join(tmpdir(), "quorum-costs-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const said: string[] = [];
  const open = () => openCostHistory({ XDG_STATE_HOME: home }, (line) => void said.push(line));
  return { folder: join(home, "quorum"), said, open };
}

it("keeps each finished run once, newest first, and skips damaged lines", () => {
  const { folder, said, open } = state();
  open().add(done(1));
  appendFileSync(join(folder, "costs.jsonl"), '{"id":\nnull\n');
  for (const run of [done(2), done(1), working(3)]) open().add(run);
  expect(open().read()).toMatchObject([
    { unitCost: { microUsd: 200, tokens: 30 } },
    { unitCost: { microUsd: 100, tokens: 30 } },
  ]);
  expect(said).toEqual([]);
});

it("says once that it cannot be written, and does not fail the run", () => {
  const { folder, said, open } = state();
  writeFileSync(folder, "");
  const history = open();
  for (const at of [1, 2]) history.add(done(at));
  expect(history.read()).toEqual([]);
  expect(said).toEqual([expect.stringContaining("XDG_STATE_HOME")]);
});
