// Agents who say that the test command or the environment is wrong, so that no work can succeed.
import type { Sampled } from "./election.ts";
import { blocked, type Blocked } from "./task.ts";

/** The agents' words, and the settings that a person can change. */
export const environmentCause = (words: readonly string[]): string =>
  "agents say that the test command or the environment is wrong: " +
  `${words.map((one) => `“${one}”`).join("; ")}. If so, change \`test:\` or \`setup:\` in ` +
  ".github/quorum.yml (or --test), and start a new run";

/**
 * Ends an election once two authors say so, unless another has shown that the tests can pass.
 * @param samples of code, in whole batches, because an author who gives up answers first.
 */
export function wrongEnvironment(samples: readonly Sampled[]): Blocked | null {
  if (samples.some(({ answer }) => answer.kind === "code")) return null;
  const words = samples.flatMap(({ answer }) =>
    answer.kind === "spoiled" && answer.blamesEnvironment ? answer.cause : [],
  );
  if (words.length < 2) return null;
  const cause = environmentCause([...new Set(words)].sort().slice(0, 2));
  return { ...blocked(cause), blamesEnvironment: true };
}
