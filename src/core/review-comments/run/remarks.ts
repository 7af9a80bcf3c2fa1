// What reviewers ask of a pull request, as the journal and the run keep it.
import type { Winner } from "../../election/outcome.ts";
import { definedFields, type Instant, type Sha } from "../../kernel.ts";
import type { ElectedPhase } from "../../run/unit/state.ts";
import type { Remark } from "../prompts.ts";

/** What became of a round. One that is `blocked` or unmet can still change. */
export type RoundOutcome = { readonly notes: Readonly<Record<string, string>> } & (
  | { readonly kind: "pushed"; readonly head: Sha; readonly paths: readonly string[] }
  | { readonly kind: "unchanged" }
  | { readonly kind: "declined" | "blocked"; readonly because: string }
);

export const remarksPerRound = 20;

/** Remarks that came together. One attempt answers all rounds that are queued when it starts. */
export interface AskedRound {
  readonly pull: number;
  readonly remarks: readonly Remark[];
  /** Absent if it has an attempt of its own, and so waits for no other request. */
  readonly queuedAt?: Instant;
  /** It was unmet once, and its authors were told so. */
  readonly wasUnmet?: true;
}

/** The attempt that answers a round. */
export interface RoundAttempt {
  readonly unit: number;
  /** What the unit had pushed, and its phase unless that was blocked. */
  readonly before: { readonly won: Winner | null; readonly phase: ElectedPhase | null };
}

interface Answered {
  /** Absent if no attempt began. */
  readonly unit?: number;
  readonly outcome: RoundOutcome;
  /** How many of the remarks have the reply for this outcome. */
  readonly replied: number;
}

interface Unanswered {
  readonly outcome?: never;
  readonly replied?: never;
}

/**
 * Where a request stands. It begins as `queued`, and all but `settled` hold the gate.
 *
 * | State | Meaning | Next |
 * |---|---|---|
 * | `queued` | No corrector is free for it yet | `working`, or declined at once |
 * | `working` | A corrector or a voter has it | `settled`, `unmet`, `blocked` |
 * | `blocked` | Its attempt has halted, and a retry continues that | `settled`, `unmet` |
 * | `unmet` | It was declined, and only a person can drop it | `working`, `settled` |
 * | `settled` | It was carried out, answered, withdrawn or waived | |
 */
type RoundState =
  | ({ readonly state: "queued"; readonly unit?: never } & Unanswered)
  | ({ readonly state: "working" } & RoundAttempt & Unanswered)
  | ({ readonly state: "blocked"; readonly since: Instant } & RoundAttempt & Answered)
  | ({ readonly state: "unmet"; readonly since: Instant } & Answered)
  | ({ readonly state: "settled" } & Answered);

export type RemarkRound = AskedRound & RoundState;

/** A round that was carried out, as the first event of a run that repairs the work stores it. */
export type CarriedRound = AskedRound & Answered;

type RoundIn<State extends RemarkRound["state"]> = RemarkRound & { readonly state: State };

/** Without its state. */
export const askedIn = ({ pull, remarks, queuedAt, wasUnmet }: AskedRound) => ({
  pull,
  remarks,
  ...definedFields({ queuedAt, wasUnmet }),
});

/** By the id of a review: the digest of its words, which an edit changes. */
type Versions = Readonly<Record<number, string>>;

/** A remark of a review, whose author is told that it has arrived. */
export interface Receipt extends Pick<Remark, "key" | "by"> {
  /** The id of a comment on a line; absent for a summary. */
  readonly comment?: number;
}

export const receiptOf = ({ key, by, comment }: Remark): Receipt => ({
  key,
  by,
  ...(comment && { comment }),
});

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
  readonly screening?: readonly Pick<AskedRound, "pull" | "remarks" | "queuedAt">[];
  readonly rounds: readonly RemarkRound[];
  readonly receipts?: readonly (Receipt & { readonly pull: number; readonly isSent?: true })[];
}

interface ReviewsOnPull {
  readonly pull: number;
  readonly reviews: readonly number[];
  readonly versions?: Versions;
  readonly receipts?: readonly Receipt[];
}

