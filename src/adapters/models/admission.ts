// What a call needs before it is sent: a slot of its model's limit, then the day's budget.
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Sum } from "../../core/run/spend.ts";
import { plus, type Headroom } from "../../engine/budget/headroom.ts";
import type { DayLedger, Reservation } from "../../engine/budget/ledger.ts";
import { sumOf } from "../../engine/budget/tokens.ts";
import type { Slot } from "../../engine/limits/limits.ts";
import { OutsideError, type Clock } from "../../engine/ports.ts";
import { tokensGuess, usageMax } from "./cost.ts";
import { callFailure, type Retry } from "./failure.ts";
import { blockOf, sampleOf, type Outcome, type Server } from "./server.ts";

export interface Asked {
  readonly server: Server;
  readonly prompt: Prompt;
  readonly draw: Draw;
  readonly ended: AbortSignal | undefined;
}

interface Day {
  readonly ledger: DayLedger | null;
  readonly headroom: Headroom;
}

export const stopped = "Quorum was stopped before an answer came";

/** Waits for a slot and holds it during `work`. Its tokens return unless `work` leaves it first. */
export async function inSlot(
  { server, prompt, draw: { repository, slot }, ended }: Asked,
  work: (slot: Slot) => Promise<Sample>,
): Promise<Sample> {
  const tokens = tokensGuess(prompt) + server.thinking.estimate().reservedTokens;
  const entry = await server.limit.enter({ repository, tokens, slot, signal: ended });
  if (entry.kind !== "slot") {
    return sampleOf(
      callFailure(entry.kind === "ended" && !ended?.aborted ? entry.because : stopped),
    );
  }
  try {
    return await work(entry);
  } finally {
    entry.leave(0);
  }
}

/**
 * Makes the call and settles whatever happens. Only a call with a slot reserves, so that the
 * waiting calls of one repository cannot take the day's budget from the others.
 */
export async function withinDay(
  { server, prompt, ended }: Asked,
  slot: Slot,
  { ledger, headroom, clock }: Day & { readonly clock: Clock },
  call: () => Promise<Outcome>,
): Promise<Sample> {
  const need = () => plus(sumOf(usageMax(prompt, server)), server.thinking.estimate().headroom);
  while (!headroom.allows(need(), leftOn(ledger))) {
    if (ended?.aborted) return sampleOf(callFailure(stopped));
    await headroom.released(ended);
  }
  const most = sumOf(usageMax(prompt, server));
  const release = headroom.hold(server.thinking.estimate().headroom);
  const reserved = ledger && (await reserveOn(ledger, most));
  if (reserved?.kind === "faltered") {
    release();
    return sampleOf(reserved);
  }
  let taken = most;
  try {
    const none = ended?.aborted ? sampleOf(callFailure(stopped)) : blockOf(server, clock.now());
    if (none) taken = { microUsd: 0, tokens: 0 };
    if (none) return none;
    const { sample, microUsd, tokens } = await call();
    taken = { microUsd, tokens };
    return sample;
  } finally {
    reserved?.settle(taken);
    release();
    slot.leave(taken.tokens);
  }
}

/** Nothing is left while the ledger cannot be read. */
function leftOn(ledger: DayLedger | null): Sum {
  try {
    return ledger?.left() ?? { microUsd: Infinity, tokens: Infinity };
  } catch (error) {
    if (error instanceof OutsideError) return { microUsd: 0, tokens: 0 };
    throw error;
  }
}

async function reserveOn(ledger: DayLedger, most: Sum): Promise<Reservation | Retry> {
  try {
    const result = await ledger.reserve(most);
    if (result.kind === "reserved") return result;
    const name = result.measure === "tokens" ? "QUORUM_DAY_TOKENS" : "QUORUM_DAY_USD";
    const because = `today's budget for models is used up (${name}); it resets at 00:00 UTC`;
    return callFailure(because, { retryAfterMs: result.retryAfterMs });
  } catch (error) {
    if (error instanceof OutsideError) return callFailure(error.message);
    throw error;
  }
}
