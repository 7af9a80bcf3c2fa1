// Corrections of earlier work are merged forward: before each examiner and voter, an election that
// runs ahead moves to the newest code. If its patches conflict with that, it stays, and the
// corrector resolves the conflict at the unit's turn.
import type { EventOf } from "../run/event.ts";
import type { Run } from "../run/state.ts";
import { countElection } from "../run/unit/count.ts";
import { electionPhaseOf, type UnitState } from "../run/unit/state.ts";
import { stackOf } from "./stack.ts";
import { isAhead } from "./waiting.ts";

/** These agents work one after another, so none is at work on the old code when this holds. */
export function awaitsForwardMerge(run: Run, i: number): boolean {
  const [state, stack] = [run.units[i], stackOf(run, i)];
  if (!stack || state?.phase.kind !== "voting") return false;
  const { samples } = state.phase.election;
  const isOnBranch = !stack.patches[0] && run.branch.heads.includes(stack.onto) && !isAhead(run, i);
  if (isOnBranch || state.ahead?.samples === samples.length) return false;
  const outcome = countElection(run, i)?.outcome;
  const role = outcome?.kind === "open" && outcome.tasks[0]?.role;
  return role === "examine" || role === "vote";
}

export function recordForwardMerge(
  state: UnitState,
  { attempt, samples, stack }: EventOf<"mergedForward">,
): UnitState {
  const { ahead, phase } = state;
  const isCurrent = electionPhaseOf(state)?.election.samples.length === samples;
  if (ahead?.attempt !== attempt || state.attempt !== attempt || !isCurrent) return state;
  if (!stack || phase.kind !== "voting") return { ...state, ahead: { ...ahead, samples } };
  return { ...state, ahead: { ...ahead, samples, stack }, phase: { ...phase, onto: stack.onto } };
}
