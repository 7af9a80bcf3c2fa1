// What a run knows of its final pull request while it looks after it, and the events about it.
import type { ManualCommit } from "../../features/manual-commits/model.ts";
import type { Check, CiReading } from "../ci/ci-passed-or-failed.ts";
import type { Instant, Sha } from "../kernel.ts";

/** Exists once the pull request is ready. From then on, the run branch is its branch. */
export interface ReadyFinal {
  /** The head with which it became ready; its gate was posted before. */
  readonly first: Sha;
  /** The newest head that was verified. `doubt`: why the sandbox could not tell. */
  readonly verified: { readonly head: Sha; readonly doubt?: string };
  /** `movedAt`: when this head of the base was first seen. `since`: when it fell behind. */
  readonly base: (BaseReading & { readonly movedAt: Instant; readonly since: Instant }) | null;
  /** The merge of the base branch that is in progress. */
  readonly update: (BaseMerge & { readonly isVerified: boolean }) | null;
  /** Updates since a person last acted, and the latest of them. */
  readonly updates: { readonly times: number; readonly at: Instant; readonly base: Sha } | null;
  readonly approvedBy: readonly string[];
  /** Absent until somebody has requested changes. Unlike an approval, that outlasts a push. */
  readonly changesRequestedBy?: readonly string[];
  /** The latest gate, as `head:conclusion`; null while the first one stands. */
  readonly gate: string | null;
  /** How many units the description covers. */
  readonly described: number;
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
  /** GitHub refuses a merge: there is a conflict, or a rule demands an up-to-date branch. */
  readonly blocksMerge: boolean;
  /** As in `PullState`. */
  readonly stack?: "lowest" | "upper";
}

/** When the final pull request was polled. */
export interface FinalWatch {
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
export interface Amendments {
  /** The index of the first of them. */
  readonly from: number;
  /** Their attempts since a person last acted. */
  readonly attempts: number;
  /** The merge of the base branch that the amendment in progress completes. */
  readonly merges?: BaseMerge;
}

/** An open pull request as a poll found it. */
export interface FinalReading {
  readonly head: Sha;
  readonly base: BaseReading;
  /** Absent where it was not read. */
  readonly ci?: CiReading & { readonly failed: readonly Check[] };
  /** Absent in older journals, whose polls led to no re-run. */
  readonly startsReruns?: true;
  readonly approvedBy: readonly string[];
  readonly changesRequestedBy: readonly string[];
}

/** A file that both branches changed in ways that do not merge. */
export interface Conflict {
  readonly path: string;
  /** Who can resolve it. */
  readonly by: "code" | "tests" | "person";
}

export type FinalPullEvent = { readonly at: Instant } & (
  | {
      readonly kind: "finalLooked";
      readonly pull: number;
      readonly state: "open" | "closed" | "merged";
      /** The run branch's head when the poll began. */
      readonly from: Sha | null;
      /** Absent where only the state was read. */
      readonly found?: FinalReading;
    }
  /** The sandbox judged `head`, merged with `base`. With `conflicts`, nothing was run. */
  | {
      readonly kind: "finalVerified";
      readonly head: Sha;
      readonly base: Sha;
      readonly verdict: "passed" | "failed" | "inconclusive";
      /** With `conflicts`: what the pull request changes in those files. */
      readonly because: string;
      readonly conflicts?: readonly Conflict[];
    }
  /** An update, or the commit of an amendment, is on the pull request's branch. */
  | { readonly kind: "finalPushed"; readonly head: Sha; readonly unit: number | null }
  /** GitHub refused the merge of `base` into `head`, because it changes a workflow file. */
  | { readonly kind: "updateRefused"; readonly head: Sha; readonly base: Sha }
  | { readonly kind: "finalGated"; readonly gate: string; readonly described: number }
  | { readonly kind: "finalReopened"; readonly pull: number }
);
