// The state of one unit; each phase carries only its own data.
import type { UnitAhead } from "../../assembly-line/events.ts";
import type { FeatureEvidence, FeatureUnitState } from "../../../features/tables/state.ts";
import type { Description } from "../../editor/model/description.ts";
import type { Series } from "../../editor/model/series.ts";
import type { MeasureReading, Question, Unit } from "../../brief/brief.ts";
import type { Deferral } from "../../ci/branch-rules.ts";
import type { Election, QuestionRow } from "../../election/election.ts";
import type { Winner } from "../../election/outcome.ts";
import type { Instant, Sha } from "../../kernel.ts";
import type { Reviews, TimedCi } from "../../pull-request/state.ts";
import type { Doubts } from "../../red-flags/doubts.ts";
import type { PartRun } from "../../verify/affected-tests.ts";
import type { BestResult } from "../result-evidence.ts";
import type { BudgetLimit, SolverSpend, SpendSum } from "../spend.ts";
import type { UnitGate } from "../../pull-request/posted-gate.ts";

export interface UnitState extends FeatureUnitState {
  readonly attempt: number;
  /** Attempts allowed before a person is asked; grows with each retry. */
  readonly attemptsMax: number;
  readonly phase: UnitPhase;
  /** Present if it began before all that it needs was merged. */
  readonly ahead?: UnitAhead;
  /** The best result of the phases that have ended. Read it with `bestResultOf`. */
  readonly best?: BestResult;
  /** Why earlier attempts failed, newest last, at most three; goes into the prompts. */
  readonly evidence: readonly string[];
  /** Those entries of `evidence` that are failures of CI. */
  readonly ciEvidence?: readonly string[];
  /** What ballots refused in its earlier elections, newest last; goes into the prompts. */
  readonly faults?: readonly string[];
  /** The winner that failed last, until another is elected. The next attempt starts from it. */
  readonly failed?: {
    readonly won: Winner;
    /** Why it lost its pull request or its place in the queue. It may be without fault. */
    readonly displacedBy?: string;
    /** The unit has a new brief, so solvers start again. */
    readonly isGivenUp?: true;
  };
  /** A winner has failed a test that its tries had not run. */
  readonly missed?: true;
  /** What the logs said when CI was red last; goes into the prompts. */
  readonly ciLog?: string;
  /** Of an amendment that resolves a conflict: the files in which it has to redo the change. */
  readonly conflicts?: readonly string[];
  /** Head of the unit's branch as we left it; kept over attempts. */
  readonly branch: Sha | null;
  /** Of the commits on its branch, if that began with a series. */
  readonly subjects?: readonly string[];
  /** The bug in Quorum for which its branch began with one commit instead. */
  readonly seriesBug?: string;
  /** Of its pull request, unless that is the final one. */
  readonly description?: Description;
  /** The winner that was pushed last, until the unit is merged. */
  readonly pushedWon?: Winner;
  /** Present while the branch must be read before the unit continues; holds the latest winner. */
  readonly takeover?: {
    readonly won: Winner | null;
    /** No push has been seen: if the branch has not moved, the unit continues as it is. */
    readonly ifMoved?: true;
  };
  /** Those who pressed Approve on the gate of this head. */
  readonly approval?: { readonly head: Sha; readonly by: readonly string[] };
  /** What it was merged with, and the final gate has to ask about. */
  readonly doubts?: Doubts;
  /** Why it ended without a change. Its phase is then `merged`, without a winner. */
  readonly skipped?: string;
  /** The pull request that is being described has lost its work. No event sets this. */
  readonly isMissing?: true;
  readonly pull: number | null;
  /** The attempt that the pull request's body is evidence of; 0 before there is one. */
  readonly describedAttempt: number;
  /** As in the latest `opened`. */
  readonly saysFixes?: true;
  readonly gatePosted: UnitGate | null;
  /** GitHub deferred the merge of this head. It outlasts the attempt, as the merge queue does. */
  readonly deferred?: Deferral & { readonly head: Sha; readonly at: Instant };
  /** What its samples took since it began, or since a person asked for another try. */
  readonly spend: SpendSum;
  readonly solverSpend?: SolverSpend;
  /** It had a new brief once; the next time a person is asked. */
  readonly rebriefed: boolean;
  /** Inconclusive verifications in a row, and when the last one came. */
  readonly inconclusive: { readonly times: number; readonly at: Instant } | null;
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
      /** Null for the work of a child run, for a starter, and where no election is recorded. */
      readonly won: Winner | null;
      /** The run branch head on which the whole unit passed; null before. */
      readonly verifiedOnto: Sha | null;
      readonly proof: TestEvidence | null;
      /** What the settings' commands measured on the run branch's head that it was verified on. */
      readonly measured: Measurement | null;
      /** Present once the editor has looked at a large patch. */
      readonly series?: Series;
      readonly push: Push | null;
      readonly status: (TimedCi & Reviews) | null;
      /** A retry has brought it back, and CI has not been read since. */
      readonly isResumed?: true;
    }
  | {
      readonly kind: "merged";
      readonly won: Winner | null;
      readonly proof: TestEvidence | null;
      readonly measured: Measurement | null;
      readonly head: Sha;
      /** What `head` was built on; absent where that is not known. */
      readonly onto?: Sha;
      readonly commit: Sha;
    }
  | {
      /** Its answers or attempts failed, or it is too large: it gets a new brief, once. */
      readonly kind: "briefing";
      readonly onto: Sha;
      readonly election: Election;
      readonly cause: string;
      /** Where it continues if no brief is approved. */
      readonly otherwise: UnitPhase;
    }
  | {
      readonly kind: "blocked";
      readonly cause: string;
      readonly question: Question | null;
      /** The diff of the best answer. */
      readonly draft: string | null;
      /** As in `BlockedElection`. */
      readonly refusedBy?: string;
      /** Its attempts are used up, and the last one failed in CI. */
      readonly failedInCi?: true;
      /** CI did not report in time. */
      readonly isCiLate?: true;
      /** When its pull request was polled last, and first. */
      readonly polled?: { readonly at: Instant; readonly since: Instant };
      /** Nothing was found against its winner, so a retry continues with that. */
      readonly resumes?: ElectedPhase;
      /** Its own budget blocks it: the limit, and the election to continue. */
      readonly paused?: { readonly budget: BudgetLimit; readonly phase: UnitPhase };
      /** The election that asks the question, without the ballots that an answer outdates. */
      readonly unjudged?: QuestionRow & { readonly onto: Sha; readonly election: Election };
    };

