// Agents for tests that count calls and money: only the code of a unit asks the model.
import type { AnsweredSample } from "../../src/core/prompts/tools.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";

const usage = { inputTokens: 0, outputTokens: 0, microUsd: 0 };
const free: AnsweredSample = { kind: "answered", text: "right", finish: "stop", usage };

/** Each sample of code takes one call of at most 78 tokens. */
export const payingForCode = (usual: Agents): Agents => ({
  ...usual,
  sample: (action, place, call) =>
    usual.sample(action, place, async (prompt) =>
      action.task.role === "code" && !prompt.turns?.length ? call({ ...prompt, user: "" }) : free,
    ),
});
