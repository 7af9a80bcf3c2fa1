// What a run and its child runs know of each other: facts in the journals of both.
import type { OpenQuestion, Requirement } from "../../../core/brief/brief.ts";
import type { IssueWords } from "../../../core/brief/issue.ts";
import type { ChosenProject } from "../../../core/config/monorepo-projects.ts";
import type { UnitAttempt } from "../../../core/election/election.ts";
import type {
  Decision,
  Finding,
  Overruling,
  Surprise,
} from "../../../core/election/examination.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { ManualCommit } from "../../../core/patch/manual-commit.ts";
import type { Hold } from "../../../core/prompts/call-waits.ts";
import type { Doubts } from "../../../core/red-flags/doubts.ts";
import type { RunId } from "../../../core/run/names.ts";
import type { BudgetLimit, InterruptedCalls, SpendSum } from "../../../core/run/spend.ts";
import type { Package } from "../../../languages/packages.ts";
import type { PartResult, Size } from "../../backlog/run/event.ts";
import type { Coverage, Specification } from "../../specification/model/section.ts";

/** What a child run was given by the run that started it, frozen like all of its inputs. */
export interface ParentRun {
  readonly run: RunId;
  /** The parent's issue, and the part in its plan. */
  readonly issue: number;
  readonly unit: string;
  readonly title: string;
  /** The parent works through a backlog, so the child has an ordinary issue. */
  readonly isBacklog?: true;
  /** Its work is conformance tests, whose first author must not see the code. */
  readonly testsBlindly?: true;
  /** 1 for a child of a run that a person started, 2 for its child, … */
  readonly depth: number;
  /** The issue of the run that a person started, where that is not the parent's. */
  readonly root?: number;
  /** The base branch of that run. */
  readonly base: string;
  /** What the part serves, as the parent elected it; ids are the parent's. */
  readonly requirements: readonly Requirement[];
  /** The part's sections of the specification. */
  readonly spec?: Specification;
  /** Files that units beside the part write: the child leaves them alone. */
  readonly taken: readonly string[];
  /** The only files and folders that it may write; absent where no other part works beside it. */
  readonly owns?: readonly string[];
  /** How many of its own parts may work at the same time. */
  readonly width?: number;
  /** The different words that maintainers have written for the runs above, between spaces. */
  readonly maintainerWords?: string;
  /** The run that a person started, its issue, and what people decided in the runs above. */
  readonly top?: {
    readonly run: RunId;
    readonly issue: string;
    readonly decided: readonly string[];
  };
}

/** Money in millionths of a dollar, and tokens; null where the parent has no limit of them. */
export interface Grant {
  readonly microUsd: number;
  readonly tokens: number | null;
}

