// The record of any pull request, and what a run stores about its final one, which goes into the
// base branch. A unit's state has the same facts about the unit's pull request.
import type { Decision, Outdated } from "../election/examination.ts";
import type { Description } from "../editor/model/description.ts";
import type { CiReading } from "../ci/ci-passed-or-failed.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { ManualCommit } from "../patch/manual-commit.ts";
import type { FinalGate } from "./posted-gate.ts";

/** The index of a unit, or the final pull request. */
export type PullPlace = number | "final";

/** All that is known of a pull request's present head. `pullRequestOf` makes it from the run. */
export interface PullRequest extends Reviews {
  readonly number: number | null;
  readonly branch: string;
  readonly target: string;
  readonly head: Sha | null;
  /** Null where Quorum has nothing to merge: people merge the final pull request. */
  readonly merge: MergeTerms | null;
  /** It has to be rebuilt on a target that has moved. The final one merges its target in. */
  readonly isBehind: boolean;
  /** The work that has yet to reach it, in words. */
  readonly awaits: string | null;
  /** Those whose requests are neither met, withdrawn nor waived. */
  readonly unmetFor?: readonly string[];
  /** What is wrong with this head. */
  readonly problem?: string;
  /** Quorum has stopped working on it, and people may still merge it. */
  readonly isAbandoned?: boolean;
  /** When Quorum ceased to expect checks, because the run was stopped or CI was late. */
  readonly givenUpAt?: Instant;
  /** `checks`: what has to pass there, in words; null where only provers verify. */
  readonly sandbox: { readonly isUsed: boolean; readonly checks: string | null };
  readonly isVerified: boolean;
  /** Why Quorum cannot vouch for it, even so. */
  readonly doubt?: string;
  readonly needsCi: boolean;
  /** It holds only units that have just passed this gate, so that their CI and reviews count. */
  readonly restsOnUnits?: boolean;
  /** Null until this head has been polled. */
  readonly ci: TimedCi | null;
  readonly isCiLate?: boolean;
  /** People who must approve it, whatever the flags. */
  readonly approvalsMin: number;
  /** Red flags and weak evidence, which ask for a person's approving review. */
  readonly flags: readonly string[];
  /** What only a person can confirm of the requirements that it completes; a line each. */
  readonly toAccept: readonly string[];
}

export interface MergeTerms {
  /** The head of its target on which it was built. */
  readonly onto: Sha;
  readonly title: string;
  /** The trailers of the merge commit; absent: GitHub's own message stays. */
  readonly credits?: string;
}

export interface Reviews {
  /** Those who have approved exactly this head. */
  readonly approvedBy: readonly string[];
  /** When the latest of them did. */
  readonly approvedAt?: Instant | undefined;
  readonly changesRequestedBy: readonly string[];
}

/** A reading of CI on one commit. */
export interface TimedCi extends CiReading {
  readonly head: Sha;
  readonly at: Instant;
  /** When the time that CI may take began; absent while that counts from a unit's push. */
  readonly since?: Instant;
}

export interface FinalPull {
  /**
   * The run has one unit, whose commit is the run branch. Its pull request goes to the base branch,
   * and becomes the final one when its gate opens.
   */
  readonly isOfOnlyUnit: boolean;
  /** Absent until it is opened. */
  readonly number?: number | undefined;
  /** A draft only runs CI for the units. A halted backlog has `offered` its finished issues. */
  readonly stage: "draft" | "offered" | "proposed" | "merged";
  /** The draft's gate; absent where the draft is to be opened again. */
  readonly draftGate?: FinalGate | undefined;
  /** A draft's reading has its reviews too. */
  readonly ci: (TimedCi & Partial<Reviews> & { readonly since: Instant }) | null;
  readonly ready?: ReadyFinal;
  readonly polled?: FinalPoll;
  readonly problem?: FinalProblem | undefined;
  readonly amendments?: Amendments;
  /** The head in which an amendment found nothing to change. */
  readonly unchangedAt?: Sha;
  readonly description?: Description;
  readonly outdated?: Outdated;
  /** The decisions that a backlog has shown early. They have its first numbers. */
  readonly raised?: readonly Decision[];
}

