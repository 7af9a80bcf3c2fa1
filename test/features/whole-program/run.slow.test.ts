// The verification of a whole program, with the real engine, agents and sandbox.
import { expect, it } from "vitest";
import type { Answer } from "../../../src/core/election/election.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import { blockedUnits } from "../../../src/core/run/next.ts";
import { isolates } from "../../adapters/sandbox/opened.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { requirement, unit } from "../../core/run/facts.ts";
import { agents, usage } from "../../engine/agents/workplace.ts";
import { realSandbox } from "../../engine/real-sandbox.ts";
import { minute, stage, type Play } from "../../engine/stage.ts";
import { baseFiles, replyTo, rule, zeroRule } from "./whole-program.ts";

const paths = {
  files: ["src/index.mjs", "src/round.mjs"],
  tests: ["test/round.test.mjs"],
};
const brief: Answer = {
  kind: "brief",
  brief: {
    kind: "change",
    requirements: [
      requirement("R1"),
      requirement("R2", { measure: { metric: "chars", op: "<=", value: 5 } }),
    ],
    units: [{ ...unit("u1"), ...paths, requirements: ["R1", "R2"], sections: ["1"] }],
    entry: ["src/index.mjs"],
  },
};

async function played(
  terms: Play["terms"] = {},
  files: Record<string, string> = {},
  refactors = false,
) {
  const prompts: Prompt[] = [];
  const { vote, limits } = stage().started.config;
  const one = stage({
    base: treeOf({ ...baseFiles, ...files }),
    terms: {
      issue: { number: 7, title: "Rounding", body: "Implement the specification in spec.md." },
      ...terms,
    },
    config: {
      test: "node --test --test-isolation=none test/*.test.mjs",
      vote: { ...vote, scripts: refactors ? 1 : 0 },
      limits: { ...limits, testRuns: 1 },
    },
    ...(await realSandbox()),
    agents: (usual) => ({
      ...agents,
      models: usual.models,
      async sample(action, place, call) {
        if (action.task.role === "brief" && action.unit === null) return brief;
        if (action.task.role === "approval") return usual.sample(action, place, call);
        return agents.sample(action, place, async (prompt) => {
          prompts.push(prompt);
          const isContent = action.task.role === "brief" && !refactors;
          const text = isContent ? "kind: holds\nreply: The structure is fine." : replyTo(prompt);
          return { kind: "answered", text, finish: "stop", usage };
        });
      },
    }),
  });
  await one.play(60 * minute);
  return { one, prompts };
}

let reviewedRun: ReturnType<typeof played> | undefined;

/** One run whose planner finds refactorings, with two documents that together exceed a batch. */
function reviewed() {
  const issue = { number: 7, title: "Rounding", body: "Specification: spec.md, zero.md" };
  const filler = "So it is. ".repeat(500);
  const documents = {
    "spec.md": baseFiles["spec.md"] + filler,
    "zero.md": `# The neutral element\n\n${zeroRule}\n${filler}`,
  };
  return (reviewedRun ??= played({ issue }, documents, true));
}

it.skipIf(!isolates)(
  "fixes, measures, cleans up and documents without a person",
  async () => {
    const { one, prompts } = await played();
    const run = one.run();
    expect(blockedUnits(run)).toEqual([]);
    expect(run.phase).toEqual({ kind: "done" });
    expect(run.plan.units.flatMap(({ duty }) => duty?.kind ?? []).join(" ")).toBe(
      "conformance fix threshold cleanup readme",
    );
    const files = Object.fromEntries(one.summary().files);
    expect(files["src/round.mjs"]).toContain("Math.sign");
    expect(files["README.md"]).toContain("// => 2");
    expect(files["test/conformance_rounding_1.test.mjs"]).toContain("-2.5, -3");
    expect(files["src/spare.mjs"]).toBeUndefined();

    const seen = prompts
      .filter(
        ({ about }) =>
          about.unit?.duty?.kind === "conformance" &&
          !["review", "brief"].includes(about.task.role),
      )
      .map(({ user, turns }) => user + JSON.stringify(turns))
      .join();
    expect(seen).toContain(rule);
    expect(seen).toContain("function round(x)");
    expect(seen).toContain("test/support.mjs\nexport * as program");
    expect(seen).not.toMatch(/Math\.round|spare|secret|import .*round\.mjs/u);

    const { body } = finalPull(run);
    expect(body).toContain("3 conformance tests passed");
    expect(body).toContain("**Failures that were fixed (1)**\n- conformance");
    expect(body).toContain("1 cited by a test that passed");
    expect(body).toContain("measured 5");
    expect(body).not.toMatch(/read, not run/iu);
  },
  300_000,
);

it.skipIf(!isolates)(
  "merges a refactoring with the tests that follow it, and drops those that change a result",
  async () => {
    const { one, prompts } = await reviewed();
    const run = one.run();
    expect(blockedUnits(run)).toEqual([]);
    expect(run.phase).toEqual({ kind: "done" });
    expect(run.plan.units.flatMap(({ duty }) => duty?.kind ?? []).join(" ")).toBe(
      "conformance fix threshold refactoring refactoring refactoring readme cleanup",
    );
    const files = Object.fromEntries(one.summary().files);
    expect(files["src/round.mjs"]).toBeUndefined();
    expect(files["src/numbers.mjs"]).toContain("Math.sign");
    expect(files["test/round.test.mjs"]).toContain("numbers.mjs");
    const told = prompts.flatMap(({ turns = [] }) => turns.map(({ feedback }) => feedback)).join();
    expect(told).toContain("Unit 1: it needs source files");
    expect(told).toContain("Existing tests fail with your edits");
    expect(told).toContain("Keep every public export");
    const { body } = finalPull(run);
    expect(body).toMatch(/Refactorings \(3\).*\n- Move round.*\n- Not done: Shorten/u);
    expect(body).toContain("Not done: Round texts; it changes the result of round(");
  },
  300_000,
);

it.skipIf(!isolates)(
  "names conformance tests by topic, and gives all authors the helpers of the first",
  async () => {
    const { one, prompts } = await reviewed();
    expect(blockedUnits(one.run())).toEqual([]);
    expect(one.run().phase).toEqual({ kind: "done" });
    const files = Object.fromEntries(one.summary().files);
    expect(
      Object.keys(files)
        .filter((path) => /conformance|rounds/u.test(path))
        .toSorted(),
    ).toEqual([
      "test/conformance_spec_rounding_1.test.mjs",
      "test/conformance_zero_the_neutral_element_2.test.mjs",
      "test/rounds.mjs",
    ]);
    expect(finalPull(one.run()).body).toContain("5 conformance tests passed");
    const told = prompts.flatMap(({ turns = [] }) => turns.map(({ feedback }) => feedback)).join();
    expect(told).toContain("test/rounds.mjs is not yours to change");
    const second = prompts.filter(
      ({ about }) => about.unit?.duty?.kind === "conformance" && about.task.round === 1,
    );
    expect(new Set(second.map(({ about }) => about.task.role))).toEqual(
      new Set(["tests", "review", "amend"]),
    );
    for (const { user } of second) expect(user).toContain("export const rounds");
    expect(second[0]?.user).toContain("negative half");
  },
  300_000,
);
