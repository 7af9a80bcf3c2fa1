// Describes the red flags of elected code.
import { redFlags } from "../red-flags/table.ts";
import type { Run } from "../run/state.ts";
import { neutral } from "./markdown.ts";

/** One line on the flags that elected code carries; null when it carries none. */
export function flagLine(run: Run): string | null {
  const ids = run.units.flatMap(({ phase }) =>
    "won" in phase && phase.won ? [...phase.won.flags, ...phase.won.warned] : [],
  );
  const words = [...new Set(ids)].slice(0, 8).map((id) => neutral(id, 40));
  return words.length === 0 ? null : `red flags on elected code: ${words.join(", ")}`;
}

/** What each of some flags means, for whoever reviews; unknown ones are left out. */
export function meanings(ids: readonly string[]): readonly string[] {
  const known = redFlags.filter(({ id }) => ids.includes(id));
  return known.map(({ id, explain }) => `- \`${id}\`: ${explain}`);
}
