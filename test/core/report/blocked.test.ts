// A stored question about a call names the lines that the call relies on.
import { expect, it } from "vitest";
import { questionBlock, questionText } from "../../../src/core/report/blocked.ts";
import { opened, planOf, unit } from "../run/facts.ts";

it("shows the set-up as code, on GitHub and in a terminal", () => {
  const setup = 'const f = parser("@ann ```");';
  const question = { text: "What should `f(0)` give?", options: ["0", "1"], setup: [setup] };
  const open = { id: "u1", issue: 7, unit: 0, question };
  const block = questionBlock(opened(planOf(unit("u1"))), open, false);
  expect(block).toContain(`The call relies on:\n\`\`\`\`\n${setup}\n\`\`\`\`\n- **A**`);
  expect(questionText(question)).toContain(`The call relies on:\n    ${setup}\n  A  `);
});
