// Generated files: one that no generator reproduced, and the rules for those that one did.
import { isMarkedGenerated } from "../patch/generated.ts";
import type { RedFlag, Switches } from "./flag.ts";
import { atFirstChange } from "./flagged-line.ts";

export const generated: RedFlag = {
  id: "generated",
  severity: "person",
  minimum: "off",
  rule:
    "a changed file is marked as generated and no generator reproduced it, or a generator " +
    "changes a file that Quorum may not write",
  explain: "A generated file may not match its source; please run its generator and compare.",
  raised(reading) {
    const { path, before, after, changes, moves, isRegenerated, stale = [] } = reading;
    const old = moves?.get(path) ?? path;
    const isMarked = isMarkedGenerated(before, old) || isMarkedGenerated(after, path);
    const isEdited = after.has(path) && before.get(old)?.content !== after.get(path)?.content;
    if (isMarked && isEdited && !isRegenerated) {
      const said = `${path} is marked as generated, and no generator reproduced it`;
      return atFirstChange(said, reading);
    }
    const isFirst = path === changes[0]?.path;
    if (!isFirst || stale.length === 0) return null;
    return { said: `${stale.join(", ")} would be left out of date`, isWholeChange: true };
  },
};

/** These say what may never be committed, whoever wrote it. */
const binding = new Set(
  "file-kind protected secret proof-escape proof-frozen build-file generated".split(" "),
);
/** An author can put these into a template or a command, where no rule reads them. */
const reviewed = new Set(
  [
    "invisible oracle call-counter test-detected special-case early-exit world-replaced",
    "capability api-broken expectation outside-project opaque-file named-secret syntax",
    "test-weakened loosened forgiving mocked-subject test-exit test-unreachable",
  ].flatMap((line) => line.split(" ")),
);

/** Nobody can mend the style of a generator's output, and a doubt about it is for a person. */
export function switchesForGenerated(flags: readonly RedFlag[], switches: Switches): Switches {
  return Object.fromEntries(
    flags.map(({ id, severity }) => {
      if (binding.has(id)) return [id, switches[id]];
      if (!reviewed.has(id)) return [id, "off"];
      return [id, (switches[id] ?? severity) === "spoil" ? "person" : switches[id]];
    }),
  );
}
