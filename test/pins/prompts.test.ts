// The first prompt of each role. Test models choose their replies without reading it, so
// only these files show a change to what real models are told. `vitest -u` records them again.
import { expect, it } from "vitest";
import type { RoleTask } from "../../src/core/election/election.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import type { Workplace } from "../../src/engine/agents/agents.ts";
import { openRunSandboxes } from "../../src/engine/verification/run-sandbox.ts";
import { briefOf, tests } from "../core/run/answers.ts";
import {
  append,
  ask,
  coding,
  examining,
  patchOf,
  right,
  script,
  setup,
  swap,
  testCase,
  votingOn,
  heldToPlan,
  workplace,
  type Scene,
} from "../engine/agents/workplace.ts";

const suite = tests("t", patchOf(append(testCase("rounds negative halves", -2.5, -3))));
const version = { ...patchOf(swap(right)), suite };
const rival = patchOf(swap("Math.trunc(x + Math.sign(x) / 2)"));
const objection = {
  says: "Callers rely on minus zero.",
  quote: "",
  call: { input: "round(-0.5)", setup: [setup], script: script("round(-0.5)"), result: "-1" },
  should: "-0",
  isRegression: true,
};

/** A sandbox in which everything passes, so that agents are offered their tools. */
const benches = openRunSandboxes({
  run: async () => ({ kind: "finished", code: 0, output: "", ms: 1 }),
});

const roles: Readonly<Record<string, readonly [RoleTask, Scene?]>> = {
  brief: [{ role: "brief", faults: [] }, { benches }],
  "brief-without-sandbox": [{ role: "brief", faults: ["It forgets negative zero."] }],
  approval: [{ role: "approval", briefs: [briefOf(workplace().run.plan)] }],
  code: [{ ...coding, withTests: true }, { benches }],
  "code-by-plan": [{ ...coding, withTests: true }, { benches }],
  "code-without-tests": [coding],
  "code-short": [coding, { config: { shortPrompts: true } }],
  "only-tests": [coding, { unit: { onlyTests: true } }],
  tests: [{ role: "tests" }],
  examine: [examining(version, rival), { benches }],
  "examine-by-plan": [examining(version, rival), { benches }],
  "examine-without-sandbox": [examining(version)],
  vote: [votingOn(version, { objections: [objection] }), { benches }],
  "vote-for-users": [votingOn({ ...version, lines: 41 }), { benches }],
  "vote-on-correction": [
    { ...votingOn(version, { before: rival }), onlyChecks: true },
    { benches },
  ],
};

async function firstPrompt(place: Workplace, assignment: RoleTask): Promise<Prompt | undefined> {
  return (await ask(place, assignment, "")).prompts[0];
}

it.each(Object.entries(roles))("keeps the prompt for %s", async (name, [assignment, scene]) => {
  const place = workplace(scene);
  const prompt = await firstPrompt(
    name.endsWith("-by-plan") ? heldToPlan(place) : place,
    assignment,
  );
  const tools = (prompt?.tools ?? []).map((tool) => JSON.stringify(tool));
  // The task of an examiner or a voter can be read whole in examine.yaml.
  const messages = ["examine", "vote"].includes(assignment.role)
    ? ["# Quoted material", prompt?.user.replace(/\n.*$/u, "")]
    : ["# System", prompt?.system, "# User", prompt?.user];
  const parts = [...messages, "# Tools", ...tools];
  await expect(`${parts.join("\n\n")}\n`).toMatchFileSnapshot(`prompts/${name}.txt`);
});
