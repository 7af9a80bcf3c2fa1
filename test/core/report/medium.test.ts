// How a call and its results read in a sentence.
import { expect, it } from "vitest";
import { callSentence, inTerminal } from "../../../src/core/report/medium.ts";

const prints = (text: string): string => `prints ${JSON.stringify(text)}`;

it("shows a printed line without escapes, unless they are the difference", () => {
  const call = { input: "q", result: prints('["a"]\n') };
  expect(callSentence(inTerminal, call, `exits with code 1, ${prints('no "a"\n')}`)).toBe(
    '`q` prints `["a"]`; before, it exited with code 1 and printed `no "a"`.',
  );
  expect(callSentence(inTerminal, call, prints('["a"]'))).toContain("\\n");
});
