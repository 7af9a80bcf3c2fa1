// A contract from the brief to the pull request, with the real engine, agents and sandbox.
import { describe, expect, it } from "vitest";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { questionOf } from "../../../src/core/run/question.ts";
import { textAt } from "../../../src/core/tree.ts";
import { breachesCaughtIn } from "../../../src/features/contracts/run/record.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
import { maintainer } from "../../core/run/facts.ts";
import {
  agents,
  append,
  fenced,
  imports,
  right,
  source,
  suite,
  swap,
  testCase,
  usage,
} from "../../engine/agents/workplace.ts";
import { realSandbox } from "../../engine/real-sandbox.ts";
import { minute, stage } from "../../engine/stage.ts";
import { roundText } from "./facts.ts";

const base = treeOf({
  [source]: "export function round(x) {\n  return Math.round(x);\n}\n",
  [suite]: imports + testCase("rounds halves up", 2.5, 3),
});
const body = `In ${source}, round(-x) must always be -round(x). round(-2.5) is -2.`;
/** It passes the existing test and the new one, and is wrong for -0.5. */
const subtle = "x <= -1 ? -Math.round(-x) : Math.round(x)";

const briefWith = (contract: string): string => `kind: change
unit: Round halves away from zero
does: round(x) rounds negative halves down.
files: ${source}#round
tests: ${suite}
must: Rounding is symmetric.
quote: round(-x) must always be -round(x)
contract:
${fenced(contract)}`;

/** Each list holds the replies of a conversation; its last one repeats. */
async function played(replies: Readonly<Record<"brief" | "code", readonly string[]>>) {
  const { vote } = stage().started.config;
  const prompts: Prompt[] = [];
  const all: Readonly<Record<string, readonly string[]>> = {
    ...replies,
    approval: ["approve: A"],
    examine: ["take: A"],
    tests: [append(testCase("goes away from zero", -2.5, -3))],
  };
  const one = stage({
    ...(await realSandbox()),
    base,
    terms: { issue: { number: 7, title: "Rounding", body } },
    config: {
      test: "node --test --test-isolation=none test/*.test.mjs",
      vote: { ...vote, proposals: 1, scripts: 0, testAuthors: 1 },
    },
    agents: (usual) => ({
      ...agents,
      models: usual.models,
      sample: (action, place) =>
        agents.sample(action, place, async (prompt) => {
          prompts.push(prompt);
          const own = all[action.task.role] ?? ["approve"];
          const text = `ANSWER anew\n${own[prompt.turns?.length ?? 0] ?? own.at(-1)}`;
          return { kind: "answered", text, finish: "stop", usage };
        }),
    }),
  });
  await one.play(60 * minute);
  return { one, last: (role: string) => prompts.findLast(({ about }) => about.task.role === role) };
}

describe.skipIf(!isolates)("a contract", () => {
  it("catches a wrong answer that passes all tests", async () => {
    const { one, last } = await played({
      brief: [briefWith(roundText.replace("-round(", "-rund(")), briefWith(roundText)],
      code: [swap(subtle), swap(right)],
    });
    expect(one.run().phase).toEqual({ kind: "done" });
    expect(last("brief")?.turns?.[0]?.feedback).toMatch(/could not run[^]*rund/u);
    expect(last("approval")?.user).toMatch(/ensures: result === -round[^]*Fails today/u);
    expect(last("code")?.turns?.[0]?.feedback).toMatch(/Failing input: .* x = -?1\n/u);
    const pushed = [...one.github.commits.values()].map(({ tree }) => textAt(tree, pathAt(source)));
    expect(pushed.join()).toContain(right);
    expect(pushed.join()).not.toContain(subtle);
    expect(breachesCaughtIn(one.run(), 0)).toHaveLength(2);
    expect(fullEvidence(one.run(), 0)).toMatch(
      /Held for \d+ inputs \(fast-check [\d.]+, seed 1\)\./u,
    );
  }, 240_000);

  it("that is wrong goes to a person, who corrects it", async () => {
    const wrong = `${roundText}\nensures: result >= 0`;
    const { one } = await played({ brief: [briefWith(wrong)], code: [swap(right)] });
    expect(questionOf(one.run())?.question.text).toMatch(/x = -1` gives `-1`.*result >= 0/u);
    const said = { at: one.time.now(), by: maintainer, unit: 0, text: roundText };
    void one.engine().tell(one.started.run, { kind: "chosen", ...said });
    await one.play(120 * minute);
    expect(one.run().phase).toEqual({ kind: "done" });
    expect(fullEvidence(one.run(), 0)).toContain("maintainer changed the contract of R1");
    expect(breachesCaughtIn(one.run(), 0)).toEqual([]);
  }, 240_000);
});
