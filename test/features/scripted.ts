// The model of a check or a vote, with prepared replies.
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { CheckAgent } from "../../src/features/check/engine/context.ts";

/** @param replies by the name of a conversation. Without one, an agent approves. */
export function scripted(replies: Record<string, string[]>) {
  const prompts: Prompt[] = [];
  const agent: CheckAgent = {
    call: (name) => async (prompt) => {
      prompts.push(prompt);
      const usage = { inputTokens: 1, outputTokens: 1, microUsd: 0 };
      return { kind: "answered", text: replies[name]?.shift() ?? "approve", finish: "stop", usage };
    },
    seed: "seed",
    windowTokens: null,
    isShortOfMoney: () => false,
  };
  return { agent, prompts };
}

export const probing = (script: string): string => `PROBE\n\`\`\`\n${script}\n\`\`\``;

export const edit = (path: string, old: string, text: string): string =>
  `@@ ${path}\n<<<<<<< old\n${old}\n=======\n${text}\n>>>>>>> new`;
