// Open runs that are not in memory: they are listed, and loaded when due, woken or told something.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { schedule } from "../../../lab/simulate/schedule.ts";
import { assert } from "../../../src/core/kernel.ts";
import { runId, type RunId } from "../../../src/core/run/names.ts";
import type { RunSnapshot } from "../../../src/core/run/snapshot.ts";
import { openDormantRuns } from "../../../src/engine/loop/dormant.ts";
import type { LoadedRun } from "../../../src/engine/loop/loaded-run.ts";
import { maintainer, planOf } from "../../core/run/facts.ts";
import { inner, parted } from "../../features/child-runs/parted.ts";
import { minute, stage, type Play, type Stage } from "../stage.ts";

const hour = 60 * minute;
const kinds = (one: Stage) => [...one.journal.read(one.started.run)].flat().map(({ kind }) => kind);
const approve = (one: Stage) =>
  one.engine().tell(one.started.run, { kind: "approved", at: one.time.now(), by: maintainer });

/** A run that waits for approval, in an engine that keeps no idle run. */
async function waiting(play: Play = {}) {
  const reads = { count: 0 };
  const one = stage({
    loadedMax: 0,
    commitMs: 20,
    terms: { mode: "plan" },
    journal: (kept) => ({ ...kept, read: (run) => ((reads.count += 1), kept.read(run)) }),
    ...play,
  });
  await one.play(10 * minute);
  return { one, reads };
}

it.each([
  ["units", planOf(unit("u1"), unit("u2", ["u1"]))],
  ["child runs", parted],
])("ends a plan of %s as an engine does that keeps every run", async (_, plan) => {
  const [kept, dormant] = [stage({ plan, inner }), stage({ plan, inner, loadedMax: 0 })];
  await kept.play();
  await dormant.play();
  expect(dormant.summary()).toEqual(kept.summary());
  expect(dormant.violations()).toEqual([]);
  expect(kinds(dormant)).not.toContain("resumed");
});

it("lists a waiting run after a restart without reading it, and obeys a command", async () => {
  const { one, reads } = await waiting();
  one.die();
  reads.count = 0;
  await one.play(hour);
  expect([reads.count, one.engine().live()]).toEqual([0, []]);
  expect(one.engine().snapshots(1)).toMatchObject([{ id: one.started.run, phase: "approval" }]);
  expect(one.engine().snapshots(2)).toEqual([]);
  await Promise.all([approve(one), one.play()]);
  expect(one.summary().merged).toBe(2);
  expect(kinds(one).filter((kind) => kind === "resumed")).toHaveLength(1);
});

it("makes a snapshot again from the journal where it is older than the last event", async () => {
  const { one } = await waiting();
  const at = one.time.now();
  one.journal.append(one.started.run, kinds(one).length, [
    { kind: "approved", at, by: maintainer },
  ]);
  await Promise.all([one.journal.flush(), one.play(1000)]);
  one.die();
  await one.play(hour);
  expect(one.summary().merged).toBe(2);
});

it("loads a run when it is woken, and otherwise once a day", async () => {
  const { one, reads } = await waiting();
  reads.count = 0;
  one.engine().wake({ repositoryId: 1, issue: 8 });
  one.engine().wake({ repositoryId: 1 }, { head: "other", branch: "main", pull: 3 });
  await one.play(hour);
  expect(reads.count).toBe(0);
  one.engine().wake({ repositoryId: 1, issue: 7 });
  await one.play(hour);
  expect(reads.count).toBe(1);
  await one.play(25 * hour);
  expect(reads.count).toBe(2);
});

it("keeps few of many due runs in memory after a restart, and finishes all", async () => {
  let most = 0;
  const one: Stage = stage({
    loadedMax: 4,
    terms: { mode: "plan" },
    watch: () => void (most = Math.max(most, one.engine().live().length)),
  });
  const { repository, issue } = one.started;
  assert(repository !== null, "the stage has a repository");
  for (let number = 10; number < 40; number += 1) {
    const run = runId(repository, number, "many");
    one.journal.append(run, 0, [{ ...one.started, run, issue: { ...issue, number } }]);
  }
  await Promise.all([one.journal.flush(), one.play(1000)]);
  one.die();
  await one.play(2 * hour);
  const phases = one.engine().snapshots();
  expect(phases.map(({ phase }) => phase)).toEqual(Array(30).fill("approval"));
  expect(most).toBeGreaterThan(1);
  expect(most).toBeLessThanOrEqual(7);
});

it("hears of CI on a dormant run's pull request at once", async () => {
  const one = stage({
    loadedMax: 0,
    repository: (inner) => ({ ...inner, checks: async () => [] }),
  });
  await one.play(30 * minute);
  const polls = () => kinds(one).filter((kind) => kind === "pullPolled").length;
  const [before, pull] = [polls(), one.github.pulls[0]?.number ?? 0];
  expect(one.engine().live()).toEqual([]);
  one.engine().wake({ repositoryId: 1 }, { pull });
  await one.play(5000);
  expect(polls()).toBe(before + 1);
});

it("finishes a run that is resumed while its first event is being flushed", async () => {
  const one: Stage = stage({
    loadedMax: 4,
    journal: (kept) => ({
      ...kept,
      async flush() {
        one.engine().resume();
        await new Promise<void>((resolve) => one.time.at(one.time.now() + 50, resolve));
        await kept.flush();
      },
    }),
  });
  await one.play(2 * hour);
  expect(one.summary().merged).toBe(2);
});

it("reads a dormant run once for a command", async () => {
  const { one, reads } = await waiting();
  reads.count = 0;
  expect(one.engine().read(one.started.run)?.phase.kind).toBe("approval");
  expect(one.engine().unreadable(one.started.run)).toBeNull();
  const told = approve(one);
  expect(reads.count).toBe(1);
  await Promise.all([told, one.play()]);
  expect(one.summary().merged).toBe(2);
});

/** Adds due runs in waves, and says which were loaded. Every loaded run stays busy. */
async function admitted(loadedMax: number, computes: boolean, ...waves: string[][]) {
  const time = schedule(0);
  const [runs, order] = [new Map<RunId, LoadedRun>(), new Array<RunId>()];
  const busy = { inFlight: new Set(["one"]), steps: new Map(), noted: [] } as unknown as LoadedRun;
  const resume = (id: RunId): void => void (order.push(id), runs.set(id, busy));
  const dormant = openDormantRuns({
    clock: time,
    runs,
    loadedMax,
    resume,
    unload() {},
    pause() {},
  });
  for (const wave of waves) {
    for (const id of wave) {
      const repository = { installation: Math.floor(Number.parseInt(id, 10) / 10) };
      dormant.add({ id, dueAt: 0, computes, repository } as RunSnapshot, null);
    }
    await time.run(() => false, time.now() + 1000);
  }
  return order;
}

it("gives every repository a place before one gets a second", async () => {
  const order = await admitted(6, true, ["1/1-a", "1/2-a", "1/3-a", "1/4-a", "2/1-a"]);
  expect(order).toEqual(["1/1-a", "2/1-a", "1/2-a"]);
});

it("keeps places free of one repository's work, and of one installation's polls", async () => {
  const work = await admitted(8, true, ["1/1-a", "1/2-a", "1/3-a", "1/4-a"], ["2/1-a"]);
  expect(work).toEqual(["1/1-a", "1/2-a", "2/1-a"]);
  const polls = await admitted(16, false, ["11/1-a", "12/1-a", "13/1-a", "14/1-a"], ["21/1-a"]);
  expect(polls).toEqual(["11/1-a", "12/1-a", "21/1-a"]);
});
