// A question about a call names the lines of its script that the call relies on.
import { expect, it } from "vitest";
import type { Task } from "../../../src/core/election/election.ts";
import { assert } from "../../../src/core/kernel.ts";
import { questionBlock, questionText } from "../../../src/core/report/blocked.ts";
import { opened, planOf, unit } from "../run/facts.ts";
import { play, type World } from "./world.ts";

const setup = 'const f = parser("@ann ```");';
const answer = ({ role }: Task) =>
  role === "script" ? ({ kind: "script", text: `${setup}\nconst h = 1;` } as const) : undefined;

function questionOf(world: World) {
  const { end } = play({ answer, ...world });
  assert(end.kind === "blocked" && end.question !== null, "the election ends with a question");
  return end.question;
}

it.each<[string, World]>([
  ["ballots", { code: ["unclear"] }],
  ["agents", { code: ["new", "other"] }],
  [
    "ballots, about an example of the brief,",
    {
      code: ["unclear"],
      script: 0,
      answer: () => undefined,
      rules: { examples: [{ setup, call: "f(0)", expected: "new", today: "old" }] },
    },
  ],
])("has the set-up of its call where %s are divided", (_, world) => {
  expect(questionOf(world).setup).toEqual([setup]);
});

it("shows the set-up as code, on GitHub and in a terminal", () => {
  const question = questionOf({ code: ["unclear"] });
  const open = { id: "u1", issue: 7, unit: 0, question };
  const block = questionBlock(opened(planOf(unit("u1"))), open, false);
  expect(block).toContain(`The call relies on:\n\`\`\`\`\n${setup}\n\`\`\`\`\n- **A**`);
  expect(questionText(question)).toContain(`The call relies on:\n    ${setup}\n  A  `);
});