/** A child run as its parent saw it last. */
export interface ChildView {
  /**
   * `working`; `waiting`: a person must act on the child's own issue; `done`: its pull request is
   * open; `failed`: it is over without one.
   */
  readonly standing: "working" | "waiting" | "done" | "failed";
  /** Unescaped text: what it does, or why it is blocked. */
  readonly because: string;
  readonly isStoppedWithParent?: true;
  /** It counts as working, because it goes on without a person. */
  readonly hold?: Hold;
  /** Present until it has heard that its turn has come. A parked one can do nothing before. */
  readonly ahead?: { readonly isParked: boolean };
  /** One of its units was given up, and got a new brief. */
  readonly isRebriefed?: true;
  /** The limit that blocks it or a part of it. */
  readonly budget?: BudgetLimit;
  readonly merged: number;
  /** 0 before it has a plan. */
  readonly units: number;
  /**
   * The pull request that brings its run branch into the parent's, and the head of its run branch.
   */
  readonly pull: number | null;
  readonly head: Sha | null;
  /** What it did for the specification, once it is done. */
  readonly coverage?: Coverage;
  /** What its work breaks for users, once it is done. */
  readonly breaks?: string;
  /** What its issue left open, once it is done. */
  readonly decisions?: readonly Decision[];
  readonly surprises?: readonly Surprise[];
  /** Its faults, whether corrected or not, and what a voter did first as a user. */
  readonly findings?: readonly Finding[];
  readonly task?: string;
  readonly limitations?: readonly string[];
  /** In a backlog: what people settled besides, and what it did to the points of earlier issues. */
  readonly settled?: readonly { readonly by: string; readonly says: string }[];
  readonly overruled?: readonly Overruling[];
  /** What no person has accepted of its units and of those of its descendants, once it is done. */
  readonly doubts?: readonly Doubts[];
  /** The workflows that it changes. */
  readonly workflows?: readonly string[];
  /** The diffs of its refused edits of protected files, once it is done. */
  readonly withheld?: readonly string[];
  /** Requirements that it was given, and whose contracts people changed or removed. */
  readonly contracts?: readonly Requirement[];
  /** Somebody else pushed to its run branch: a person must approve what is in it. */
  readonly touched: boolean;
  /** Its branch has lost the work of a unit, so its issue is not fixed. Known once it is done. */
  readonly isIncomplete?: true;
  /** Present when its branch holds changes by people: their commits in its units. */
  readonly manual?: readonly ManualCommit[];
  /** What it took so far, its own children included. */
  readonly microUsd: number;
  readonly tokens: number;
  /** The part of that which is interrupted calls. */
  readonly interrupted?: InterruptedCalls;
  /** Issues of its own children, theirs included. */
  readonly issues: readonly number[];
  readonly progress: TreeProgress;
  /** The first of its active parts and theirs. */
  readonly parts?: readonly PartRow[];
  readonly needs?: Needs;
  readonly shortfall?: Shortfall;
  /** About what an issue of a backlog will add to its pull request, from its first patch on. */
  readonly size?: Size;
  /** Present once an issue of a backlog is done. */
  readonly result?: PartResult;
}

/** An issue of a backlog with the edits and comments that counted at its turn. */
type PartText = IssueWords & { readonly number: number };

/** The units of a run and its descendants, and what the merged ones cost. */
export interface TreeProgress extends SpendSum {
  readonly merged: number;
  /** Includes an estimate for the `unsplit` parts, which have no brief yet. */
  readonly units: number;
  readonly unsplit: number;
}

export interface PartRow {
  readonly depth: number;
  readonly issue: number | null;
  /** Unescaped. */
  readonly title: string;
  readonly facts: string;
}

/** What a run and its descendants need from people. Each list holds the first few. */
interface Needs {
  readonly questions: readonly OpenQuestion[];
  /** Other waits: an unescaped cause, and what to do in Markdown. */
  readonly waits: readonly {
    readonly because: string;
    readonly ask: string;
    readonly isStopped?: true;
  }[];
  /** Whether `/quorum retry` would resume anything. */
  readonly retry: boolean;
  /** Those that wait for approval; absent for none. */
  readonly packages?: readonly Package[];
  /** The names of flagged code that waits for approval before its push; absent for none. */
  readonly pushes?: readonly string[];
}

/** A command on its way to a descendant, which records it as an event. */
type ForwardedCommand = {
  readonly at: Instant;
  readonly by: { readonly id: number; readonly login: string };
  readonly key: string;
} & (
  | { readonly kind: "retried" }
  | { readonly kind: "approved"; readonly packages?: readonly string[] }
  | { readonly kind: "rejected"; readonly because: string }
  | {
      readonly kind: "chosen";
      readonly issue?: number;
      readonly unit: number | null;
      readonly text: string;
    }
);

/** A limit of a child run that is too low for its next model call. */
export interface Shortfall {
  readonly measure: keyof SpendSum;
  readonly limit: number;
}

/** The child run of a unit's attempt as the unit's own run knows it. */
export interface ChildRun {
  readonly issue: number;
  /** Present if it differs from the approved text. */
  readonly text?: PartText;
  /** Present if an issue of a backlog has another project than its parent. */
  readonly project?: ChosenProject;
  readonly grant: Grant;
  /** Null until it was started: on the run branch as it stood at `base`. */
  readonly run: RunId | null;
  readonly base: Sha | null;
  readonly view: ChildView | null;
  readonly seenAt: Instant;
  /** What the parent told it last, while that holds. */
  readonly told: "stopped" | "failed" | null;
  /** How often CI was red on its pull request. */
  readonly reds: number;
  /** Its work came to nothing: a retry starts another child run. */
  readonly spent: boolean;
  /** Commands that it has yet to receive. */
  readonly outbox?: readonly ForwardedCommand[];
}

