// Which tests a run runs, and how often, with the real engine, agents and sandbox.
import { expect, it } from "vitest";
import type { Answer } from "../../src/core/election/election.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { textAt, type Tree } from "../../src/core/tree.ts";
import { isolates } from "../adapters/sandbox/opened.ts";
import { pathAt, treeOf } from "../core/patch/trees.ts";
import { requirement, unit } from "../core/run/facts.ts";
import {
  agents,
  append,
  imports,
  right,
  source,
  suite,
  swap,
  testCase,
  usage,
} from "./agents/workplace.ts";
import { realSandbox } from "./real-sandbox.ts";
import { minute, stage } from "./stage.ts";

/** It imports only `money.mjs`, and reads the changed file as text. */
const far = "test/money.test.mjs";
const base = treeOf({
  [source]: "export function round(x) {\n  return Math.round(x);\n}\n",
  "src/money.mjs": 'export const currency = "zloty";\n',
  [suite]: imports + testCase("rounds halves up", 2.5, 3),
  [far]: `import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import "../src/money.mjs";
test("uses no floor", () => assert.doesNotMatch(readFileSync("${source}", "utf8"), /floor/));
`,
});
const floored = "Math.sign(x) * Math.floor(Math.abs(x) + 0.5)";
const brief: Answer = {
  kind: "brief",
  brief: {
    kind: "change",
    requirements: [requirement("R1")],
    units: [{ ...unit("u1"), files: [source], tests: [suite], requirements: ["R1"] }],
  },
};

async function played(code: (prompt: Prompt) => string) {
  const { vote, limits } = stage().started.config;
  const { sandbox, ...real } = await realSandbox();
  const trees: Tree[] = [];
  const one = stage({
    ...real,
    base,
    config: {
      test: "node --test --test-isolation=none test/*.test.mjs",
      vote: { ...vote, scripts: 0, testAuthors: 1, replan: false },
      limits: { ...limits, attemptsMax: 1 },
    },
    sandbox: (usual) => ({
      run: (job) => (trees.push(job.tree), (sandbox?.(usual) ?? usual).run(job)),
    }),
    agents: (usual) => ({
      ...agents,
      models: usual.models,
      async sample(action, place, call) {
        const { role } = action.task;
        if (role === "brief") return brief;
        if (role === "approval") return usual.sample(action, place, call);
        return agents.sample(action, place, async (prompt) => {
          const tests = append(testCase("goes away from zero", -2.5, -3));
          const others: Record<string, string> = { tests, examine: "take: A", vote: "approve" };
          const text = others[role] ?? code(prompt);
          return { kind: "answered", text: `ANSWER\n${text}`, finish: "stop", usage };
        });
      },
    }),
  });
  await one.play(60 * minute);
  const whole = trees.filter((tree) => tree.has(pathAt(far)) && tree.has(pathAt(suite)));
  const wholeWith = (text: string): number =>
    whole.filter((tree) => textAt(tree, pathAt(source))?.includes(text)).length;
  return { one, whole, wholeWith };
}

it.skipIf(!isolates)(
  "runs the whole suite once on the base and once on the winner",
  async () => {
    const { one, whole, wholeWith } = await played(() => swap(right));
    expect(one.run().phase).toEqual({ kind: "done" });
    expect([wholeWith("Math.round(x)"), wholeWith(right), whole.length]).toEqual([1, 1, 2]);
    expect(one.run().spend.testRuns).toBe(2);
  },
  120_000,
);

it.skipIf(!isolates)(
  "returns a winner that fails only the whole suite to its authors, and pushes nothing of it",
  async () => {
    const told: Prompt[] = [];
    const { one, wholeWith } = await played((prompt) => {
      if (!prompt.user.includes("uses no floor")) return swap(floored);
      told.push(prompt);
      return prompt.turns?.length ? swap(right, floored) : swap(floored);
    });
    expect(one.run().phase).toEqual({ kind: "done" });
    expect(told[0]?.user).toContain(`+  return ${floored}`);
    // The second attempt's tries run the whole suite, so a repeated mistake is seen at once.
    expect(told.at(-1)?.turns?.[0]?.feedback).toContain("uses no floor");
    const pushed = [...one.github.commits.values()].map(({ tree }) => textAt(tree, pathAt(source)));
    expect(pushed.join()).toContain(right);
    expect(pushed.join()).not.toContain("floor");
    expect(wholeWith("Math.round(x)")).toBe(1);
  },
  120_000,
);
