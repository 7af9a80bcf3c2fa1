// What a run remembers of its setup agent.
import type { Event } from "../../core/run/event.ts";
import { ownSpendOf, type CallsSpend } from "../../core/run/spend.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";

export function recordSetup(run: Run, event: Event, before: Run): Run {
  if (event.kind !== "baseTested" || !event.setup) return run;
  const spend = setupSpendOf(before);
  return withFeatureState(run, "setupAgent", { setup: event.setup, ...(spend && { spend }) });
}

/** What a setup agent took; null where none was called. */
function setupSpendOf({ baseTests, spend }: Run): CallsSpend | null {
  if (baseTests.kind !== "due" || baseTests.trial) return null;
  const [all, others] = [ownSpendOf(spend), baseTests.spendBeforeSetup];
  const calls = all.calls - (others?.calls ?? 0);
  if (calls <= 0) return null;
  const microUsd = all.microUsd - (others?.microUsd ?? 0);
  return { microUsd, tokens: all.tokens - (others?.tokens ?? 0), calls };
}
