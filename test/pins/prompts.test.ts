// The first prompt of each role, whole. Test models choose their replies without reading it, so
// only these files show a change to what real models are told. `vitest -u` records them again.
import { expect, it } from "vitest";
import type { RoleTask } from "../../src/core/election/election.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { Workplace } from "../../src/engine/agents/agents.ts";
import { openRunSandboxes } from "../../src/engine/verification/run-sandbox.ts";
import { briefOf } from "../core/run/answers.ts";
import {
  append,
  ask,
  coding,
  patchOf,
  right,
  script,
  swap,
  testCase,
  workplace,
  type Scene,
} from "../engine/agents/workplace.ts";

const version = patchOf(swap(right));
const suite = patchOf(append(testCase("rounds negative halves", -2.5, -3)));
const scripts = [script("round(-0.5)")];
const finding = {
  kind: "result",
  id: "f1",
  row: "r1",
  required: true,
  script: 1,
  input: "round(-0.5)",
  today: "-0",
  result: "-1",
  versions: [version.key],
} as const;
const refused = [{ ...finding, why: "Callers rely on it." }];

/** A sandbox in which everything passes, so that agents are offered their tools. */
const benches = openRunSandboxes({
  run: async () => ({ kind: "finished", code: 0, output: "", ms: 1 }),
});

const roles: Readonly<Record<string, readonly [RoleTask, Scene?]>> = {
  brief: [{ role: "brief", faults: [] }, { benches }],
  "brief-without-sandbox": [{ role: "brief", faults: ["It forgets negative zero."] }],
  approval: [{ role: "approval", briefs: [briefOf(workplace().run.plan)] }],
  code: [{ ...coding, withTests: true }, { benches }],
  "code-without-tests": [coding],
  "code-short": [coding, { config: { shortPrompts: true } }],
  "only-tests": [coding, { unit: { onlyTests: true } }],
  repair: [{ role: "repair", version, refused, scripts }],
  tests: [{ role: "tests" }],
  amend: [
    {
      role: "amend",
      suite: { kind: "tests", ...suite, red: true, cases: [] },
      winner: version,
      wrong: refused,
      keep: [{ input: "round(-1.5)", result: "-2" }],
      scripts,
    },
  ],
  script: [{ role: "script", versions: [version], isAlone: true }, { benches }],
  review: [{ role: "review", versions: [version], suites: [suite], scripts, findings: [finding] }],
};

async function firstPrompt(place: Workplace, assignment: RoleTask): Promise<Prompt | undefined> {
  return (await ask(place, assignment, "")).prompts[0];
}

it.each(Object.entries(roles))("keeps the prompt for %s", async (name, [assignment, scene]) => {
  const prompt = await firstPrompt(workplace(scene), assignment);
  const tools = (prompt?.tools ?? []).map((tool) => JSON.stringify(tool));
  const parts = ["# System", prompt?.system, "# User", prompt?.user, "# Tools", ...tools];
  await expect(`${parts.join("\n\n")}\n`).toMatchFileSnapshot(`prompts/${name}.txt`);
});
