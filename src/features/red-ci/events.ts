// The events and actions with which a run cures red CI that is not its change's fault.
import type { UnreadChecks, WorkflowAttempt } from "../../core/ci/ci-passed-or-failed.ts";
import type { Instant, Sha } from "../../core/kernel.ts";
import type { Diagnosis } from "./model/diagnosis.ts";

export type RedCiEvent = { readonly at: Instant } & (
  | (Pick<UnreadChecks, "pull" | "head"> & {
      readonly kind: "checksRead";
      readonly diagnoses: readonly Diagnosis[];
    })
  /** The change of a title or description with this index in `Run.rewordings` was made. */
  | { readonly kind: "pullReworded"; readonly nth: number }
  /** The failed jobs of a workflow run were started again, unless GitHub refused that. */
  | (WorkflowAttempt & { readonly kind: "jobsRerun"; readonly refused?: true })
);

export const redCiActionRows = {
  /** Runs the failed jobs of one attempt of a workflow run again. */
  rerunJobs: {
    name: "Re-running the failed jobs",
    key: (a: { head: Sha; id: number; attempt: number }) => `rerunJobs/run${a.id}/${a.attempt}`,
    access: "write",
    events: ["jobsRerun"],
  },
  /** Asks who can cure the checks that fail or wait. */
  readChecks: {
    name: "Reading who can cure a check",
    key: (a: UnreadChecks) => `readChecks/pull${a.pull}`,
    access: "compute",
    callsModel: true,
    events: ["checksRead"],
  },
  /** Corrects the title or the description for a check. */
  rewordPull: {
    name: "Correcting the title or description",
    key: (a: { nth: number }) => `rewordPull/n${a.nth}`,
    access: "write",
    events: ["pullReworded"],
  },
  /** Merges a base branch on which a check was fixed into the run branch. */
  mergeBase: {
    name: "Merging the fixed base branch",
    key: (_action: { head: Sha; base: Sha }) => "merge/base",
    lane: () => "merge",
    access: "write",
    events: ["branchMoved"],
  },
} as const;
