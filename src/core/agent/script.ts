// The question for a script that shows what versions of a change alter for callers.
import { scriptAngles, scriptTask } from "./modules.ts";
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
  "unit's own examples are run anyway. People read the rows without the script: show one case a " +
  "row, as a direct call or under a label that says its input.";

const angles = [
  "Your part: each demand of the issue at its limits, and every other path through the changed " +
    "lines, also from other functions.",
  "Your part: what works today, with empty and missing values, other accepted types, options " +
    "together, reuse and mutation of objects, order, and errors.",
] as const;

const diffsCharsMax = 32_000;

/**
 * The diffs of versions, under their letters. Of large ones an agent gets some whole rather than
 * all cut, and the next agent others.
 * @param first index of the one that is shown in any case; null where all have to be.
 */
export function versionSections(
  versions: readonly Patch[],
  first: number | null,
  charsMax = diffsCharsMax,
): readonly Section[] {
  const start = (first ?? 0) % versions.length;
  let chars = 0;
  const shown = [...versions.slice(start), ...versions.slice(0, start)].filter(({ diff }, i) => {
    chars += diff.length;
    return first === null || i === 0 || chars <= charsMax;
  });
  const absent = "(Not shown, for lack of room. It is run like the others.)";
  return versions.map((one, i) => [
    `version ${letterOf(i)}`,
    shown.includes(one) ? one.diff : absent,
  ]);
}

/** @param instructions how a script is written in the repository's language. */
export const askScript = (
  sections: readonly Section[],
  { n, versions }: TaskOf<"script">,
  instructions: string,
  isNew = false,
): Asked => ({
  task: isNew ? scriptTask : task,
  angle: (isNew ? scriptAngles[n % scriptAngles.length] : angles[n % angles.length]) ?? "",
  form: `the script in one fenced block. ${instructions}`,
  sections: [...sections, ...versionSections(versions, n)],
});
