// The prompts of the recorded exchanges. All but the first exceed a context of 1,024 tokens.
import { prompt } from "../questions.ts";

const code = (lines: number): string =>
  Array.from({ length: lines }, (_, i) => `export const add${i} = (value) => value + step;`).join(
    "\n",
  );
const fits = { ...prompt, user: `Name one function.\n${code(30)}`, outputTokensMax: 4 };

export const prompts = {
  fits,
  long: { ...fits, user: `Name one function.\n${code(200)}` },
  conversation: { ...fits, turns: [{ reply: "add1", feedback: code(27) }] },
};
