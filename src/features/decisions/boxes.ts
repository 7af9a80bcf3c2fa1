// The boxes in a pull request's description with which a person overrules a decision.
import type { Decision } from "../../core/election/examination.ts";
import { digest } from "../../core/kernel.ts";
import type { Run } from "../../core/run/state.ts";
import { optionLetter } from "./model.ts";

/** Whether a tick on the pull request of this unit, or on the final one, would be carried out. */
export function showsBoxes({ started, single }: Run, unit?: number): boolean {
  const isGathered = unit !== undefined && !single && started.config.merge.into !== "base";
  return started.hearsTicks === true && !started.parent && !isGathered;
}

/** It names the option's words, so that a box in an outdated description chooses no other. */
function idOf({ says, others }: Decision, letter: string): string {
  const option = [says, ...others].find((_, n) => optionLetter(n) === letter);
  return digest(`${says}\n${option}`).slice(0, 6);
}

/** The start of a list item. @param index of the decision in its list, from 0. */
export const boxOf = (decision: Decision, index: number, letter: string): string =>
  `[ ] <!-- quorum:choose ${index + 1}${letter} ${idOf(decision, letter)} -->`;