/** Exists once the pull request is ready for review. From then on, the run branch is its branch. */
interface ReadyFinal {
  /** The head with which it became ready; its gate was posted before. */
  readonly first: Sha;
  /** The newest head that was verified. `doubt`: why the sandbox could not tell. */
  readonly verified: { readonly head: Sha; readonly doubt?: string };
  /** `movedAt`: when this head of the base was first seen. `since`: when it fell behind. */
  readonly base: (BaseReading & { readonly movedAt: Instant; readonly since: Instant }) | null;
  /** The merge of the base branch that is in progress. */
  readonly update: (BaseMerge & { readonly isVerified: boolean }) | null;
  /** Updates since a person last acted, and the latest of them. */
  readonly pastUpdates: { readonly times: number; readonly at: Instant; readonly base: Sha } | null;
  readonly approvedBy: readonly string[];
  readonly approvedAt?: Instant | undefined;
  /** When a person last stopped the run. */
  readonly stoppedAt?: Instant;
  /** The latest approvals that a push of Quorum's has voided, and the head that they were for. */
  readonly voided?: { readonly by: readonly string[]; readonly head: Sha };
  /** Absent until somebody has requested changes. Unlike an approval, that outlasts a push. */
  readonly changesRequestedBy?: readonly string[];
  /** The latest gate; null while the first one stands. */
  readonly gate: FinalGate | null;
  /** How many units the description covers. */
  readonly described: number;
  /** The id of the newest review by a bot whose findings were read. */
  readonly botReview?: number;
  /** When Quorum last pushed to it or reopened it: reads may lag behind that. */
  readonly wroteAt: Instant;
}

/** A head of the base branch, and its merge base with the pull request. */
export interface BaseMerge {
  readonly base: Sha;
  readonly common: Sha;
}

/** The base branch, compared with one head of the pull request. */
export interface BaseReading extends BaseMerge {
  readonly head: Sha;
  /** The commits of people that the pull request has. */
  readonly commits: readonly ManualCommit[];
  /** Both have changed the same file. */
  readonly overlaps: boolean;
  /** Both have a file with one number, such as a migration. */
  readonly collides?: true;
  /** GitHub refuses a merge: there is a conflict, or a rule demands an up-to-date branch. */
  readonly blocksMerge: boolean;
  /** As in `PullState`. */
  readonly stack?: "lowest" | "upper";
  /** A commit that it took from its base, which has since been rewritten or exchanged. */
  readonly stray?: { readonly commit: Sha; readonly since: Instant };
  /** It changes no file. */
  readonly isEmpty?: true;
  /** Present where the base branch has a merge queue. */
  readonly queue?: QueueReading;
}

interface QueueReading {
  readonly isQueued: boolean;
  /** The commit that the queue had tested when it last removed the pull request. */
  readonly tested: Sha | null;
  /** Present if that concerns this head: the checks that failed there, or GitHub's reason. */
  readonly refusal?: string;
}

/** When the final pull request was polled. */
interface FinalPoll {
  /** 0: it is to be read at once. */
  readonly at: Instant;
  /** When something last happened to it. */
  readonly since: Instant;
  readonly isClosed?: true;
}

/** Something is wrong with one head of the pull request. A push by a person clears it. */
export interface FinalProblem {
  readonly head: Sha;
  readonly kind: "ci" | "sandbox" | "base";
  readonly because: string;
}

/** The units that change the final pull request in place. */
interface Amendments {
  /** The index of the first of them. */
  readonly from: number;
  /** Their attempts since a person last acted. */
  readonly attempts: number;
  /** The merge of the base branch that the amendment in progress completes. */
  readonly merges?: BaseMerge;
}

// The questions that the rest of the code asks. None of it reads `run.final` itself.

interface WithFinal {
  readonly final: FinalPull;
}