export type RemarkEvent = { readonly at: Instant } & (
  | (ReviewsOnPull & {
      readonly kind: "reviewsSeen";
      /** Whether any of them asks for something. */
      readonly asks: boolean;
    })
  | (ReviewsOnPull & {
      readonly kind: "remarksRead";
      readonly remarks: readonly Remark[];
      readonly hasOwnAttempt?: true;
    })
  /** Unmet requests were withdrawn or waived. `because` is a clause. */
  | { readonly kind: "requestsEnded"; readonly keys: readonly string[]; readonly because: string }
  | { readonly kind: "remarksAcknowledged"; readonly keys: readonly string[] }
  /** `round` and `nth` are indices; `outcome` is what the reply told of. */
  | {
      readonly kind: "remarkAnswered";
      readonly round: number;
      readonly nth: number;
      readonly outcome: RoundOutcome["kind"];
    }
);

/** Whether its attempt is to come, is in progress, or waits for a retry. */
export const isRoundOpen = (round: RemarkRound): boolean =>
  round.state === "queued" || hasAttempt(round);

const hasAttempt = (round: RemarkRound): round is RoundIn<"working" | "blocked"> =>
  round.state === "working" || round.state === "blocked";

/** Whether it has had no outcome so far. */
export const isPending = ({ state }: RemarkRound): boolean =>
  state === "queued" || state === "working";

/** Whether it waits for a person. */
export const isUnmet = (round: RemarkRound): round is RoundIn<"blocked" | "unmet"> =>
  round.state === "blocked" || round.state === "unmet";

interface RunWithRemarks {
  readonly remarks?: Remarks;
}

/** Whether a review is new, or was edited since a poll saw it. */
export const isUnread = (
  { remarks }: RunWithRemarks,
  { id, version }: { readonly id: number; readonly version?: string | undefined },
): boolean => !remarks?.seen.includes(id) || (remarks.versions?.[id] ?? version) !== version;

/** The rounds that the attempt in progress at a unit answers. */
export const openRounds = ({ remarks }: RunWithRemarks, unit: number) =>
  remarks?.rounds.filter(hasAttempt).filter((round) => round.unit === unit) ?? [];

/** Whether reviewers have asked for something on a pull request that has no outcome yet. */
export const awaitsRound = (run: RunWithRemarks, pull: number | null): boolean =>
  isGathering(run, pull ?? undefined) ||
  (run.remarks?.rounds ?? []).some((one) => one.pull === pull && isRoundOpen(one));

/** The rounds on a pull request that only a person can settle: after a stop, all open ones. */
export const unmetRounds = (
  { remarks, phase }: RunWithRemarks & { readonly phase: { readonly kind: string } },
  pull: number | null | undefined,
): readonly RemarkRound[] =>
  (remarks?.rounds ?? []).filter(
    (one) => one.pull === pull && (isUnmet(one) || (phase.kind === "stopped" && isPending(one))),
  );

/** The fields of the round for a request. */
export const queuedBy = (event: { readonly at: Instant; readonly hasOwnAttempt?: true }) =>
  event.hasOwnAttempt ? {} : { queuedAt: event.at };

export const isGathering = ({ remarks }: RunWithRemarks, pull: number | undefined): boolean =>
  [...(remarks?.gathering ?? []), ...(remarks?.screening ?? [])].some((one) => one.pull === pull);

/** Whether a review has ever asked for something there. */
export const hasReceipts = ({ remarks }: RunWithRemarks, pull: number | undefined): boolean =>
  remarks?.receipts?.some((one) => one.pull === pull) ?? false;

/** A remark that was withdrawn, or has its result, needs none any more. */
export const receiptsDue = (run: RunWithRemarks) =>
  (run.remarks?.receipts ?? []).filter(({ isSent, pull, key }) => {
    if (isSent) return false;
    const round = run.remarks?.rounds.find(({ remarks }) => remarks.some((one) => one.key === key));
    return round ? isPending(round) : isGathering(run, pull);
  });

/** The code around the lines that remarks are on, as a unit names it. */
export const placesOf = (remarks: readonly Remark[]): readonly string[] =>
  remarks
    .flatMap(({ thread }) => thread ?? [])
    .map(({ path, line }) => (line ? `${path} ${Math.max(1, line - 40)}-${line + 40}` : path));
