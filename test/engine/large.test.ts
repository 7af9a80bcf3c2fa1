// What becomes of a unit that comes out larger than planned.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { opened, planOf } from "../core/run/facts.ts";
import { codeTask, sampled } from "./real.ts";
import { stage } from "./stage.ts";

it("a unit over a written limit waits for its review, while independent units merge", async () => {
  const one = stage({
    plan: planOf(unit("u1"), unit("u2"), unit("u3", ["u1"]), unit("u4", ["u2"])),
    troubles: { "Unit u1": "too large" },
    config: { vote: defaultConfig.vote, redFlags: { large: "person" } },
  });
  await one.play(3_600_000);
  const { units } = one.run();
  expect(units.map(({ phase }) => phase.kind)).toEqual(["elected", "merged", "elected", "merged"]);
  expect(units[0]).toMatchObject({
    attempt: 1,
    rebriefed: false,
    phase: { won: { flags: ["large"] } },
  });
  one.github.pulls.find(({ number }) => number === units[0]?.pull)?.approvedBy.push("ann");
  await one.play(24 * 3_600_000);
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 4 });
  expect(one.violations()).toEqual([]);
});

it("splits a unit that is too hard, and merges each half by itself", async () => {
  const seen: string[][] = [];
  const one = stage({
    plan: planOf(unit("u1"), unit("u2", ["u1"], 2), unit("u3", ["u2"])),
    troubles: { "Unit u2": "too hard" },
    config: { vote: defaultConfig.vote },
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        if (action.task.role === "brief" && action.unit === 1) seen.push([...place.tree.keys()]);
        return usual.sample(action, place, call);
      },
    }),
  });
  await one.play();
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 4 });
  expect(one.violations()).toEqual([]);
  const branches = one.github.pulls.map(({ branch }) => branch.slice(branch.indexOf(".") + 1));
  expect(branches.slice(1, 4)).toEqual(["u2-write-u2-s1-txt", "u4-write-u2-s2-txt", "u3-unit-u3"]);
  // The new brief is written on the run branch, where the first unit's work stands by now.
  expect(seen.length).toBeGreaterThan(0);
  for (const paths of seen) expect(paths).toContain("u1/s1.txt");
});

it.each([
  ["person", 2, { flags: ["large"], warned: [] }],
  ["warn", 2, { flags: [], warned: ["large"] }],
  ["person", 3, { flags: [], warned: [] }],
] as const)("an answer says how large it is: %s, %d lines", async (to, patchLinesMax, said) => {
  const limits = { ...defaultConfig.limits, patchLinesMax };
  const run = opened(planOf(unit("u1")), { config: { limits, redFlags: { large: to } } });
  const { answer } = await sampled(run, codeTask, new Map(), "@@ u1/s1.txt new\n```\n1\n2\n3\n```");
  expect(answer).toMatchObject({ kind: "code", lines: 3, ...said });
});
