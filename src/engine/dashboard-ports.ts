// What the dashboard reads besides the journals: the inbox, the shared limits, the workers, and who
// is signed in.
import type { Instant } from "../core/kernel.ts";
import type { SpendSum } from "../core/run/spend.ts";
import type { DayLimits } from "./budget/daily-limits.ts";

/** The deliveries of one repository that are not done; repository 0 for those without one. */
export interface Backlog {
  readonly repository: number;
  readonly waiting: number;
  /** Those that were given up. */
  readonly dead: number;
  /** When the oldest waiting one arrived. */
  readonly since: Instant | null;
  /** Why one of them failed; empty if none did. */
  readonly because: string;
}

export interface LimitUse {
  readonly name: string;
  readonly used: number;
  /** Null where there is none, or this process does not know it. */
  readonly limit: number | null;
  readonly unit: "microUsd" | "tokens" | "slots";
  readonly waiting?: number;
  /** What is left of a pause that the server asked for. */
  readonly pausedMs?: number;
}

export interface WorkerState {
  readonly id: string;
  readonly role: string;
  readonly host: string;
  readonly shards: number;
  readonly isAlive: boolean;
}

export interface Health {
  readonly backlog: readonly Backlog[];
  /** When the latest delivery arrived. */
  readonly deliveredAt: Instant | null;
  readonly limits: readonly LimitUse[];
  /** Absent in a single process. */
  readonly workers?: readonly WorkerState[];
  /** Shards that no living worker holds. */
  readonly orphans?: number;
}

/** The operator's daily budgets, each of which is counted only while it is set. */
export const dayUses = (today: SpendSum, limits: DayLimits | null): readonly LimitUse[] =>
  (["microUsd", "tokens"] as const).flatMap((unit) => {
    const [used, limit] = [today[unit], limits?.[unit] ?? null];
    const name = "Spent or reserved today in all repositories";
    return used === 0 && limit === null ? [] : { name, used, limit, unit };
  });

interface Slots extends Pick<LimitUse, "name" | "waiting"> {
  readonly running: number;
  readonly atOnceMax?: number | undefined;
  readonly pausedMs: number;
}

/** Every model, and the writes of each installation that is busy; paused ones first. */
export const slotUses = (all: readonly Slots[]): readonly LimitUse[] =>
  all
    .toSorted((a, b) => b.pausedMs - a.pausedMs)
    .flatMap(({ name, running: used, atOnceMax: limit = null, waiting = 0, pausedMs }) => {
      const isBusy = /^installation \d+$/.test(name) && used + waiting + pausedMs > 0;
      if (!isBusy && !name.startsWith("model ")) return [];
      const what = `${isBusy ? "GitHub writes of" : "Calls to"} ${name}`;
      return { name: what, used, limit, unit: "slots", waiting, pausedMs };
    });

/**
 * Tells who a person is and which repositories they may see. The asynchronous methods reject with
 * OutsideError.
 */
export interface SignIn {
  /** Where a person agrees to sign in. They come back to `back` with a code and the state. */
  address(back: string, state: string): string;
  /** @returns the person's token; null if the code is wrong, used or expired. */
  exchange(code: string, back: string): Promise<string | null>;
  /** @returns null if the token has expired or was revoked. */
  access(token: string): Promise<Access | null>;
  revoke(token: string): Promise<void>;
}

export interface Access {
  readonly login: string;
  /** The ids of the repositories that both the person and the app can read. */
  readonly repositories: ReadonlySet<number>;
}
