// A corrected fault outlives its election, and so does the call that a person was asked about.
import { expect, it } from "vitest";
import type { Task } from "../../../src/core/election/election.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { code, examined, having, spoiled } from "../../core/run/answers.ts";
import {
  answered,
  briefed,
  briefOf,
  opened,
  planOf,
  plus,
  stateOf,
  unit,
  votes,
} from "../../core/run/facts.ts";
import { briefTask, codeTask, realAgents } from "../real.ts";

const begun = opened(planOf(unit("u1")), { vote: { replan: true } });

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

it("shows a fault to the author of a new brief, and of each unit in it", async () => {
  const poll = { unit: 0, attempt: 1 };
  const call = { input: "f(1)", setup: [], script: "", result: "1" };
  const faults = [{ says: "It breaks.", quote: "", call, before: "crash" }];
  const failed = plus(
    begun,
    votes(0, ["a", "a"]),
    answered(
      poll,
      "examine",
      0,
      examined(code("b"), { isCorrected: true, findings: having("corrected", faults) }),
    ),
    [0, 1, 2, 3, 4, 5].map((n) => answered(poll, "vote", n, spoiled())),
  );
  const fault = /<refused in earlier solutions[^<]*It breaks: `f\(1\)` gives `crash`/u;
  expect(stateOf(failed, 0).phase.kind).toBe("briefing");
  expect(await promptOf(failed, 0, briefTask)).toMatch(fault);
  const split = plus(
    failed,
    briefed(briefOf(planOf(unit("u1"), unit("u2"))), { unit: 0, ballots: 1 }),
  );
  expect(split.units).toHaveLength(2);
  for (const index of [0, 1]) expect(await promptOf(split, index, codeTask)).toMatch(fault);
});

it("shows later authors the set-up of the call on which a person has decided", async () => {
  const text = "const f = parser(2);";
  const decisions = [{ question: "What is f(1)?", setup: [text], answer: "1", by: "ann" }];
  expect(await promptOf({ ...begun, answeredQuestions: decisions }, 0, codeTask)).toContain(
    `The call relies on:\n${text}`,
  );
});
