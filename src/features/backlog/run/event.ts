// What the journals of a backlog and of its child runs record beyond those of other runs.
import type { Unit } from "../../../core/brief/brief.ts";
import type { UnitAttempt } from "../../../core/election/election.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { BaseTestFindings } from "../../../core/verify/usable-test-command.ts";
import type { PackageApproval, PreparedFile } from "../../new-packages/model.ts";
import type { Backlog } from "../model.ts";

/** Why a part ends without a change. */
export interface Omission {
  /** A clause that is not escaped. */
  readonly because: string;
  /** Its work is there all the same, so the parts that need it go on. */
  readonly isDone?: true;
  /** It is closed, or no part any more, so it does not keep the parent open. */
  readonly isClosed?: true;
  /** The cause is a blocker or a pull request, which may go away. */
  readonly isBlocked?: true;
  /** The pull request is full, so the run of the next milestone gets the part. */
  readonly isPostponed?: true;
}

export const postponement: Omission = {
  because: "it comes in the next milestone",
  isPostponed: true,
};

/** The lines and bytes of a diff, its files, and its commits. */
export type Size = Readonly<Record<"lines" | "bytes" | "files" | "commits", number>>;

/** How the list differs now from the one that was worked through. */
export interface LateChanges {
  /** The names of the parts, not escaped. */
  readonly added: readonly string[];
  readonly edited: readonly number[];
  /** Finished parts that people no longer want. `because` is a clause that is not escaped. */
  readonly calledOff?: readonly { readonly part: number; readonly because: string }[];
  /** Finished parts for which others have opened a pull request. */
  readonly rivals?: readonly { readonly part: number; readonly pull: string }[];
}

/** All that people say an issue needs, as the numbers of issues. */
export interface MarkedNeeds {
  readonly unit: number;
  readonly needs: readonly number[];
}

/** Present once a backlog was read again for its final pull request. */
export interface BacklogState {
  readonly lateChanges: LateChanges & {
    readonly isAfterReady?: true;
    readonly calledOffAt?: Instant;
  };
}

export interface BacklogUnitState {
  /** An issue of a backlog that is skipped, or will be as soon as its child run has ended. */
  readonly omission?: Omission;
  /** An issue of a backlog that builds on none of the unfinished ones before it. */
  readonly mayOvertake?: true;
}

export type BacklogEvent = { readonly at: Instant } & (
  | { readonly kind: "backlogReplaced"; readonly backlog: Backlog }
  | ({ readonly kind: "backlogCompared" } & LateChanges)
  | { readonly kind: "partOmitted"; readonly unit: number; readonly omission: Omission }
  /** People have added or lifted dependencies of these parts. */
  | { readonly kind: "needsChanged"; readonly parts: readonly MarkedNeeds[] }
  /** The numbers of the issues that a part builds on, although nobody has marked that. */
  | { readonly kind: "needsFound"; readonly unit: number; readonly needs: readonly number[] }
  /** A child run that has halted keeps this much, and leaves the rest to the issues after it. */
  | { readonly kind: "budgetReturned"; readonly microUsd: number; readonly tokens: number | null }
);

/** What a parent needs to verify, update and describe the work of a finished issue. */
export interface PartResult {
  /** The newest commit of the run branch that the work contains. */
  readonly base: Sha;
  readonly unit: Required<Pick<Unit, "files" | "tests" | "outdated" | "packages">> &
    Pick<Unit, "test">;
  readonly starter?: NonNullable<Unit["starter"]>;
  readonly prepared: readonly PreparedFile[];
  readonly approvedPackages: readonly PackageApproval[];
  /** The size of the suite in its last verification, and the tests that failed before it too. */
  readonly proof?: {
    readonly tests: number;
    readonly red?: readonly string[];
    /** The test command, where it is not the base's. */
    readonly command?: string;
  };
  readonly summary?: string;
  readonly size?: Size;
  /** The limitations of earlier issues that no longer hold. */
  readonly lifted?: readonly string[];
  /** The titles of its tests that the base branch does not have. */
  readonly ownTests?: readonly string[];
  /** A person decided something for it, which any of its tests may pin. */
  readonly isAnswered?: true;
  /** As in the child's state. */
  readonly findings?: BaseTestFindings;
  readonly ciOnly?: string;
}

export const backlogActionRows = {
  /** Asks whether an issue of a backlog builds on those that it is about to overtake. */
  findNeeds: {
    name: "Checking whether the issue builds on unfinished ones",
    key: (a: UnitAttempt) => `findNeeds/${a.unit}/${a.attempt}`,
    access: "compute",
    callsModel: true,
    events: ["needsFound"],
  },
  /** Looks for parts that were added or edited while a backlog was worked through. */
  compareBacklog: {
    name: "Reading the parts of the issue again",
    key: () => "compareBacklog",
    access: "read",
    readsChildRuns: true,
    events: ["backlogCompared"],
  },
} as const;
