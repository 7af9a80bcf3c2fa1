// The event and the action with which a run learns what is risky in its repository.
import type { Instant } from "../../core/kernel.ts";
import type { Risk } from "./model.ts";

export interface RiskLearned {
  readonly kind: "riskLearned";
  readonly at: Instant;
  readonly risk: Risk;
}

export const riskActionRows = {
  /** Mines the history of the base branch, beside the run's work. */
  learnRisk: {
    name: "Reading the history",
    key: () => "learnRisk",
    access: "read",
    events: ["riskLearned"],
  },
} as const;
