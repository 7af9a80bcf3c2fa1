// The state of a run: what the fold of its journal says, each phase carrying only its own data.
import type { RunAhead } from "../assembly-line/events.ts";
import type { FeatureStates } from "../../features/tables/state.ts";
import type { Message } from "../messages/run/state.ts";
import type { Planning } from "../plan-edits/model.ts";
import type { Remarks } from "../review-comments/run/remarks.ts";
import type { NoChange, Plan, Question, Requirement } from "../brief/brief.ts";
import type { Check } from "../ci/ci-passed-or-failed.ts";
import type { Election } from "../election/election.ts";
import type { StopRule } from "../election/tally-and-margins.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { CallWait } from "../prompts/call-waits.ts";
import type { FinalPull } from "../pull-request/state.ts";
import type { EarlySolution, Event, EventOf, PushedResult } from "./event.ts";
import type { BaseTests } from "./base-tests.ts";
import type { BudgetAmount, BudgetLimit, RunForecast, SolverSpend, Spend } from "./spend.ts";
import type { ShownDiffs } from "./shown-diffs.ts";
import type { Started } from "./started.ts";
import type { UnitState } from "./unit/state.ts";

/**
 * What a run waits for.
 * - waiting: the code of the issues that block its own
 * - briefing: proposals, then ballots
 * - approval: `/quorum approve`
 * - units: elections, verification, CI and merges
 * - closing: the final pull request
 * - review: its merge; meanwhile it is kept up to date
 * - checking: the comparison of a pull request, in a run that does nothing else
 * - blocked: the answer to its question, or `/quorum retry`
 * - stopped: `/quorum retry`
 */
export type Phase =
  | { readonly kind: "waiting" }
  | { readonly kind: "briefing" }
  | { readonly kind: "approval" }
  | { readonly kind: "units" }
  | { readonly kind: "closing" }
  | { readonly kind: "review" }
  | { readonly kind: "checking" }
  | { readonly kind: "done" }
  | {
      readonly kind: "blocked";
      readonly cause: string;
      readonly question: Question | null;
      readonly resume: LivePhase;
      /** The limit that blocks it, where that is the cause. */
      readonly budget?: BudgetLimit;
      /** The final pull request's `problem` is the cause, so the block ends with it. */
      readonly isForProblem?: true;
      /** The cause is a bug in Quorum. */
      readonly isBug?: true;
    }
  | {
      readonly kind: "stopped";
      /** Empty where the closing of its pull request stopped it. */
      readonly by: string;
      readonly cause: string;
      readonly resume: LivePhase;
      readonly isWithParent?: true;
      /** The pull request whose closing stopped it. Reopening that one resumes the run. */
      readonly closedPull?: number;
      /** Present if its issue was closed. */
      readonly closing?: ClosingPulls;
    }
  | Omit<EventOf<"failed">, "at">;

/** The branch and pull request that hold the best result of a run that halted. */
export interface Delivery extends PushedResult {
  readonly pull: number | null;
  /** `pushed`: the pull request is yet to be opened or described. `left`: it is a person's. */
  readonly standing: "pushed" | "open" | "closed" | "left";
}

/** The pull requests of a run whose issue was closed. Both lists grow. */
export interface ClosingPulls {
  /** Those that were examined; null until that has happened once. */
  readonly seen: readonly number[] | null;
  /** Those that were closed without a merge. */
  readonly closed: readonly number[];
}

type LivePhase = Exclude<Phase, { readonly kind: "blocked" | "stopped" | "failed" | "done" }>;

/** The latest election of the run's brief, and what goes on beside it. */
interface Briefing {
  /** From 1; each retry, answer and rejection draws afresh. */
  readonly attempt: number;
  readonly election: Election;
  /** What its agents are told besides the issue, such as why a brief was rejected. */
  readonly notes: readonly string[];
  /** The newest early solution of each solver, by its number. */
  readonly earlySolutions?: Readonly<Record<number, EarlySolution>>;
  /** What those solvers have spent. */
  readonly solverSpend?: SolverSpend;
  /** The attempt whose plan was approved before the tests on the base had ended. */
  readonly approvedUntested?: number;
  /** Since when the latest brief could be approved. */
  readonly approvableSince?: Instant;
  /**
   * Why the issue differs from what the run works from: the edit came after the approval, waits for
   * somebody with write access, cannot be read, or changes what only a new run reads.
   */
  readonly unreadEdit?: "late" | "held" | "unreadable" | "frozen" | null;
}

export interface HandledCommand {
  readonly key: string;
  /** Why it was refused; null if it was applied. */
  readonly refusal: string | null;
  /** As in `CommandOrigin`. */
  readonly understood?: string;
}

