// Messages as the journal and the run keep them, and whether any of them holds the run back.
import type { Instant } from "../../kernel.ts";
import { finalNumberOf, type FinalPull } from "../../pull-request/state.ts";
import type { Actor } from "../../run/started.ts";
import {
  hasReceipts,
  isGathering,
  isPending,
  type Remarks,
} from "../../review-comments/run/remarks.ts";
import type { MessageWords, Reading } from "../model/message.ts";

/** A message gets a reply when it is `read`, and one if the run has `ended` without its work. */
export type ReplyCause = "read" | "ended";

export interface Message extends MessageWords {
  readonly key: string;
  readonly by: Actor;
  readonly reading?: Reading;
  /** What came of the commands that its reading led to, in Markdown. */
  readonly results?: readonly string[];
  /**
   * Where its demand is: with the authors of a new `plan`, with the `solvers`, `waiting` for a pull
   * request, or in a `round` of remarks.
   */
  readonly route?: "plan" | "solvers" | "waiting" | "round";
  /** Passed on to its round. */
  readonly queuedAt?: Instant;
  readonly answered?: ReplyCause;
}

/** `nth` is an index into the run's messages. */
export type MessageEvent = { readonly at: Instant; readonly nth: number } & (
  | {
      readonly kind: "messageRead";
      readonly reading: Reading;
      readonly results: readonly string[];
      readonly hasOwnAttempt?: true;
    }
  | { readonly kind: "messageAnswered"; readonly cause: ReplyCause }
);

interface RunWithMessages {
  readonly messages?: readonly Message[];
  readonly remarks?: Remarks;
  readonly final: FinalPull;
}

export const hasUnreadMessage = ({ messages = [] }: RunWithMessages): boolean =>
  messages.some(({ reading }) => !reading);

/** The round in which a corrector has the message. */
export const roundOf = ({ remarks }: RunWithMessages, { key }: Message) =>
  remarks?.rounds.find((round) => round.remarks.some((one) => one.key === key));

/** For each demand that holds the gate: its round, once a corrector has it. */
export const lateDemandsOf = (run: RunWithMessages) => [
  ...(run.messages ?? [])
    .filter(({ route }) => route === "waiting" || route === "round")
    .map((one) => roundOf(run, one)),
  // Answers that never wait in the queue reopen a unit, which has to pass a gate of its own.
  ...(run.remarks?.rounds ?? []).filter(
    ({ pull, queuedAt, remarks }) =>
      pull === (finalNumberOf(run) ?? 0) && (queuedAt !== undefined || !remarks[0]?.answers),
  ),
];

export const hasPendingDemand = (run: RunWithMessages): boolean =>
  (isGathering(run, finalNumberOf(run)) && hasReceipts(run, finalNumberOf(run))) ||
  lateDemandsOf(run).some((round) => !round || isPending(round));

/** The demands that every agent reads with the issue. A new plan's is its reason for rejection. */
export const standingDemandsOf = (run: RunWithMessages): readonly Message[] =>
  (run.messages ?? []).filter((one) => {
    if (one.route !== "round") return one.route === "solvers" || one.route === "waiting";
    const round = roundOf(run, one);
    return round?.unit !== undefined && round.outcome?.kind !== "declined";
  });

/** The issue with the edits that the run has heard of. */
export const knownIssueOf = (
  run: RunWithMessages & { readonly started: { readonly issue: NonNullable<Message["issue"]> } },
) => run.messages?.findLast(({ issue }) => issue)?.issue ?? run.started.issue;
