// Varied calls in an election.
import { expect, it } from "vitest";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { ask, fenced, inSandbox, patchOf, script, swap } from "./workplace.ts";

const sandboxed = await inSandbox();

it.skipIf(!isolates).each([
  ["shows", 1000, true],
  ["spares a slow suite, and does not show", 90_000, false],
])("%s a script's author the calls that a version changes", async (_, baseMs, isShown) => {
  const place = sandboxed({ files: { "package.json": '{"main": "src/round.mjs"}' } });
  const test = {
    command: "node --test",
    source: "a test",
    build: null,
    time: { baseMs, limitMs: 600_000 },
  };
  const counts = { passed: 100, failed: 0, skipped: 0 };
  const run = { ...place.run, findings: { test, counts, red: [], lines: [], warnings: [] } };
  const task = { role: "script", versions: [patchOf(swap("Math.round(Math.abs(x))"))] } as const;
  const { seen } = await ask({ ...place, run }, task, fenced(script("round(1.5)")));
  expect(/found by machine[^]*A: .*round\(-/u.test(seen[0] ?? "")).toBe(isShown);
});
