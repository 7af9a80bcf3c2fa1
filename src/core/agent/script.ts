// The question for a script that shows what versions of a change alter for callers.
import { letterOf } from "../brief/brief.ts";
import type { Patch } from "../election/election.ts";
import type { TaskOf } from "../election/task.ts";
import type { Asked, Section } from "./question.ts";

const task =
  "Each version shown makes the same change. Write one script that reveals what they alter for " +
  "people who call this code today, and where they differ from each other. It runs on today's " +
  "code and on each version; others judge the results. Read the changed lines closely, and " +
  "choose up to 15 inputs that callers may well use and on which a version could go wrong. Use " +
  "the public interface, short results, and nothing random or dependent on the clock. The " +
  "unit's own examples are run anyway.";

const angles = [
  "Your part: each demand of the issue at its limits, and every other path through the changed " +
    "lines, also from other functions.",
  "Your part: what works today, with empty and missing values, other accepted types, options " +
    "together, reuse and mutation of objects, order, and errors.",
] as const;

/** The diffs of versions, under their letters. */
export const versionSections = (versions: readonly Patch[]): readonly Section[] =>
  versions.map(({ diff }, i) => [`version ${letterOf(i)}`, diff]);

/** @param instructions how a script is written in the repository's language. */
export const askScript = (
  sections: readonly Section[],
  { n, versions }: TaskOf<"script">,
  instructions: string,
): Asked => ({
  task: `${task} ${angles[n % angles.length] ?? ""}`,
  form: `the script in one fenced block. ${instructions}`,
  sections: [...sections, ...versionSections(versions)],
});
