// A backlog that is too large for one pull request is worked through by several runs of its issue.
// Each delivers one milestone, and starts the run for the rest.
import type { ChangeBrief } from "../../core/brief/checks-before-ballot.ts";
import type { Instant, Sha } from "../../core/kernel.ts";
import type { RunId } from "../../core/run/names.ts";
import type { Size } from "../backlog/run/event.ts";
import type { Grant } from "../child-runs/run/event.ts";
import type { EarlierIssue } from "../memory/model.ts";
import type { Coverage, Specification } from "../specification/model/section.ts";

/** What agents know of earlier milestones. Their journals may be deleted before this run ends. */
export interface MilestoneMemory {
  readonly earlier: readonly EarlierIssue[];
  /** What people said about all issues. */
  readonly decided: readonly string[];
  /** One of their issues stays open, so the parent has to as well. */
  readonly leftOpen?: true;
}

/** What the run of a later milestone is given by the run before it. */
export interface Milestone extends MilestoneMemory {
  /** From 2. */
  readonly number: number;
  /** The pull request of the milestone before it. */
  readonly follows: number;
  /** Its run. */
  readonly previous?: RunId;
  /** When a person started the first run, and so vouched for the texts of the issues. */
  readonly since: Instant;
  /** What is left of the approved plan. */
  readonly brief: ChangeBrief;
  readonly usualSize: Size;
  /** By their issues, the child runs whose work an earlier milestone had no room for. */
  readonly begunIn?: Readonly<Record<number, RunId>>;
  readonly spec?: Specification;
  readonly coverage?: Coverage;
}

/** Present once a run has started the next milestone's. */
export interface MilestonesState {
  readonly isReleased?: true;
}

export type MilestoneEvent = { readonly at: Instant } &
  /** The next run has started, and has the budget that this one has not `kept`. */
  (
    | { readonly kind: "milestoneBegun"; readonly kept: Grant }
    /** The next run has heard how this one ended. */
    | { readonly kind: "milestoneReleased" }
    /** In the next run: its branch starts at `head`, and it gets the budget that is `left`. */
    | ({
        readonly kind: "milestoneMerged";
        readonly head: Sha;
        readonly left: Grant;
      } & MilestoneMemory)
  );

export const milestoneActionRows = {
  beginMilestone: {
    name: "Starting the next milestone",
    key: () => "beginMilestone",
    access: "read",
    flush: true,
    readsChildRuns: true,
    events: ["milestoneBegun"],
  },
  /** Opens the next run's branch after this run's merge, or ends it after this run's failure. */
  releaseMilestone: {
    name: "Letting the next milestone go on",
    key: () => "releaseMilestone",
    access: "write",
    readsChildRuns: true,
    events: ["milestoneReleased"],
  },
} as const;