export type ElectedPhase = Extract<UnitPhase, { readonly kind: "elected" }>;
export type BlockedPhase = Extract<UnitPhase, { readonly kind: "blocked" }>;

/** The phase of a unit that is elected and not yet verified. */
export const electedPhase = (won: Winner | null): ElectedPhase => ({
  kind: "elected",
  won,
  verifiedOnto: null,
  proof: null,
  measured: null,
  push: null,
  status: null,
});

/** The phase of a unit that waits for a retry. */
export const blockedPhase = (cause: string): BlockedPhase => ({
  kind: "blocked",
  cause,
  question: null,
  draft: null,
});

/** The test evidence of a verification that passed. */
export interface TestEvidence extends FeatureEvidence {
  /** Named tests that ran. */
  readonly tests: number;
  /** The unit's own new tests by name, each of which passed in every one of `runs` runs. */
  readonly own: readonly string[];
  readonly runs: number;
  /** The first tests that fail both on the base and with the unit. */
  readonly red?: readonly string[];
  /** The test command, where it is not the base's. */
  readonly command?: string;
  /** The tests and checks of the base that no longer run. */
  readonly gone?: readonly string[];
  readonly part?: PartRun;
}

interface Push {
  readonly head: Sha;
  /** The run branch's head that it was built on. */
  readonly onto: Sha;
  readonly at: Instant;
  /** An earlier attempt has pushed this commit, and the present one changed nothing. */
  readonly isRepeated?: true;
}

/** What the `measures` commands gave for a unit, on the head that it was verified on. */
interface Measurement {
  readonly onto: Sha;
  /** Digest of the tree that was measured; absent where it could not be built. */
  readonly tree?: string;
  readonly found: readonly MeasureReading[];
}

/** What a transition needs to know besides the unit itself. */
export interface TransitionContext {
  readonly unit: Unit;
  readonly target: Sha | null;
  /** How long CI may stay pending, in milliseconds. */
  readonly ciMs: number;
  /** Whether a unit that fails gets one new brief before a person is asked. */
  readonly rebriefs: boolean;
  /** The attempt in progress is for a change that people have asked for. */
  readonly answersRequest?: boolean;
  /** The unit's pull request is the run's only one, and people merge it. */
  readonly single: boolean;
}

/** The winner of a unit; null before its election ends, and where a child run did the work. */
export function winnerOf(state: UnitState | undefined): Winner | null {
  const phase = state?.phase;
  return phase && "won" in phase ? phase.won : null;
}

export const electedPhaseOf = (state: UnitState | undefined): ElectedPhase | null =>
  state?.phase.kind === "elected" ? state.phase : null;

/** A unit's phase or, while its budget blocks it, the phase in which it will go on. */
export const unpausedPhaseOf = ({ phase }: UnitState): UnitPhase =>
  (phase.kind === "blocked" && phase.paused?.phase) || phase;

/** The phase that holds a unit's open election, even if that is paused; null without one. */
export function electionPhaseOf(state: UnitState | undefined) {
  const phase = state && unpausedPhaseOf(state);
  return phase?.kind === "voting" || phase?.kind === "briefing" ? phase : null;
}

/** Whether agents found nothing to change after red CI, which is still red. A retry asks again. */
export const hasStoodInRedCi = ({ phase }: UnitState): boolean =>
  phase.kind === "elected" && !!phase.push?.isRepeated && phase.status?.excused !== undefined;

/** Whether the unit's work, or that of its child run, includes changes by people. */
export const hasManualCommits = ({ manual, child }: UnitState): boolean =>
  manual !== undefined || child?.view?.manual !== undefined;

/** Blocks the unit; after a retry, its branch is read before anything else is done. */
export function blockUntilBranchRead(state: UnitState, cause: string): UnitState {
  const won = state.phase.kind === "elected" ? state.phase.won : null;
  return { ...state, takeover: { won }, phase: blockedPhase(cause) };
}
