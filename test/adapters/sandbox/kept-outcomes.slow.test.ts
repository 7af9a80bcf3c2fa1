// The suite's outcome on a commit serves later processes, unless anything about its job differs.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readInstallSettings } from "../../../src/adapters/sandbox/install/registries.ts";
import { withKeptOutcomes } from "../../../src/adapters/sandbox/kept-outcomes.ts";
import { combineProvisions } from "../../../src/adapters/sandbox/provision.ts";
import { assert } from "../../../src/core/kernel.ts";
import type { SandboxJob, SandboxOutcome } from "../../../src/core/verify/sandbox-port.ts";
import { job, projectWith, treeOf } from "./job.ts";

const tree = treeOf({ "a.js": "" });
const project = projectWith(tree);
const green = "TAP version 13\nok 1 - a\n1..1\n";

/** Runs a job in two processes that share a cache, and counts how often it really ran. */
async function runTwice(
  outcome: SandboxOutcome,
  first: Partial<SandboxJob>,
  second: Partial<SandboxJob>,
  toolchain = "node 24",
) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-kept-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  let times = 0;
  const start = async () => ((times += 1), outcome);
  const read = readInstallSettings({ QUORUM_CACHE: folder }, null);
  assert(read.ok, "the settings are valid");
  const builder = { folder: "/stage", owner: null, generated: treeOf({}), settings: read.value };
  const open = () => withKeptOutcomes(start, builder);
  const suite = job("test", { tree, project, mayReuseOutcome: true });
  await open()({ ...suite, ...first }, combineProvisions(), ["node 24"]);
  const later = await open()({ ...suite, ...second }, combineProvisions(), [toolchain]);
  return { times, later };
}

async function timesRun(second: Partial<SandboxJob>, toolchain = "node 24", output = green) {
  const outcome = { kind: "finished", code: 0, output, ms: 9000 } as const;
  const { times, later } = await runTwice(outcome, {}, second, toolchain);
  expect(later).toMatchObject(outcome);
  return times;
}

it("runs the suite of a commit once", async () => {
  expect(await timesRun({})).toBe(1);
});

it.each([
  [true, 1],
  [false, 2],
])(
  "keeps an outcome at the time limit if the job is time-boxed: %s",
  async (isTimeBoxed, times) => {
    const outcome = { kind: "limit", which: "wall", output: "", ms: 9000 } as const;
    expect((await runTwice(outcome, { isTimeBoxed }, { isTimeBoxed })).times).toBe(times);
  },
);

it.each([
  [900, 1],
  [100, 2],
])("repeats a suite only if that costs next to nothing: %d ms", async (ms, times) => {
  const outcome = { kind: "finished", code: 0, output: green, ms } as const;
  expect((await runTwice(outcome, {}, {})).times).toBe(times);
});

it("says how long a reused outcome took without its kept build", async () => {
  const outcome = { kind: "finished", code: 0, output: green, ms: 9000, savedMs: 5000 } as const;
  expect((await runTwice(outcome, {}, {})).later).toMatchObject({ savedMs: 9000, ranMs: 4000 });
});

it.each<[string, Partial<SandboxJob>, string?, string?]>([
  ["other files", { tree: treeOf({ "a.js": "1" }) }],
  ["another command", { command: "check" }],
  ["another recipe", { project: { ...project, recipe: { source: "", env: { A: "1" } } } }],
  ["another toolchain", {}, "node 22"],
  ["a job that must run", { mayReuseOutcome: false }],
  ["a job that runs alone", { isExclusive: true }],
  ["a suite that mostly fails", {}, "node 24", green.replace("ok", "not ok")],
])("runs it again for %s", async (_, second, toolchain = "node 24", output = green) => {
  expect(await timesRun(second, toolchain, output)).toBe(2);
});
