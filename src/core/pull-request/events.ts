// The events about the final pull request once it is ready. Those about a unit's pull request and
// about the draft are in core/run/event.ts.
import type { Check, CiReading } from "../ci/ci-passed-or-failed.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { FinalGate } from "./posted-gate.ts";
import type { BaseReading, Reviews } from "./state.ts";

/** An open pull request as a poll found it. */
export interface FinalReading extends Reviews {
  readonly head: Sha;
  readonly base: BaseReading;
  /** Absent where it was not read. */
  readonly ci?: CiReading & { readonly failed: readonly Check[] };
}

/** A file that both branches changed in ways that do not merge. */
export interface Conflict {
  readonly path: string;
  /** Who can resolve it. */
  readonly by: "code" | "tests" | "person";
}

export type FinalPullEvent = { readonly at: Instant } & (
  | {
      readonly kind: "finalPolled";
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
      /** The merge breaks a convention of the repository, so nothing was run. */
      readonly isOfConvention?: true;
      /** With `passed`: the diff of what `base` has changed that bears on the pull request. */
      readonly related?: string;
    }
  /** An update, or the commit of an amendment, is on the pull request's branch. */
  | { readonly kind: "finalPushed"; readonly head: Sha; readonly unit: number | null }
  /** GitHub refused the merge of `base` into `head`, because it changes a workflow file. */
  | { readonly kind: "updateRefused"; readonly head: Sha; readonly base: Sha }
  | { readonly kind: "finalGatePosted"; readonly gate: FinalGate; readonly described: number }
  | { readonly kind: "finalReopened"; readonly pull: number }
);
