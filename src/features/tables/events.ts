// What features add to a run's journal, by the names of their folders. `Run` is made of events, so
// the files named here import neither `Run` nor `Event`, and transitions have a table of their own.
import type { DecisionsRaised } from "../early-decisions/events.ts";
import type { ApplicationSought } from "../application/events.ts";
import type { BacklogEvent } from "../backlog/run/event.ts";
import type { BlockerEvent } from "../blockers/events.ts";
import type { Checked } from "../check/events.ts";
import type { ChildEvent } from "../child-runs/run/event.ts";
import type { ContractEdit, ContractsChecked } from "../contracts/model/event.ts";
import type { InspectionEvent } from "../inspections/events.ts";
import type { UnseenImages } from "../linked-material/model/material.ts";
import type { ManualCommitsRead } from "../manual-commits/events.ts";
import type { MeasurementEvent } from "../measurements/events.ts";
import type { MilestoneEvent } from "../milestones/events.ts";
import type { FilesPrepared } from "../new-packages/model.ts";
import type { ProverResult } from "../proofs/model/verdict.ts";
import type { RedCiEvent } from "../red-ci/events.ts";
import type { RiskLearned } from "../risk/events.ts";
import type { Setup } from "../setup-agent/model.ts";
import type { SpecificationEvent } from "../specification/events.ts";

export type FeatureEvent =
  | ApplicationSought
  | BacklogEvent
  | BlockerEvent
  | Checked
  | ChildEvent
  | DecisionsRaised
  | InspectionEvent
  | ManualCommitsRead
  | MeasurementEvent
  | MilestoneEvent
  | FilesPrepared
  | RedCiEvent
  | RiskLearned
  | SpecificationEvent;

/** Commands of people. core/run/commands.ts applies each comment once. */
export type FeatureCommand = ContractEdit;

/** The fields that features add to events of the core. */
export interface FeatureFields {
  readonly answered: {
    /** Present if its agent did not get all of the images. */
    readonly unseenImages?: UnseenImages;
  };
  readonly baseTested: {
    /** The result of a setup agent that applies, paid for by this run or an earlier one. */
    readonly setup?: Setup;
  };
  readonly verified: {
    /** With `passed`, where contracts bind the unit. */
    readonly contracts?: ContractsChecked;
    /** What each prover of the settings reported on this tree. */
    readonly provers?: readonly ProverResult[];
  };
}
