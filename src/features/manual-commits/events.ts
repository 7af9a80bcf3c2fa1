// The event and the action with which a unit takes over what people pushed.
import type { UnitAttempt } from "../../core/election/election.ts";
import type { Instant, Sha } from "../../core/kernel.ts";
import type { ManualChange } from "./model.ts";

/** After a retry, the unit continues from where its branch stands. */
export interface ManualCommitsRead {
  readonly kind: "manualCommitsRead";
  readonly at: Instant;
  readonly unit: number;
  readonly attempt: number;
  /** Null: somebody deleted the branch. */
  readonly head: Sha | null;
  /** Null: the branch holds only Quorum's own change. */
  readonly manual: ManualChange | null;
}

export const manualCommitActionRows = {
  /** Reads the manual commits on the unit's branch. */
  takeOver: {
    name: "Reading the manual commits",
    key: (a: UnitAttempt & { onto: Sha }) => `takeOver/${a.unit}/${a.attempt}/${a.onto}`,
    access: "read",
    events: ["manualCommitsRead", "merged", "branchMoved"],
  },
} as const;
