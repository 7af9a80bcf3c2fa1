// A text to which several features add is a list of parts, in a table of `src/features/tables/`.
import type { Run } from "../run/state.ts";

/**
 * Reads the run, and returns paragraphs of Markdown or none. Text from people or models must pass
 * through `neutral`, `sentence` or `code` of markdown.ts, and a list through `fitLines`, because a
 * plan can have 300 units.
 * @param unit its index in the plan; absent if the text is about the whole run.
 */
export type Part = (run: Run, unit?: number) => readonly string[];

export const paragraphsOf = (parts: readonly Part[], run: Run, unit?: number): readonly string[] =>
  parts.flatMap((part) => part(run, unit));
