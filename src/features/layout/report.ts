// Tells the reader of a result which part of its diff only moves code.
import { onGitHub, sentenceIn, type Medium } from "../../core/report/medium.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";

/** @param isOwn the text is for the rearrangement's own pull request. */
export function rearrangementLines(
  { plan, units: [state] }: Run,
  medium: Medium,
  isOwn = false,
): readonly string[] {
  const [first, won] = [plan.units[0], winnerOf(state)];
  if (first?.duty?.kind !== "refactoring") return [];
  if (state?.skipped)
    return [`The planned rearrangement was left out: ${sentenceIn(medium, state.skipped)}`];
  if (!won) return [];
  const step = isOwn
    ? "This only moves code."
    : `The first commit only moves code: ${sentenceIn(medium, first.title)}`;
  const reach = won.reachedPercent ? `, covering ${won.reachedPercent}% of its lines` : "";
  return [`${step} No result changes in ${many(won.unchanged, "compared call")}${reach}.`];
}

/** For its own pull request, which is the first, and for the final one. */
export const rearrangementNote = (run: Run, unit?: number): readonly string[] =>
  unit ? [] : rearrangementLines(run, onGitHub, unit === 0);
