// A run's own limits on spending: those of its settings, unless a person raised them since.
import type { Config } from "../../../core/config/config.ts";
import type { Grant } from "../model.ts";
import type { Run } from "../../../core/run/state.ts";

/** The limits in force, in dollars and tokens; null is no limit. */
export function budgetOf({ started, raises = [] }: Run): Config["budget"] {
  const inForce = { ...started.config.budget };
  for (const { limit, amount } of raises) inForce[limit] = amount;
  return inForce;
}

/** The limits of a child run: its share of the run's, and the same ones for each unit. */
export const childBudget = (run: Run, grant: Grant): Config["budget"] => ({
  ...budgetOf(run),
  runUsd: grant.microUsd / 1e6,
  runTokens: grant.tokens,
});