/** Whether the run has one unit, whose pull request is the final one. */
export const isSingle = ({ final }: WithFinal): boolean => final.isOfOnlyUnit;

/** Whether it is ready, and was so before it got this commit of its branch. */
export const isAfterReady = ({ final }: WithFinal, commit: Sha): boolean =>
  final.ready !== undefined && final.ready.first !== commit;

export const finalNumberOf = ({ final }: WithFinal): number | undefined => final.number;

/** Whether it has been proposed for a merge, which may have happened since. */
export const isFinalProposed = ({ final }: WithFinal): boolean => final.stage !== "draft";

export const isFinalOffered = ({ final }: WithFinal): boolean => final.stage === "offered";

export const isFinalMerged = ({ final }: WithFinal): boolean => final.stage === "merged";

export const isFinalClosed = ({ final }: WithFinal): boolean => final.polled?.isClosed === true;

/** Whether it has become ready for review in a run that looks after it until its merge. */
export const hasBecomeReady = ({ final }: WithFinal): boolean => final.ready !== undefined;

/** How it differs from the base branch, as far as a poll has found. */
export const baseReadingOf = ({ final }: WithFinal) => final.ready?.base ?? null;

/** The gate that was posted last on it, if that is known. */
export const finalGateOf = ({ final }: WithFinal): FinalGate | null =>
  final.ready ? final.ready.gate : (final.draftGate ?? null);

export const voidedApprovalsOf = ({ final }: WithFinal) => final.ready?.voided;

export const finalDescriptionOf = ({ final }: WithFinal) => final.description;

export const outdatedIn = ({ final }: WithFinal) => final.outdated;

export const raisedDecisionsOf = ({ final }: WithFinal): readonly Decision[] => final.raised ?? [];

export const problemOf = ({ final }: WithFinal): FinalProblem | undefined => final.problem;

/** What CI said last about its present head. */
export const finalCiOf = (run: WithFinal & { readonly branch: { readonly head: Sha | null } }) =>
  run.final.ci?.head === run.branch.head ? run.final.ci : null;

/** Whether unit `i` changes it in place. */
export const isAmendment = ({ final }: WithFinal, i: number): boolean =>
  i >= (final.amendments?.from ?? Infinity);

/** The units of the plan that people saw, which leaves out amendments. */
export const plannedUnitCount = (run: WithFinal & { readonly units: readonly unknown[] }): number =>
  run.final.amendments?.from ?? run.units.length;

/** The merge of the base branch that the amendment in progress completes. */
export const amendedMergeOf = ({ final }: WithFinal): BaseMerge | undefined =>
  final.amendments?.merges;

/** The commit of the base branch that it has, or is about to get; absent before the first poll. */
export const mergedBaseOf = ({ final: { ready, amendments } }: WithFinal): Sha | undefined =>
  (ready?.update ?? amendments?.merges)?.base ?? ready?.base?.common;

export const botReviewOf = ({ final }: WithFinal) => final.ready?.botReview;

export const isMergingBase = ({ final }: WithFinal): boolean => !!final.ready?.update;

export const isPushingUpdate = ({ final }: WithFinal): boolean =>
  final.ready?.update?.isVerified === true;

export const withFinal = <R extends WithFinal>(run: R, change: Partial<FinalPull>): R => ({
  ...run,
  final: { ...run.final, ...change },
});

/** A halt may have had this work published without it. Then it goes out with another gate. */
export function withFinalDescription<R extends WithFinal & { readonly merged: number }>(
  run: R,
  description: Description,
): R {
  const described = withFinal(run, { description });
  const { ready } = run.final;
  if (ready?.described !== run.merged) return described;
  const gate = ready.gate && ({ head: ready.gate.head, standing: "unknown" } as const);
  return withReadyFinal(described, { described: 0, gate });
}

/** Changes nothing before it has become ready. */
export const withReadyFinal = <R extends WithFinal>(run: R, change: Partial<ReadyFinal>): R =>
  run.final.ready ? withFinal(run, { ready: { ...run.final.ready, ...change } }) : run;
