// The state that features keep in a run and in its units. Each feature declares the type of its
// state, and is the only one to write it. The lines are in alphabetical order.
import type { EarlyDecisionsUnitState } from "../early-decisions/events.ts";
import type { BacklogState, BacklogUnitState } from "../backlog/run/event.ts";
import type { CheckState } from "../check/model.ts";
import type { ChildUnitState } from "../child-runs/run/event.ts";
import type { ContractRecord } from "../contracts/model/event.ts";
import type { Inspection } from "../inspections/model.ts";
import type { LinkedMaterialState } from "../linked-material/model/material.ts";
import type { ManualChange } from "../manual-commits/model.ts";
import type { BranchMeasurement } from "../measurements/model.ts";
import type { MilestonesState } from "../milestones/events.ts";
import type { FilesPrepared, NewPackagesState } from "../new-packages/model.ts";
import type { ProverResult } from "../proofs/model/verdict.ts";
import type { RedCiState } from "../red-ci/model/state.ts";
import type { Risk } from "../risk/model.ts";
import type { SetupAgentState } from "../setup-agent/model.ts";
import type { Specification } from "../specification/model/section.ts";
import type { HeldVote } from "../vote/model/result.ts";

/** `run.features`. A line is absent until its feature writes it with `withFeatureState`. */
export interface FeatureStates {
  readonly backlog?: BacklogState;
  readonly check?: CheckState;
  readonly linkedMaterial?: LinkedMaterialState;
  readonly measurements?: BranchMeasurement;
  readonly milestones?: MilestonesState;
  readonly newPackages?: NewPackagesState;
  readonly redCi?: RedCiState;
  readonly risk?: Risk;
  readonly setupAgent?: SetupAgentState;
  /** Read it with `specOf`, which also knows what a child run inherits. */
  readonly specification?: Specification | null;
  readonly vote?: HeldVote;
}

/** The fields that features add to `UnitState`. */
export interface FeatureUnitState
  extends BacklogUnitState, ChildUnitState, EarlyDecisionsUnitState {
  /** Absent until a contract has refused an answer, or held for a winner. */
  readonly contracts?: ContractRecord;
  /** Of an amendment that nobody has demanded. */
  readonly inspection?: Inspection;
  /** What people changed on the branch. */
  readonly manual?: ManualChange;
  /** The files that Quorum prepared for it last. */
  readonly prepared?: FilesPrepared;
}

/** The fields that features add to `TestEvidence`. */
export interface FeatureEvidence {
  readonly provers?: readonly ProverResult[];
}
