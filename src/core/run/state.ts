// The state of a run: what the fold of its journal says, each phase carrying only its own data.
import type { Instant, Sha } from "../kernel.ts";
import type { Check } from "../gate/checks.ts";
import type { NoChange, Question } from "../brief/brief.ts";
import type { Plan } from "../brief/plan.ts";
import type { Serving } from "../brief/serving.ts";
import type { Requirement } from "../brief/requirement.ts";
import type { Election } from "../election/election.ts";
import type { Won } from "../election/won.ts";
import type { StopRule } from "../vote/rule.ts";
import type { Child, Dropped } from "./children/event.ts";
import type { Started } from "./event.ts";
import type { Retry } from "./outside-error.ts";
import type { Format1 } from "./format1/state.ts";
import type { RunBranch } from "./branch/state.ts";
import type { Manual } from "./unit/manual.ts";
import type { BranchMeasurement, Measurement } from "./measurement.ts";
import type { BudgetLimit, Raise, RunForecast, Spend, Sum } from "./budget/spend.ts";

/**
 * What a run waits for.
 * briefing: proposals, then ballots · approval: a person's `/quorum approve` · units: elections,
 * verification, CI and merges · closing: the final pull request · done, failed: nothing · blocked: a
 * person's answer to its question, or `/quorum retry` · stopped: `/quorum retry`.
 */
export type Phase =
  | { readonly kind: "briefing" }
  | { readonly kind: "approval" }
  | { readonly kind: "units" }
  | { readonly kind: "closing" }
  | { readonly kind: "done" }
  | {
      readonly kind: "blocked";
      readonly cause: string;
      readonly question: Question | null;
      readonly resume: LivePhase;
      /** The limit that blocks it, where that is the cause. */
      readonly budget?: BudgetLimit;
    }
  | {
      readonly kind: "stopped";
      readonly by: string;
      readonly cause: string;
      readonly resume: LivePhase;
    }
  | { readonly kind: "failed"; readonly because: string };

export type LivePhase = Exclude<
  Phase,
  { readonly kind: "blocked" | "stopped" | "failed" | "done" }
>;

/** The latest election of the run's brief. */
export interface Briefing {
  /** From 1; each retry, answer and rejection draws afresh. */
  readonly attempt: number;
  readonly election: Election;
  /** What its agents are told besides the issue, such as why a brief was rejected. */
  readonly notes: readonly string[];
}

/** A person's answer to a question of the run. */
export interface Decision {
  readonly key: string;
  readonly by: string;
  readonly question: string;
  readonly answer: string;
}

/** What a verification that passed has shown. */
export interface Proof {
  /** Named tests that ran. */
  readonly tests: number;
  /** The unit's own new tests by name, each of which passed in every one of `runs` runs. */
  readonly own: readonly string[];
  readonly runs: number;
  /** The first tests that fail both on the base and with the unit. */
  readonly red?: readonly string[];
}

export interface PullStatus {
  readonly at: Instant;
  readonly head: Sha;
  readonly ci: "green" | "red" | "pending";
  readonly because: string;
  readonly confirmAt?: Instant;
  readonly changesRequestedBy: readonly string[];
  readonly approvedBy: readonly string[];
}

export interface Push {
  readonly head: Sha;
  /** The line's head that it was built on. */
  readonly onto: Sha;
  readonly at: Instant;
}

/**
 * What a unit waits for.
 * waiting: merges of the units it needs · voting: samples and observations · elected:
 * verification, push, pull request, CI, reviews, merge · briefing: proposals for a new brief, then
 * ballots · merged: nothing · blocked: a person.
 */
export type UnitPhase =
  | { readonly kind: "waiting"; readonly missing: number }
  /** A child run works it, or is to be started. */
  | { readonly kind: "child" }
  | { readonly kind: "voting"; readonly onto: Sha; readonly election: Election }
  | {
      readonly kind: "elected";
      /** Null for the work of a child run, and in journals of format 1. */
      readonly won: Won | null;
      /** The line head on which the whole unit passed; null before. */
      readonly verifiedOnto: Sha | null;
      readonly proof: Proof | null;
      /** What the settings' commands measured on the line's head that it was verified on. */
      readonly measured: Measurement | null;
      readonly push: Push | null;
      readonly status: PullStatus | null;
    }
  | {
      readonly kind: "merged";
      readonly won: Won | null;
      readonly proof: Proof | null;
      readonly measured: Measurement | null;
      readonly head: Sha;
      readonly commit: Sha;
    }
  | {
      /** Its answers or attempts failed, or it is too large: it gets a new brief, once. */
      readonly kind: "briefing";
      readonly onto: Sha;
      readonly election: Election;
      readonly cause: string;
      /** Where it goes on if no brief is approved. */
      readonly otherwise: UnitPhase;
    }
  | {
      readonly kind: "blocked";
      readonly cause: string;
      readonly question: Question | null;
      /** The diff of the best answer. */
      readonly draft: string | null;
      /** Its own budget blocks it: the limit, and the election to continue. */
      readonly paused?: { readonly budget: BudgetLimit; readonly phase: UnitPhase };
    };