/** A person's answer to a question of the run. */
interface AnsweredQuestion {
  readonly by: string;
  readonly question: string;
  /** As in `Question`. */
  readonly setup?: readonly string[];
  readonly answer: string;
  /** It answers an open point of the plan. */
  readonly isOfPlan?: true;
  /** The person did not name that point, but approved the plan with its likely reading. */
  readonly isApproved?: true;
}

/** How far the status comment on the issue is behind the run. */
interface StatusComment {
  /** Grows when something happened that people should see, so that it is written. */
  readonly revision: number;
  /** The comment as it was written last; null before. */
  readonly published: {
    readonly revision: number;
    readonly at: Instant;
    readonly comment: number;
    readonly progress?: number;
    /** The comment shows units in progress and asks for nothing. */
    readonly working?: true;
  } | null;
  /** The open questions that people were notified of, and how many there were in all. */
  readonly asked?: { readonly open: readonly string[]; readonly count: number };
}

/** What has become of the models in `started.models`. */
interface ModelAvailability {
  /** Those, by their index, that cannot be used before a person acts. */
  readonly down: readonly number[];
  /** Those that the run began with, if `started.models` names their replacements. */
  readonly replaced?: readonly string[];
  /** What has held their calls back noticeably. */
  readonly waits?: readonly CallWait[];
}

/** One issue on its way from the trigger to the merge. Only `evolve` makes a new state. */
export interface Run {
  readonly started: Started;
  readonly rule: StopRule;
  readonly phase: Phase;
  /** The latest instant that an event told; a machine's clock may have been set back since. */
  readonly at: Instant;

  // What is to be built.
  readonly briefing: Briefing;
  readonly requirements: readonly Requirement[];
  readonly plan: Plan;
  /** What the elected plan is expected to take; null while there is none. */
  readonly forecast: RunForecast | null;
  /** Why a run that is done changed nothing. */
  readonly noChange: NoChange | null;

  // The work on it.
  /** In the order of `plan.units`. */
  readonly units: readonly UnitState[];
  /** Units that may have something in progress: neither waiting nor merged, ascending. */
  readonly active: readonly number[];
  /** How many units are merged. */
  readonly merged: number;
  readonly branch: RunBranch;
  /** Present in a child run that has begun on another issue's unmerged work. */
  readonly ahead?: RunAhead;
  readonly final: FinalPull;
  readonly delivery?: Delivery;
  readonly branchesDeleted?: true;

  // What verifies the work.
  readonly baseTests: BaseTests;
  /** The time limit that tests have met since the last result of the base or a verification. */
  readonly metLimitMs?: number;
  readonly ci: CiHistory;

  // The conversation with people.
  readonly status: StatusComment;
  /** How people have changed the plan; absent before the first change. */
  readonly planning?: Planning;
  readonly answeredQuestions: readonly AnsweredQuestion[];
  /** What reviewers asked for; absent before the first review. */
  readonly remarks?: Remarks;
  /** What people said in their own words, oldest first; absent before the first. */
  readonly messages?: readonly Message[];
  /** Absent before the first command from a comment. */
  readonly commands?: readonly HandledCommand[];
  /** No event sets this: only the copy has it from which a text is written. */
  readonly shown?: ShownDiffs;

  // What it costs.
  readonly spend: Spend;
  /** Limits that were raised, oldest first; absent before the first. */
  readonly raises?: readonly BudgetAmount[];

  // What holds it up.
  /** By the key of the action that failed. */
  readonly retries: ReadonlyMap<string, Retry>;
  readonly models: ModelAvailability;
  /** No merge before this instant: the outcome of an earlier one is not known yet. */
  readonly mergesHeldUntil: Instant;
  /** When a process took the run over last. Writes wait until those before it would show. */
  readonly resumedAt: Instant | null;

  /** What each feature remembers. State that only one feature needs belongs there. */
  readonly features: FeatureStates;
}

/** The run with the new state of one feature. Undefined forgets that state. */
export const withFeatureState = <Name extends keyof FeatureStates>(
  run: Run,
  feature: Name,
  state: FeatureStates[Name],
): Run => ({ ...run, features: { ...run.features, [feature]: state } });

export const withBriefing = (run: Run, change: Partial<Briefing>): Run => ({
  ...run,
  briefing: { ...run.briefing, ...change },
});

export const withModels = (run: Run, change: Partial<ModelAvailability>): Run => ({
  ...run,
  models: { ...run.models, ...change },
});

export const isOver = ({ phase }: Run): boolean => ["done", "failed"].includes(phase.kind);

export const hasMergedWork = ({ units }: Run): boolean =>
  units.some(({ phase, skipped }) => phase.kind === "merged" && !skipped);

/** The phase after the issue has changed. That may answer a question; other halts stay. */
export function backToBriefing(phase: Phase): Phase {
  const resume = { kind: "briefing" } as const;
  if (phase.kind === "stopped") return { ...phase, resume };
  return phase.kind === "blocked" && !phase.question ? { ...phase, resume } : resume;
}

