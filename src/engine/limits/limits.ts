// The port for limits on model calls and GitHub writes. Waiting repositories are served in turn.

/** At most `max` starts in any `ms` milliseconds. */
export interface Window {
  readonly max: number;
  readonly ms: number;
  /** Further starts, for repositories that have had fewer than half as many in the window. */
  readonly spare?: number;
}

export interface Rule {
  readonly atOnceMax: number;
  /** Each of these two budgets starts full and refills evenly. */
  readonly requestsPerMinute?: number;
  readonly tokensPerMinute?: number;
  readonly windows?: readonly Window[];
  /** A caller that would wait longer than this for a rate or a pause is refused instead. */
  readonly waitMsMax?: number;
}

export interface Ask {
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

export type Entry =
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
  enter(ask: Ask): Promise<Entry>;
  /** Nothing starts for this long, in any process. */
  pause(ms: number): void;
  view(): LimitView;
}

export interface Limits {
  /** All who open one name share its limit. In a process, the first rule for a name applies. */
  open(name: string, rule: Rule): Limit;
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
