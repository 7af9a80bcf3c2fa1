// What ballots refused outlives its election, and so does the call that a person was asked about.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Task } from "../../../src/core/election/election.ts";
import type { Event } from "../../../src/core/run/event.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { play, rulesUnder, type World } from "../../core/election/world.ts";
import { treeOf } from "../../core/patch/trees.ts";
import {
  briefed,
  briefOf,
  maintainer,
  opened,
  planOf,
  plus,
  sandboxed,
  stateOf,
  unit,
} from "../../core/run/facts.ts";
import { briefTask, codeTask, realAgents } from "../real.ts";

const { vote } = defaultConfig;
const tested = (id: string) => ({ ...unit(id), tests: ["test/a.test.js"] });

/** A run whose only unit has had the election of this world. */
function after(world: World): Run {
  const { election } = play({ ...world, rules: rulesUnder({ vote }) });
  const poll = { unit: 0, attempt: 1 };
  return plus(
    opened(planOf(tested("u1")), {
      ...sandboxed,
      strata: 4,
      config: { ...sandboxed.config, vote },
    }),
    election.observations.map((observation): Event => ({
      kind: "observed",
      at: 0,
      ...poll,
      observation,
    })),
    election.samples.map((sample): Event => ({ kind: "answered", at: 0, ...poll, sample })),
  );
}

async function promptOf(run: Run, index: number, task: Task): Promise<string> {
  const prompts: string[] = [];
  const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
  const action = {
    kind: "sample",
    unit: index,
    attempt: 2,
    onto: run.started.base.head,
    task,
  } as const;
  await realAgents.sample(action, { run, tree: treeOf({}), sandbox: null }, async ({ user }) => {
    prompts.push(user);
    return { kind: "answered", text: "ANSWER", finish: "stop", usage };
  });
  return prompts[0] ?? "";
}

it("shows a refused result to the author of a new brief, and of each unit in it", async () => {
  const failed = after({ code: ["wrong crash"] });
  const fault = /<refused in earlier solutions[^<]*`f\(1\)` gives `crash`: it breaks/u;
  expect(stateOf(failed, 0).phase.kind).toBe("briefing");
  expect(await promptOf(failed, 0, briefTask)).toMatch(fault);
  const split = plus(
    failed,
    briefed(briefOf(planOf(tested("u1"), tested("u2"))), { unit: 0, ballots: 1 }),
  );
  expect(split.units).toHaveLength(2);
  for (const index of [0, 1]) expect(await promptOf(split, index, codeTask)).toMatch(fault);
});

it("shows later authors the set-up of the call on which a person has decided", async () => {
  const text = "const f = parser(2);";
  const asking = after({
    code: ["unclear"],
    answer: ({ role }) => (role === "script" ? { kind: "script", text } : undefined),
  });
  const chosen: Event = { kind: "chosen", at: 0, by: maintainer, unit: 0, key: "c1", text: "A" };
  expect(await promptOf(plus(asking, chosen), 0, codeTask)).toContain(
    `The call relies on:\n${text}`,
  );
});
