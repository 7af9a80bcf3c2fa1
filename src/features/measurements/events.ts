// The events and actions with which a run measures the numbers that its issue demands.
import type { MeasureReading } from "../../core/brief/brief.ts";
import type { UnitAttempt } from "../../core/election/election.ts";
import type { Instant, Sha } from "../../core/kernel.ts";

export type MeasurementEvent = { readonly at: Instant } &
  /** The settings' commands were run for the numbers that the unit must show, on its tree. */
  (
    | (UnitAttempt & {
        readonly kind: "measured";
        /** The commit that the tree was built on. */
        readonly onto: Sha;
        /** Digest of the tree that was measured; absent where it could not be built. */
        readonly tree?: string;
        readonly found: readonly MeasureReading[];
      })
    /** The same on the finished run branch, before it is proposed to the base branch. */
    | {
        readonly kind: "branchMeasured";
        readonly head: Sha;
        readonly found: readonly MeasureReading[];
      }
  );

export const measurementActionRows = {
  /** Runs the `measures` commands of the requirements that a unit completes. */
  measure: {
    name: "Measuring in the sandbox",
    key: (a: UnitAttempt & { onto: Sha }) => `measure/${a.unit}/${a.attempt}/${a.onto}`,
    access: "compute",
    events: ["measured"],
  },
  /** Runs them for all requirements on the finished run branch. */
  measureBranch: {
    name: "Measuring the run branch in the sandbox",
    key: (a: { head: Sha }) => `measureBranch/${a.head}`,
    access: "compute",
    events: ["branchMeasured", "branchMoved"],
  },
} as const;
