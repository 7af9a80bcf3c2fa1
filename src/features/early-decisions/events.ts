// The event and the action with which a backlog puts decisions to people while it goes on.
import type { Decision } from "../../core/election/examination.ts";
import type { Instant } from "../../core/kernel.ts";

export interface DecisionsRaised {
  readonly kind: "decisionsRaised";
  readonly at: Instant;
  readonly unit: number;
  /** Those of its issue on which later issues build; often none. */
  readonly decisions: readonly Decision[];
}

export interface EarlyDecisionsUnitState {
  /** An agent has said which of this decisions cannot wait. */
  readonly hasRaisedDecisions?: true;
}

export const earlyDecisionActionRows = {
  raiseDecisions: {
    name: "Choosing the decisions on which later issues build",
    // It outlasts the unit's work, and so is an action of the whole run.
    key: (a: { readonly part: number }) => `raiseDecisions/${a.part}`,
    access: "compute",
    callsModel: true,
    events: ["decisionsRaised"],
  },
} as const;
