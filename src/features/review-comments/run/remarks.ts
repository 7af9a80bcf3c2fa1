// What reviewers ask of a pull request, as the journal and the run keep it.
import type { Winner } from "../../../core/election/outcome.ts";
import type { Instant, Sha } from "../../../core/kernel.ts";
import type { ElectedPhase } from "../../../core/run/unit/state.ts";
import type { Remark } from "../prompts.ts";

/** What became of a round. Only `blocked` can still change. */
export type RoundOutcome = { readonly notes: Readonly<Record<string, string>> } & (
  | { readonly kind: "pushed"; readonly head: Sha; readonly paths: readonly string[] }
  | { readonly kind: "unchanged" }
  | { readonly kind: "declined" | "blocked"; readonly because: string }
);

/** Remarks that one attempt answers. */
export interface RemarkRound {
  readonly pull: number;
  readonly remarks: readonly Remark[];
  /** The gate of the final pull request waits for its outcome. */
  readonly holdsGate?: true;
  /** Absent until an attempt starts for it. */
  readonly unit?: number;
  /** Kept until the outcome: what the unit had pushed, and its phase unless that was blocked. */
  readonly before?: { readonly won: Winner | null; readonly phase: ElectedPhase | null };
  readonly outcome?: RoundOutcome;
  /** How many of the remarks have the reply for this outcome. */
  readonly replied: number;
}

/** By the id of a review: the digest of its words, which an edit changes. */
type Versions = Readonly<Record<number, string>>;

export interface Remarks {
  /** The ids of the reviews that a poll has seen. */
  readonly seen: readonly number[];
  readonly versions?: Versions;
  /** Reviews with remarks, to which their authors may still add. */
  readonly gathering: readonly {
    readonly pull: number;
    readonly reviews: readonly number[];
    readonly since: Instant;
    readonly at: Instant;
  }[];
  /** Remarks that wait together until the reader has seen those that may be talk. */
  readonly screening?: readonly Pick<RemarkRound, "pull" | "remarks">[];
  readonly rounds: readonly RemarkRound[];
}

export type RemarkEvent = { readonly at: Instant } & (
  | {
      readonly kind: "reviewsSeen";
      readonly pull: number;
      readonly reviews: readonly number[];
      readonly versions?: Versions;
      /** Whether any of them asks for something. */
      readonly asks: boolean;
    }
  | {
      readonly kind: "remarksRead";
      readonly pull: number;
      readonly reviews: readonly number[];
      readonly versions?: Versions;
      readonly remarks: readonly Remark[];
    }
  /** `round` and `nth` are indices; `outcome` is what the reply told of. */
  | {
      readonly kind: "remarkAnswered";
      readonly round: number;
      readonly nth: number;
      readonly outcome: RoundOutcome["kind"];
    }
);

/** Whether its attempt is to come, is in progress, or waits for a retry. */
export const isRoundOpen = ({ outcome }: RemarkRound): boolean =>
  (outcome?.kind ?? "blocked") === "blocked";

interface RunWithRemarks {
  readonly remarks?: Remarks;
}

/** Whether a review is new, or was edited since a poll saw it. */
export const isUnread = (
  { remarks }: RunWithRemarks,
  { id, version }: { readonly id: number; readonly version?: string | undefined },
): boolean => !remarks?.seen.includes(id) || (remarks.versions?.[id] ?? version) !== version;

/** The rounds that the attempt in progress at a unit answers. */
export const openRounds = ({ remarks }: RunWithRemarks, unit: number): readonly RemarkRound[] =>
  remarks?.rounds.filter((round) => round.unit === unit && isRoundOpen(round)) ?? [];

/** Whether reviewers have asked for something on a pull request that has no outcome yet. */
export const awaitsRound = ({ remarks }: RunWithRemarks, pull: number | null): boolean =>
  remarks !== undefined &&
  [
    ...remarks.gathering,
    ...(remarks.screening ?? []),
    ...remarks.rounds.filter((one) => isRoundOpen(one)),
  ].some((one) => one.pull === pull);
