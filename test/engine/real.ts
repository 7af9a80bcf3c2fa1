// The agents of a real run, and one sample of theirs with a model that always says the same.
import type { Task } from "../../src/core/election/election.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Tree } from "../../src/core/tree.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import { withoutPauses } from "../../src/engine/tree/indexes.ts";
import { syntax } from "../core/context/repository.ts";

export const realAgents = openAgents(syntax, withoutPauses, ["model"]);

export const briefTask: Task = { role: "brief", round: 0, n: 0, faults: [] };
export const codeTask: Task = { role: "code", round: 0, n: 0 };

/** A brief is the run's own; any other task is for its first unit. */
export async function sampled(run: Run, task: Task, tree: Tree, text: string) {
  const prompts: Prompt[] = [];
  const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
  const unit = task.role === "brief" ? null : 0;
  const action = { kind: "sample", unit, attempt: 1, onto: run.started.base.head, task } as const;
  const answer = await realAgents.sample(action, { run, tree, sandbox: null }, async (prompt) => {
    prompts.push(prompt);
    return { kind: "answered", text: `ANSWER\n${text}`, finish: "stop", usage };
  });
  return { answer, prompt: prompts[0] };
}
