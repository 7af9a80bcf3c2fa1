// Tells the reader of the final pull request which part of its diff only moves code.
import { sentence } from "../../core/report/markdown.ts";
import { many } from "../../core/report/numbers.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import type { Feature } from "../feature.ts";

export const layoutFeature: Feature = {
  pullRequestLines({ plan, units: [state] }, i) {
    const [first, won] = [plan.units[0], winnerOf(state)];
    if (first?.duty?.kind !== "refactoring" || (i ?? 0) !== 0) return [];
    if (state?.skipped)
      return [`The planned rearrangement was left out: ${sentence(state.skipped)}`];
    if (!won) return [];
    const step =
      i === 0
        ? "This only moves code."
        : `The first commit only moves code: ${sentence(first.title)}`;
    return [`${step} No result changes in ${many(won.unchanged, "compared call")}.`];
  },
};