export type ElectedPhase = Extract<UnitPhase, { readonly kind: "elected" }>;

/** The phase of a unit that is elected and not yet verified. */
export const electedPhase = (won: Won | null): ElectedPhase => ({
  kind: "elected",
  won,
  verifiedOnto: null,
  proof: null,
  measured: null,
  push: null,
  status: null,
});

/** The phase of a unit that waits for a retry. */
export const blockedPhase = (cause: string): Extract<UnitPhase, { readonly kind: "blocked" }> => ({
  kind: "blocked",
  cause,
  question: null,
  draft: null,
});

export interface UnitState {
  readonly attempt: number;
  /** Attempts allowed before a person is asked; grows with each retry. */
  readonly attemptsMax: number;
  readonly phase: UnitPhase;
  /** Why earlier attempts failed, newest last, at most three; goes into the prompts. */
  readonly evidence: readonly string[];
  /** Head of the unit's branch as we left it; kept over attempts. */
  readonly branch: Sha | null;
  /** The winner that was pushed last, until the unit is merged. */
  readonly pushedWon?: Won;
  /** Present while the branch must be read before the unit continues; holds the latest winner. */
  readonly takeover?: {
    readonly won: Won | null;
    /** No push has been seen: if the branch has not moved, the unit continues as it is. */
    readonly ifMoved?: true;
  };
  /** What people changed on the branch. */
  readonly manual?: Manual;
  readonly pull: number | null;
  /** The attempt that the pull request's body is evidence of; 0 before there is one. */
  readonly describedAttempt: number;
  readonly gatePosted: string | null;
  /** What its samples took since it began, or since a person asked for another try. */
  readonly spend: Sum;
  /** It had a new brief once; the next time a person is asked. */
  readonly rebriefed: boolean;
  /** Inconclusive verifications in a row, and when the last one came. */
  readonly inconclusive: { readonly times: number; readonly at: Instant } | null;
  /** The child run of this attempt; null before its issue is there, and for units. */
  readonly child: Child | null;
  /** Pull requests of earlier child runs that are still to be closed. */
  readonly dropped: readonly Dropped[];
}

export interface Run {
  readonly started: Started;
  /** Present while the journal is of format 1. */
  readonly format1?: Format1;
  readonly rule: StopRule;
  readonly phase: Phase;
  readonly requirements: readonly Requirement[];
  readonly briefing: Briefing;
  readonly decisions: readonly Decision[];
  /** Why a run that is done changed nothing. */
  readonly noChange: NoChange | null;
  /**
   * The run has one unit. Its commit is the run branch, its pull request goes to the base branch
   * (the `line`), and the run is done when the gate opens: people merge it.
   */
  readonly single: boolean;
  readonly plan: Plan;
  /** What the elected plan is expected to take; null while there is none. */
  readonly forecast: RunForecast | null;
  /** For each unit, the units that need it. */
  readonly dependents: readonly (readonly number[])[];
  readonly serving: Serving;
  readonly units: readonly UnitState[];
  /** Units that may have something under way: neither waiting nor merged, ascending. */
  readonly active: readonly number[];
  readonly merged: number;
  readonly branch: RunBranch;
  /** The test command on the base: to be run, names its tests (or need not), or names none. */
  readonly baseTests: "due" | "passed" | "unusable";
  readonly branchCi: {
    readonly at: Instant;
    /** When this head was looked at first. */
    readonly since: Instant;
    readonly head: Sha;
    readonly ci: PullStatus["ci"];
    readonly because: string;
    readonly confirmAt?: Instant;
  } | null;
  /** The newest measurement of the finished line; null before. */
  readonly branchMeasured: BranchMeasurement | null;
  readonly final: { readonly pull: number; readonly draft: boolean } | null;
  readonly spend: Spend;
  /** Limits that were raised, oldest first; absent before the first. */
  readonly raises?: readonly Raise[];
  readonly retries: ReadonlyMap<string, Retry>;
  /** Models of the run, by index, that cannot be used before a person acts. */
  readonly modelsDown: readonly number[];
  /** No merge before this instant: the outcome of an earlier one is not known yet. */
  readonly mergesHeldUntil: Instant;
  readonly resumedAt: Instant | null;
  /** Grows when something happened that people should see. */
  readonly revision: number;
  readonly published: {
    readonly revision: number;
    readonly at: Instant;
    readonly comment: number;
  } | null;
  /** Failed checks of the newest red CI, for prompts and people. */
  readonly redChecks: readonly Check[];
  /** The latest instant that an event told; a machine's clock may have been set back since. */
  readonly at: Instant;
}

export const isOver = ({ phase }: Run): boolean => ["done", "failed"].includes(phase.kind);
