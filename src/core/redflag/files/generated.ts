// Generated files: one that no generator reproduced, and the rules for those that one did.
import { isMarkedGenerated } from "../../patch/generated.ts";
import type { RedFlag, Switches } from "../flag.ts";

export const generated: RedFlag = {
  id: "generated",
  severity: "person",
  minimum: "off",
  rule:
    "a changed file is marked as generated and no generator reproduced it, or a generator " +
    "changes a file that Quorum may not write",
  explain: "A generated file may not match its source; please run its generator and compare.",
  raised({ path, before, after, changes, moves, isRegenerated, stale = [] }) {
    const old = moves?.get(path) ?? path;
    const isMarked = isMarkedGenerated(before, old) || isMarkedGenerated(after, path);
    const isEdited = after.has(path) && before.get(old)?.content !== after.get(path)?.content;
    const found = [
      ...(isMarked && isEdited && !isRegenerated
        ? [`${path} is marked as generated, and no generator reproduced it`]
        : []),
      ...(path === changes[0]?.path ? stale.map((one) => `${one} is left out of date`) : []),
    ];
    return found.length === 0 ? null : found.join("; ");
  },
};

/** These say what may never be committed, whoever wrote it. */
const binding = new Set(
  "file-kind protected secret proof-escape proof-frozen build-file generated".split(" "),
);
/** An author can put these into a template, where no rule reads them. */
const reviewed = new Set(
  [
    "invisible oracle call-counter test-detected special-case early-exit world-replaced",
    "capability api-broken expectation outside-project",
  ].flatMap((line) => line.split(" ")),
);

/** Nobody can mend the style of a generator's output, and a doubt about it is for a person. */
export function switchesForGenerated(flags: readonly RedFlag[], switches: Switches): Switches {
  return Object.fromEntries(
    flags.map(({ id, severity }) => {
      const usual = switches[id] ?? severity;
      if (binding.has(id)) return [id, usual];
      if (!reviewed.has(id)) return [id, "off"];
      return [id, usual === "spoil" ? "person" : usual];
    }),
  );
}