/** Whether the run's next brief waits for approval, whatever it plans. */
export const isGated = ({ started, planning }: Run): boolean =>
  started.mode === "plan" || started.config.approval === "always" || planning?.isGated === true;

/**
 * The limits of the settings, or what a person raised them to, in dollars and tokens. Null means no
 * limit.
 */
export function budgetOf({ started, raises = [] }: Run): Started["config"]["budget"] {
  const inForce = { ...started.config.budget };
  for (const { limit, amount } of raises) inForce[limit] = amount;
  return inForce;
}

/** Whether a setup agent is at work. No other agent is called meanwhile. */
export const isSettingUp = ({ started, baseTests, spend }: Run): boolean =>
  started.hasSetupAgent === true &&
  baseTests.kind === "due" &&
  baseTests.trial === undefined &&
  spend.calls > (baseTests.spendBeforeSetup?.calls ?? 0);

/** What the run has learned of CI on any of its pull requests. */
interface CiHistory {
  /** The failed checks of the newest red reading, for prompts and people. */
  readonly failed: readonly Check[];
  /** CI systems that did not report in time, so that later commits do not wait for them. */
  readonly silent: readonly string[];
  /** A check was set aside, or failed on the final pull request, whose gate then reads its CI. */
  readonly needsFinalCi?: true;
  /** The names of flagged code that a person has allowed to reach CI. */
  readonly approvedPushes?: readonly string[];
}

export const withCiHistory = (run: Run, change: Partial<CiHistory>): Run => ({
  ...run,
  ci: { ...run.ci, ...change },
});

/** A failed action, remembered until it succeeds. */
export interface Retry extends Pick<
  EventOf<"actionFailed">,
  "at" | "because" | "outcome" | "retryAfterMs" | "budget" | "isBug" | "holdsGates"
> {
  readonly times: number;
  /** How many of those failures were caused by a model. */
  readonly model: number;
  /** A retry cannot help before somebody acts: the action waits until the run is woken. */
  readonly lasting: boolean;
}

// The run branch: units are merged into it, and the run remembers the heads that it has had.

const headsMax = 64;

/** Quorum's own branch for the run, or the base branch when units merge straight into it. */
interface RunBranch {
  readonly name: string;
  /** When it was opened or created again; 0 before. */
  readonly openedAt: Instant;
  readonly head: Sha | null;
  /** When the run learned of that head. */
  readonly movedAt?: Instant;
  /** Known heads, newest first, at most 64. A read that shows an older one may be out of date. */
  readonly heads: readonly Sha[];
  readonly lost: boolean;
  /** Heads that somebody else moved it to, other than by merging a unit; at most 64. */
  readonly foreign: readonly Sha[];
}

/** The run branch with a new head, which was read or made. */
export const withBranchHead = (branch: RunBranch, head: Sha): RunBranch => ({
  ...branch,
  head,
  heads: [head, ...branch.heads].slice(0, headsMax),
  lost: false,
});

/** The run branch with a new head that somebody else pushed. */
export const withForeignHead = (branch: RunBranch, head: Sha): RunBranch => ({
  ...withBranchHead(branch, head),
  foreign: [head, ...branch.foreign].slice(0, headsMax),
});

export const withBranchMoveTime = (run: Run, { at }: Event, before: Run): Run =>
  run.branch.head === before.branch.head ? run : { ...run, branch: { ...run.branch, movedAt: at } };

/** The run branch after a merge of ours, and after whatever somebody else has put on top of it. */
export function withMergeCommit(branch: RunBranch, commit: Sha, head: Sha): RunBranch {
  const known = branch.heads.includes(head);
  const foreign = branch.foreign.filter((one) => one !== commit);
  if (known) return { ...branch, foreign };
  const own = { ...branch, foreign };
  return head === commit ? withBranchHead(own, head) : withForeignHead(own, head);
}

/** The child runs in progress, each with the index of its part. */
export const liveChildren = (run: Run) =>
  run.active.flatMap((i) => {
    const state = run.units[i];
    return state?.phase.kind === "child" && state.child ? [[i, state.child] as const] : [];
  });

/** The starter and its packages; none unless the run starts a project. */
export function projectNames({ plan }: Run): readonly string[] {
  const { starter, packages = [] } = plan.units[0] ?? {};
  return starter ? [...new Set([starter.id, ...packages.map(({ name }) => name)])] : [];
}

/** Whether the run's next brief may choose a starter. */
export const mayStartProject = (run: Run): boolean =>
  run.baseTests.withoutCode !== undefined &&
  run.baseTests.kind !== "ciOnly" &&
  run.merged === 0 &&
  !run.started.backlog;

export const awaitsProjectApproval = (run: Run): boolean =>
  run.phase.kind === "approval" && projectNames(run).length > 0;

export const approvesProject = (run: Run, names: readonly string[] = []): boolean =>
  projectNames(run).every((name) => names.includes(name));
