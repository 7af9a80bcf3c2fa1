// What features add to the gate of a pull request. They can only make it stricter.
import type { FeatureCondition } from "../../core/pull-request/gate.ts";
import type { PullPlace, PullRequest } from "../../core/pull-request/state.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { calledOffReasons } from "../backlog/run/offer.ts";
import { measuresCondition } from "../measurements/gate.ts";
import { advisoryFlags } from "../new-packages/run.ts";
import { proofsCondition } from "../proofs/gate.ts";

interface GateRule {
  /**
   * A line of its own in the gate's report; null where it does not apply. Take what `pull` says
   * from there, because the gate is also asked how it would judge a unit after its rebuild.
   */
  readonly condition?: (run: Run, place: PullPlace, pull: PullRequest) => FeatureCondition | null;
  /** Why a unit needs a person's approval: for its merge, and for its push if CI has secrets. */
  readonly unitFlags?: (state: UnitState) => readonly string[];
  /** Why the final pull request needs an approving review. */
  readonly finalFlags?: (run: Run) => readonly string[];
}

/** Conditions of the same kind are reported in this order. */
export const gateRules: readonly GateRule[] = [
  { condition: proofsCondition },
  { condition: measuresCondition },
  { unitFlags: advisoryFlags },
  { finalFlags: calledOffReasons },
];
