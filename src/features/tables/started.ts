// The fields that features add to the first event of a run. They are stored, so none is renamed.
import type { Backlog } from "../backlog/model.ts";
import type { BlockerWait } from "../blockers/model.ts";
import type { CheckedPull } from "../check/model.ts";
import type { ParentRun } from "../child-runs/run/event.ts";
import type { Material } from "../linked-material/model/material.ts";
import type { EarlierIssue } from "../memory/model.ts";
import type { Milestone } from "../milestones/events.ts";
import type { Risk } from "../risk/model.ts";
import type { Setup } from "../setup-agent/model.ts";

/** In the alphabetical order of their features. */
export interface FeatureTerms {
  /** Present if the run works through the parts of its issue. */
  readonly backlog?: Backlog;
  /** Present until the issues that block this one are done. All else is read again then. */
  readonly wait?: BlockerWait;
  /** Present if the run changes nothing, and checks the pull request that `issue` describes. */
  readonly check?: CheckedPull;
  /** The run whose part of a plan this one works; absent for a run that a person started. */
  readonly parent?: ParentRun;
  /** What the issue and those above it refer to. Absent for nothing. */
  readonly material?: Material;
  /** Present if the run has the rest of a backlog whose earlier issues another has proposed. */
  readonly milestone?: Milestone;
  /** `due`: the run mines the history. Absent where it reports no risk. */
  readonly risk?: Risk | "due";
  /** Where detection falls short, a setup agent tries. Absent with an answer book. */
  readonly hasSetupAgent?: true;
  /** Carried on for later runs, which read only the newest journals. */
  readonly inheritedSetup?: Setup;
}

/** The fields that features add to `Started.followsUp`. */
export interface FeatureFollowUp {
  /** The issues of the backlog that was merged. */
  readonly earlier?: readonly EarlierIssue[];
}
