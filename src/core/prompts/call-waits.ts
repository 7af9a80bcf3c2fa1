// Why a model call waits, in the words that the terminal and the status comment use.
import type { Instant } from "../kernel.ts";

/** Journals store the keys. The words follow "waits for". */
export const callWaits = {
  concurrency: "other calls to end (QUORUM_MODEL_CONCURRENCY)",
  queue: "its turn behind other workers' calls",
  requests: "the limit in QUORUM_MODEL_REQUESTS_PER_MINUTE",
  tokens: "the limit in QUORUM_MODEL_TOKENS_PER_MINUTE",
  announced: "the rate limit that the model server announces",
  refused: "the model server, which is refusing calls for now",
  retry: "a later try",
  cache: "another call to fill the prompt cache",
  budget: "other calls, which have reserved the rest of the budget",
  solver: "another solver to finish, because the budget may not cover both",
  dayBudget: "other calls, which have reserved the rest of today's budget",
} as const;

export type CallWait = keyof typeof callWaits;

/** Hears why a call waits, and null when it goes on. */
export type WaitListener = (cause: CallWait | null) => void;

export const callWaitStep = (cause: CallWait): string => `waits for ${callWaits[cause]}`;

/** Such a wait is left to the journal, where it survives the process, and people are told of it. */
export const isLongWait = ({ retryAfterMs }: { readonly retryAfterMs: number | null }): boolean =>
  (retryAfterMs ?? 0) > 90_000;

/** A long wait that a server or the day's limit imposes. `because` is not escaped. */
export interface Hold {
  readonly because: string;
  readonly until: Instant;
}
