// Blocks a run until a person acts.
import type { BudgetLimit } from "./spend.ts";
import type { Run } from "./state.ts";
import { markStatusStale } from "./unit/plan.ts";

/**
 * The run waits for a person, who can let it continue from where it was. Its question stays open
 * when another cause comes on top.
 */
export function blockRun(run: Run, cause: string, budget?: BudgetLimit): Run {
  const { phase } = run;
  if (phase.kind === "done" || phase.kind === "failed" || phase.kind === "stopped") return run;
  const again = phase.kind === "blocked";
  const resume = again ? phase.resume : phase;
  const question = again ? phase.question : null;
  const next = { kind: "blocked", cause, question, resume } as const;
  return markStatusStale({ ...run, phase: { ...next, ...(budget && { budget }) } });
}
