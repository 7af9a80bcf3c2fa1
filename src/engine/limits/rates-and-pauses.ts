// The port for limits on model calls and GitHub writes, and the arithmetic of their rates and
// pauses. Repositories wait in a fair queue.
import type { Instant } from "../../core/kernel.ts";
import type { CallWait, WaitListener } from "../../core/prompts/call-waits.ts";

/** At most `max` starts in any `ms` milliseconds. */
export interface RateWindow {
  readonly max: number;
  readonly ms: number;
  /** Further starts, for repositories that have had fewer than half as many in the window. */
  readonly spare?: number;
}

export interface LimitRule {
  readonly atOnceMax: number;
  /** Each of these two budgets starts full and refills evenly. */
  readonly requestsPerMinute?: number | undefined;
  readonly tokensPerMinute?: number | undefined;
  readonly windows?: readonly RateWindow[];
  /** A caller that would wait longer than this for a rate or a pause is refused instead. */
  readonly waitMsMax?: number;
}

/** One of a server's own limits, as it announced it. It holds beside the rule. */
export interface Allowance {
  readonly measure: "requests" | "tokens" | "uncachedTokens" | "outputTokens";
  readonly max: number;
  readonly left: number;
  readonly refillPerMs: number;
}

export interface SlotRequest {
  /** What the call takes of each allowance when it starts. */
  readonly needs?: Readonly<Partial<Record<Allowance["measure"], number>>>;
  readonly onWait?: WaitListener | undefined;
  readonly repository?: number | undefined;
  /** The most that the call is expected to use. */
  readonly tokens?: number;
  /** A slot that another caller holds for this call. If it is gone, the call waits for its own. */
  readonly slot?: string | undefined;
  /** Ends the wait, but not a slot that was given. */
  readonly signal?: AbortSignal | undefined;
}

export interface Slot {
  readonly kind: "slot";
  readonly id: string;
  /** Returns the slot and its unused tokens. Does nothing again, or after it was taken over. */
  readonly leave: (usedTokens?: number) => void;
}

export type Admission =
  | Slot
  | { readonly kind: "tooFar"; readonly waitMs: number }
  | { readonly kind: "ended"; readonly because: string };

/** What this process knows of a limit, without asking a store. */
export interface LimitView {
  readonly name: string;
  readonly atOnceMax: number;
  /** Of this process only, like `waiting`. */
  readonly running: number;
  readonly waiting: number;
  /** What is left of a requested pause. */
  readonly pausedMs: number;
  /** Until the windows and pauses allow another start; negative if they have for some time. */
  readonly readyInMs: number;
  /** Starts within the longest window. */
  readonly starts: number;
}

export interface Limit {
  /** Resolves when `view` includes the pauses that other processes recorded earlier. */
  readonly known: Promise<void>;
  /** Waits for a slot. Never rejects. */
  enter(ask: SlotRequest): Promise<Admission>;
  /** Nothing starts for this long, in any process. */
  pause(ms: number): void;
  /** Replaces what the server announced before, in every process. */
  announce(allowances: readonly Allowance[]): void;
  view(): LimitView;
}

export interface Limits {
  /** All who open one name share its limit. In a process, the first rule for a name applies. */
  open(name: string, rule: LimitRule): Limit;
  views(): readonly LimitView[];
}

/** Opens each name once. */
export function limitsOf(make: Limits["open"]): Limits {
  const opened = new Map<string, Limit>();
  return {
    open(name, rule) {
      const limit = opened.get(name) ?? make(name, rule);
      opened.set(name, limit);
      return limit;
    },
    views: () => [...opened.values()].map((limit) => limit.view()),
  };
}

/** What a limit has counted, in a form that can be stored as JSON. */
export interface PaceState {
  at: Instant;
  /** What was taken from each budget and had not been refilled by `at`. */
  requests: number;
  tokens: number;
  pausedUntil: Instant;
  /** As of `at`; absent until a server has announced any. */
  allowances?: readonly Allowance[];
  /** Within the longest window, oldest first. */
  starts: { at: Instant; repository: number }[];
}

export const freshPace = (): PaceState => ({
  at: 0,
  requests: 0,
  tokens: 0,
  pausedUntil: 0,
  starts: [],
});

const minuteMs = 60_000;

/** A state at one instant. Its methods change that state. */
export class Pace {
  readonly #state: PaceState;
  readonly #rule: LimitRule;
  readonly #windows: readonly RateWindow[];
  readonly now: Instant;

