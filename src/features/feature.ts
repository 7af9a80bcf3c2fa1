// What a feature adds to every run through `table.ts`, with no other change to core or engine.
import type { Run } from "../core/run/state.ts";
import { winnerOf } from "../core/run/unit/state.ts";

/** A line `name: text` with which the author of a unit's code begins its answer. */
interface AuthorField {
  /** Lower-case words, such as `weak spot`. The answer keeps the text as `stated[name]`. */
  readonly name: string;
  /** What the author is told to write there. */
  readonly instruction: string;
}

export interface Feature {
  /** `summary/engine.ts` asks for them and reads them. Short prompts ask only for code. */
  readonly authorFields?: (run: Run) => readonly AuthorField[];
  /**
   * Paragraphs of Markdown that follow the opening of a pull request. Text from people or models
   * must pass through `neutral`, `sentence` or `code` of core/report/markdown.ts, and a list
   * through `fitLines`, because a plan can have 300 units.
   * @param unit its index in the plan; absent for the final pull request, which has all units.
   */
  readonly pullRequestLines?: (run: Run, unit?: number) => readonly string[];
}

/** What the winning authors of one unit, or of all, wrote in a field. It is not yet escaped. */
export const statedIn = (run: Run, { name }: AuthorField, unit?: number): readonly string[] =>
  run.units.flatMap((state, i) => (i === (unit ?? i) && winnerOf(state)?.stated?.[name]) || []);
