// How much of a run's input repeats the beginning of an earlier prompt: what a server can reuse.
import type { Messages } from "./recording.ts";

interface Reuse {
  readonly chars: number;
  /** Of `chars`, the longest beginning that each prompt shares with an earlier one. */
  readonly repeated: number;
}

/** @param prompts in the order in which they were sent. */
export function reuseIn(prompts: readonly Messages[]): Reuse {
  const texts = prompts.map((one) => one.map(({ role, content }) => role + content).join(""));
  const repeated = texts.map((text, i) =>
    Math.max(0, ...texts.slice(0, i).map((earlier) => sharedLength(text, earlier))),
  );
  return { chars: sum(texts.map(({ length }) => length)), repeated: sum(repeated) };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);

function sharedLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length += 1;
  return length;
}
