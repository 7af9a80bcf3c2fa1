// What one unit's samples take, and its turn to wait for a person when its budget is used up.
import type { BudgetLimit, Sum } from "../budget/spend.ts";
import { blockedPhase, type UnitState } from "../state.ts";

export const noSpend: Sum = { microUsd: 0, tokens: 0 };

/** Samples for the unit were paid for, whatever they are good for; free ones change nothing. */
export function charged(state: UnitState, { microUsd, tokens }: Sum): UnitState {
  if (microUsd === 0 && tokens === 0) return state;
  const { spend } = state;
  return {
    ...state,
    spend: { microUsd: spend.microUsd + microUsd, tokens: spend.tokens + tokens },
  };
}

/**
 * The unit's own budget is used up: it alone waits for a person, and keeps its election.
 * @param budget absent in older journals, whose later events belong to a new election.
 */
export function halted(state: UnitState, cause: string, budget?: BudgetLimit): UnitState {
  if (state.phase.kind !== "voting" && state.phase.kind !== "briefing") return state;
  const kept = budget && { paused: { budget, phase: state.phase } };
  return { ...state, phase: { ...blockedPhase(cause), ...kept } };
}
