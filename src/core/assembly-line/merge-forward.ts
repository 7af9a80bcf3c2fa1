// Corrections of earlier work are merged forward: before each examiner and voter, an election that
// runs ahead moves to the newest code. If its patches conflict with that, it stays, and the
// corrector resolves the conflict at the unit's turn.
import type { EventOf } from "../run/event.ts";
import type { Run } from "../run/state.ts";
import { countElection, electionRulesOf } from "../run/unit/count.ts";
import { electionPhaseOf, type UnitState } from "../run/unit/state.ts";
import { stackOf } from "./stack.ts";
import { isAhead } from "./waiting.ts";

/**
 * Whether an issue's next agent could be its last, while an earlier issue is still voted on. That
 * agent waits, because it must say which of their decisions and limits the patch has outdated.
 */
export function awaitsEarlierVotes(run: Run, i: number): boolean {
  if (!run.ahead || run.ahead.knowsWinners || !stackOf(run, i)) return false;
  const role = nextRoleIn(run, i);
  return role === "vote" || (role === "examine" && electionRulesOf(run, i).approvalsMin === 0);
}

function nextRoleIn(run: Run, i: number) {
  const outcome = countElection(run, i)?.outcome;
  return outcome?.kind === "open" ? outcome.tasks[0]?.role : undefined;
}

/** These agents work one after another, so none is at work on the old code when this holds. */
export function awaitsForwardMerge(run: Run, i: number): boolean {
  const [state, stack] = [run.units[i], stackOf(run, i)];
  if (!stack || state?.phase.kind !== "voting") return false;
  const { samples } = state.phase.election;
  const isOnBranch = !stack.patches[0] && run.branch.heads.includes(stack.onto) && !isAhead(run, i);
  if (isOnBranch || state.ahead?.samples === samples.length) return false;
  const role = nextRoleIn(run, i);
  return (role === "examine" || role === "vote") && !awaitsEarlierVotes(run, i);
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