  /** A clock that was set back refills nothing, and starts of its future count as starts of now. */
  constructor(state: PaceState, rule: LimitRule, now: Instant) {
    [this.#state, this.#rule, this.#windows, this.now] = [state, rule, rule.windows ?? [], now];
    const refilled = (taken: number, perMinute = 0): number =>
      Math.max(0, taken - (Math.max(0, now - state.at) * perMinute) / minuteMs);
    state.requests = refilled(state.requests, rule.requestsPerMinute);
    state.tokens = refilled(state.tokens, rule.tokensPerMinute);
    if (state.allowances) state.allowances = refillAllowances(state.allowances, now - state.at);
    state.at = now;
    const longestMs = Math.max(0, ...this.#windows.map(({ ms }) => ms));
    state.starts = state.starts.filter(({ at }) => at > now - longestMs);
    for (const start of state.starts) start.at = Math.min(start.at, now);
  }

  /** When the next call may start, whichever repository it is for. */
  readyAt(ask: SlotRequest): Instant {
    const { starts } = this.#state;
    return Math.max(
      ...this.#endsOfWaits(ask).map(([, at]) => at),
      ...this.#windows.map(({ max, ms, spare = 0 }) => roomAt(starts, max + spare, ms)),
    );
  }

  /** The pause or rate that holds the call back longest; null if none does. */
  causeOfWait(ask: SlotRequest): CallWait | null {
    const waits = this.#endsOfWaits(ask).filter(([, at]) => at > this.now);
    return waits.toSorted(([, a], [, b]) => b - a)[0]?.[0] ?? null;
  }

  /** When this repository's next call needs no spare start, or may have one. */
  shareAt({ repository = 0 }: SlotRequest): Instant {
    const { starts } = this.#state;
    const ends = this.#windows.map(({ max, ms, spare = 0 }) => {
      if (spare === 0 || starts.length < max) return -Infinity;
      const own = starts.filter((start) => start.repository === repository);
      return Math.min(roomAt(starts, max, ms), roomAt(own, Math.ceil(spare / 2), ms));
    });
    return Math.max(...ends);
  }

  /** More tokens than a minute's worth count as a minute's worth. */
  take({ tokens = 0, repository = 0, needs = {} }: SlotRequest): void {
    const taken = this.#state.allowances?.map((one) => ({
      ...one,
      left: Math.max(0, one.left - (needs[one.measure] ?? 0)),
    }));
    if (taken) this.announce(taken);
    if (this.#rule.requestsPerMinute !== undefined) this.#state.requests += 1;
    this.#state.tokens += Math.min(tokens, this.#rule.tokensPerMinute ?? 0);
    if (this.#windows.length > 0) this.#state.starts.push({ at: this.now, repository });
  }

  giveBack(takenTokens: number, usedTokens: number): void {
    const unused = Math.min(takenTokens, this.#rule.tokensPerMinute ?? 0) - usedTokens;
    this.#state.tokens = Math.max(0, this.#state.tokens - Math.max(0, unused));
  }

  /** Corrects the latest start, if it was counted at `from` and took place later. */
  postpone(from: Instant, to: Instant): void {
    const latest = this.#state.starts.at(-1);
    if (latest?.at === from) latest.at = Math.max(from, to);
  }

  pause(ms: number): void {
    this.#state.pausedUntil = Math.max(this.#state.pausedUntil, this.now + ms);
  }

  announce(allowances: readonly Allowance[]): void {
    this.#state.allowances = allowances;
  }

  view() {
    return {
      atOnceMax: this.#rule.atOnceMax,
      pausedMs: Math.max(0, this.#state.pausedUntil - this.now),
      readyInMs: this.readyAt({}) - this.now,
      starts: this.#state.starts.length,
    };
  }

  /** When the pause and each rate allow the call. */
  #endsOfWaits({ tokens = 0, needs = {} }: SlotRequest): readonly (readonly [CallWait, Instant])[] {
    const [state, rule] = [this.#state, this.#rule];
    const announced = (state.allowances ?? []).map(({ measure, max, left, refillPerMs }) => {
      const missing = Math.min(needs[measure] ?? 0, max) - left;
      return missing <= 0 ? -Infinity : this.now + Math.ceil(missing / refillPerMs);
    });
    return [
      ["refused", state.pausedUntil],
      ["requests", this.#refilledAt(state.requests, 1, rule.requestsPerMinute)],
      ["tokens", this.#refilledAt(state.tokens, tokens, rule.tokensPerMinute)],
      ["announced", Math.max(...announced)],
    ];
  }

  #refilledAt(taken: number, amount: number, perMinute: number | undefined): Instant {
    if (perMinute === undefined) return -Infinity;
    const missing = taken + Math.min(amount, perMinute) - perMinute;
    return missing <= 0 ? -Infinity : this.now + Math.ceil((missing * minuteMs) / perMinute);
  }
}

/** When a window that holds `max` starts has room again. */
const roomAt = (starts: PaceState["starts"], max: number, ms: number): Instant =>
  (starts.at(-max)?.at ?? -Infinity) + ms;

export const refillAllowances = (all: readonly Allowance[], ms: number): readonly Allowance[] =>
  all.map((one) => ({
    ...one,
    left: Math.min(one.max, one.left + Math.max(0, ms) * one.refillPerMs),
  }));
