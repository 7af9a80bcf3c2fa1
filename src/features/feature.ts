// What a feature adds to every run through `table.ts`, with no other change to core or engine.
import type { Run } from "../core/run/state.ts";

export interface Feature {
  /**
   * Paragraphs of Markdown that follow the opening of a pull request. Text from people or models
   * must pass through `neutral`, `sentence` or `code` of core/report/markdown.ts, and a list
   * through `fitLines`, because a plan can have 300 units.
   * @param unit its index in the plan; absent for the final pull request, which has all units.
   */
  readonly pullRequestLines?: (run: Run, unit?: number) => readonly string[];
}
