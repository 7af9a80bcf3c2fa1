// Units are solved while one that they need waits for a review, and nothing of them is pushed.
import { expect, it } from "vitest";
import { unit } from "../../../lab/simulate/plans.ts";
import { splitInPlace } from "../../../src/core/brief/unit-graph.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import { headlineOf } from "../../../src/core/report/headline.ts";
import { stageText } from "../../../src/core/report/unit-table.ts";
import { unitWait } from "../../../src/core/report/waits.ts";
import { dueActionsIn } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { withUnitPlan } from "../../../src/core/run/unit/plan.ts";
import { contractsOf } from "../../../src/features/contracts/run/record.ts";
import { planOf } from "../run/facts.ts";
import { contracted } from "../../features/contracts/facts.ts";
import { minute, stage, type Play } from "../../engine/stage.ts";

const hour = 60 * minute;
const chain = planOf(unit("u1"), unit("u2", ["u1"]), unit("u3", ["u1", "u2"]));

/** A run whose first unit waits for a review, with the files that each unit's agents were given. */
async function held(play: Play = {}) {
  const given: { unit: number | null; role: string; paths: string[] }[] = [];
  const one = stage({
    plan: chain,
    config: { vote: defaultConfig.vote, redFlags: { large: "person" } },
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        const paths = [...place.tree.keys()].filter((path) => path.endsWith("s1.txt")).sort();
        given.push({ unit: action.unit, role: action.task.role, paths });
        return usual.sample(action, place, call);
      },
    }),
    ...play,
    troubles: { "Unit u1": "too large", ...play.troubles },
  });
  await one.play(hour);
  const phases = () => one.run().units.map(({ phase }) => phase.kind);
  const approve = () => {
    const pull = one.github.pulls.find(({ number }) => number === one.run().units[0]?.pull);
    pull?.approvedBy.push("ann");
    return one.play(24 * hour);
  };
  return { one, given, phases, approve };
}

it("solves a chain of units on each other, and buys nothing after the approval", async () => {
  const { one, given, phases, approve } = await held();
  expect(phases()).toEqual(["elected", "elected", "elected"]);
  expect(given.find(({ unit: i }) => i === 1)?.paths).toEqual(["u1/s1.txt"]);
  expect(given.find(({ unit: i }) => i === 2)?.paths).toEqual(["u1/s1.txt", "u2/s1.txt"]);
  expect(one.run().units.slice(1)).toMatchObject([{ branch: null }, { branch: null }]);
  expect(headlineOf(one.run()).state).toBe("needs a person");
  expect(unitWait(one.run(), 2).words).toBe("has a winner, and is waiting for u2 to be merged");
  const samples = given.length;
  await approve();
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 3 });
  expect(given).toHaveLength(samples);
  expect(one.violations()).toEqual([]);
});

it("lets independent units pass those that wait with a winner", async () => {
  const plan = planOf(unit("u1"), unit("u2", ["u1"]), unit("u3"), unit("u4", ["u3"]));
  const { one, phases, approve } = await held({ plan });
  expect(phases()).toEqual(["elected", "elected", "merged", "merged"]);
  await approve();
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 4 });
  expect(one.violations()).toEqual([]);
});

it("does not begin a unit whose needs no one tree holds", async () => {
  const plan = planOf(unit("u1"), unit("u2", ["u1"]), unit("u3", ["u1"]), unit("u4", ["u2", "u3"]));
  const { phases } = await held({ plan });
  expect(phases()).toEqual(["elected", "elected", "elected", "waiting"]);
});

it("pushes nothing that was built on a unit whose CI is red", async () => {
  const { one, phases } = await held({ green: () => false });
  expect(phases()).toEqual(["blocked", "elected", "elected"]);
  expect(one.run().units.slice(1)).toMatchObject([{ branch: null }, { branch: null }]);
});

it("writes the new brief of a unit that failed only after the merges, on their code", async () => {
  const { one, given, phases, approve } = await held({ troubles: { "Unit u3": "too hard" } });
  const briefs = () => given.filter(({ unit: i, role }) => i === 2 && role === "brief");
  expect(phases()).toEqual(["elected", "elected", "briefing"]);
  expect(briefs()).toEqual([]);
  expect(stageText(one.run(), 2)).toBe("waiting");
  expect(headlineOf(one.run()).state).toBe("needs a person");
  await approve();
  expect(briefs()[0]?.paths).toEqual(["u1/s1.txt", "u2/s1.txt"]);
  expect(one.run().phase.kind).toBe("done");
  expect(one.violations()).toEqual([]);
});

it("keeps watching a pushed unit that gains a need from a revised interface", async () => {
  const plan = planOf(unit("u1"), unit("u2", ["u1"]), unit("u3", ["u1"]));
  const opened: Run[] = [];
  const { approve } = await held({
    plan,
    watch: (event, run) => {
      if (event.kind === "opened" && event.unit === 1) opened.push(run);
    },
  });
  await approve();
  const units = plan.units.with(1, unit("u2", ["u1", "u3"]));
  const due = opened.slice(0, 1).flatMap((run) => dueActionsIn({ ...run, plan: { units } }, 1));
  expect(due.map(({ action }) => action.kind)).toContain("pollPull");
});

it("needs a person when a parked unit waits for one that has not begun", async () => {
  const { one } = await held({ plan: planOf(unit("u1"), unit("u2", ["u1"]), unit("u3", ["u2"])) });
  const run = one.run();
  const plan = splitInPlace(run.plan, 0, [unit("u1"), unit("u2", ["u1"], 1, "half")]);
  const units = plan.units.with(1, unit("u2", ["u4"]));
  expect(headlineOf(withUnitPlan(run, { units }, run.units)).state).toBe("needs a person");
});

it("gives a unit the contracts of the unmerged units below it", async () => {
  const { one } = await held();
  const run = { ...one.run(), requirements: [contracted] };
  expect([0, 1, 2].map((i) => contractsOf(run, i).length)).toEqual([0, 0, 1]);
});