/** A pull request of a child run whose work came to nothing: it is to be closed. */
export interface DroppedPull {
  readonly attempt: number;
  readonly pull: number;
  /** Unescaped text: why nothing came of it. */
  readonly because: string;
}

/** An event about a unit's child run. Events of an earlier attempt are ignored. */
export type ChildEvent = {
  readonly at: Instant;
  /** Index into the plan's units. */
  readonly unit: number;
  readonly attempt: number;
} & (
  | {
      /** The sub-issue is there: money is set aside for the child from now on. */
      readonly kind: "childNamed";
      readonly issue: number;
      /** What the parent's own calls in flight may take. */
      readonly promised: SpendSum;
      readonly text?: PartText;
      readonly project?: ChosenProject;
    }
  /** `base` is where the parent's run branch stood when the child began. */
  | { readonly kind: "childStarted"; readonly run: RunId; readonly base: Sha }
  | {
      readonly kind: "childSeen";
      readonly view: ChildView;
      /** What the parent's own calls in flight may take; present if the child needs more budget. */
      readonly promised?: SpendSum;
      /** What it keeps, if it has just returned the rest. */
      readonly grant?: Grant;
      /** The poll began after the part was omitted. */
      readonly knowsOmission?: true;
      /** Keys of the commands that it received before it was read. */
      readonly delivered?: readonly string[];
    }
  /** The child was told to stop or continue with its parent, or that its parent is over. */
  | { readonly kind: "childTold"; readonly order: "stopped" | "retried" | "failed" }
  /** The pull request of a failed attempt was closed. The unit may be at a later attempt by now. */
  | { readonly kind: "childClosed"; readonly pull: number }
);

export const childRunActionRows = {
  /** Opens the sub-issue of a child run. */
  openChild: {
    name: "Opening the issue of a child run",
    key: (a: UnitAttempt) => `openChild/${a.unit}/${a.attempt}`,
    access: "write",
    readsChildRuns: true,
    events: ["childNamed", "needsChanged", "partOmitted", "branchMoved"],
  },
  /** Starts the child run from the run branch. */
  startChild: {
    name: "Starting a child run",
    key: (a: UnitAttempt) => `startChild/${a.unit}/${a.attempt}`,
    lane: (a: UnitAttempt) => `child/${a.unit}`,
    access: "read",
    flush: true,
    readsChildRuns: true,
    events: ["childStarted"],
  },
  /** Passes on raised budgets and commands, and reads the child run's state. */
  pollChild: {
    name: "The next status check of the child run",
    key: (a: UnitAttempt) => `pollChild/${a.unit}/${a.attempt}`,
    access: "poll",
    flush: true,
    readsChildRuns: true,
    events: ["childSeen", "needsChanged", "partOmitted", "begunAhead"],
  },
  /** Stops, resumes or ends the child run. An order sent during `startChild` would be lost. */
  tellChild: {
    name: "Forwarding a command to the child run",
    key: (a: UnitAttempt & { order: "stopped" | "retried" | "failed" }) =>
      `tellChild/${a.unit}/${a.attempt}/${a.order}`,
    lane: (a: UnitAttempt) => `child/${a.unit}`,
    access: "read",
    flush: true,
    readsChildRuns: true,
    events: ["childTold"],
  },
  /** Closes the pull request of an abandoned child run, with the reason. */
  closeChild: {
    name: "Closing a pull request of a child run",
    key: (a: UnitAttempt & { pull: number }) => `closeChild/${a.unit}/${a.attempt}`,
    access: "write",
    readsChildRuns: true,
    events: ["childClosed"],
  },
} as const;

/** What a unit remembers of the child runs that work it. */
export interface ChildUnitState {
  /** The child run of this attempt; null before its issue is there, and for units. */
  readonly child: ChildRun | null;
  /** The child run whose finished work the next one corrects, and why. */
  readonly repairs?: { readonly run: RunId; readonly cause: string };
  /** Pull requests of earlier child runs that are still to be closed. */
  readonly dropped: readonly DroppedPull[];
}
