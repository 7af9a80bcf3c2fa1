// A play in which the tests need a variable that only a setup agent finds.
import { unit } from "../../../lab/simulate/plans.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import type { SandboxJob } from "../../../src/core/verify/sandbox-port.ts";
import { plantedFault } from "../../../src/core/verify/test-report.ts";
import { treeOf } from "../../core/patch/trees.ts";
import type { Play } from "../../engine/stage.ts";

export const files = {
  "package.json": '{"scripts":{"test":"node --test"}}',
  "src/a.js": "export const a = 1;\n",
  "test/a.test.js": "test('a', () => {});\n",
};

export const rightRecipe = "env: {MODE: test}\ntest: node --test --test-reporter=tap";
export const looksThenAnswers = ["SHELL\n```\ncat package.json\n```", `ANSWER\n${rightRecipe}`];

/** Each reply of the setup agent costs a cent. After the last one, it repeats that. */
export function needy(replies: readonly string[] = looksThenAnswers, more: Play = {}) {
  const prompts: Prompt[] = [];
  const jobs: SandboxJob[] = [];
  const needs = { mode: "test" as string | undefined, isOutage: false };
  const play: Play = {
    plan: { units: [unit("u1")] },
    base: treeOf(files),
    ...more,
    config: { test: null, ...more.config },
    terms: { detectsTests: true, hasSetupAgent: true, ...more.terms },
    model: (usual) => ({
      ...usual,
      async sample(prompt, ...rest) {
        const sample = await usual.sample(prompt, ...rest);
        if (prompt.about.task.role !== "setup") return sample;
        prompts.push(prompt);
        const text = replies[prompt.turns?.length ?? 0] ?? replies.at(-1) ?? "";
        const usage = { inputTokens: 100, outputTokens: 10, microUsd: 10_000 };
        return { kind: "answered", text, finish: "stop", usage };
      },
    }),
    sandbox: (usual) => ({
      async run(job) {
        jobs.push(job);
        const outcome = await usual.run(job);
        if (needs.isOutage) return { kind: "unavailable", because: "the registry is down" };
        const failure = (output: string) => ({ kind: "finished", code: 1, ms: 1, output }) as const;
        if ([...job.tree.values()].some(({ content }) => content === plantedFault)) {
          return failure("SyntaxError: Unexpected token ')'");
        }
        const lacksMode =
          needs.mode && job.project && job.project.recipe?.env?.["MODE"] !== needs.mode;
        return lacksMode ? failure("Error: MODE is wrong") : outcome;
      },
    }),
  };
  return { play, prompts, jobs, needs };
}
