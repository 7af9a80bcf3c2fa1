// The assembly line: a unit, or an issue of a backlog, begins on the patch of the one before it,
// while that is examined, voted on and verified. Only elections run ahead. Work is verified, pushed
// and merged once all that it was built on is merged.
import type { UnitAttempt } from "../election/election.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { Edit } from "../patch/edit.ts";

/** Code that is on no branch: a commit, and patches of which each applies after those before. */
export interface Stack {
  readonly onto: Sha;
  readonly patches: readonly (readonly Edit[])[];
}

/** The work on which a unit has begun ahead of its turn. */
export interface Foundation {
  readonly stack: Stack;
  /** The stack has all that the run branch had at this commit. */
  readonly head: Sha;
  /** The units whose work it has besides, the latest first. */
  readonly units: readonly number[];
}

/** What a unit that has begun ahead remembers until it is merged. */
export interface UnitAhead extends Foundation {
  /** The attempt whose election runs on the stack. Later ones wait for the unit's turn. */
  readonly attempt: number;
  /** How many samples the election had when corrections were last merged forward. */
  readonly samples?: number;
}

/** The same for the child run of a backlog's issue, and for the run of a later milestone. */
export interface RunAhead {
  /** What its first agents work on. Null if they are to wait for its turn. */
  readonly stack: Stack | null;
  /** The issues that it builds on are merged or left out. */
  readonly hasTurn?: true;
}

export type LineEvent = { readonly at: Instant } & (
  | { readonly kind: "begunAhead"; readonly unit: number; readonly on: Foundation }
  /** Without `stack`, the election stays where it is. */
  | (UnitAttempt & {
      readonly kind: "mergedForward";
      readonly samples: number;
      readonly stack?: Stack;
    })
  /** A child run waits for no other issue any more. Its parent's branch stands at `head`. */
  | { readonly kind: "turnCame"; readonly head: Sha }
);
