// Agents can say that the test command is wrong, and then nothing more is bought.
import { expect, it } from "vitest";
import { defaultConfig } from "../../../src/core/config/settings.ts";
import type { Answer } from "../../../src/core/election/election.ts";
import { endingText } from "../../../src/cli/ending.ts";
import { openRunSandboxes } from "../../../src/engine/verification/run-sandbox.ts";
import { stage } from "../stage.ts";
import { ask, coding, workplace } from "./workplace.ts";

const words = "`npm test` runs only test/a.js; it must run test/";
const place = workplace({ benches: openRunSandboxes(null) });
const where = { repo: "/r", git: "/g", journal: "/j", seed: "7", folder: "/f", kept: false };

it.each([
  ["brief", { role: "brief", faults: [] }],
  ["code", coding],
] as const)("stops at the words of the authors of the %s", async (role, assignment) => {
  const said = await ask(place, assignment, `ANSWER\nwrong environment: ${words}`);
  expect(said.seen).toEqual([expect.stringContaining("`wrong environment: ")]);
  const asked: string[] = [];
  const one = stage({
    config: { vote: defaultConfig.vote },
    agents: (usual) => ({
      ...usual,
      async sample(action, ...rest): Promise<Answer> {
        asked.push(`${action.task.role} ${action.unit} ${action.attempt}`);
        return action.task.role === role ? said.answer : usual.sample(action, ...rest);
      },
    }),
  });
  await one.play();
  expect(one.run().phase).toMatchObject({ kind: "blocked", question: null });
  const told = endingText(one.run(), where);
  expect(told).toContain(`“${words}”. If so, change \`test:\` or \`setup:\``);
  expect(told).not.toContain("Clarify the issue");
  expect(asked.filter((seat) => /^brief \d| 2$/u.test(seat))).toEqual([]);
});
