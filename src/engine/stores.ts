// The ports for what is kept beside the journal: daily spending, takeovers, welcomes, and what
// several processes share.
import type { Instant } from "../core/kernel.ts";

/**
 * What is spent on each day. The changes of one process to one day apply in the order of their
 * calls, and are durable when they resolve. Every method fails with OutsideError.
 */
export interface DayStore {
  /** Whether workers share it that may be killed at any time, so that none may reserve ahead. */
  readonly isRemote?: boolean;
  /**
   * Millionths of a dollar counted for a day such as `2026-11-24`, or for one account on a day,
   * `2026-11-24 repository 7`; 0 for an unknown one. Includes this process's pending changes, but
   * may lack what other machines added since its last one: only `reserve` enforces a limit.
   */
  read(day: string): number;
  /** Adds to a day, in one step, if its sum stays within the limit. @returns whether it did. */
  reserve(day: string, microUsd: number, limit: number): Promise<boolean>;
  /** Adds to a day, whatever its sum; a negative amount gives back. */
  add(day: string, microUsd: number): Promise<void>;
  /** Sets a day's sum to this amount, unless it is higher already. */
  raise(day: string, microUsd: number): Promise<void>;
}

const dayMs = 86_400_000;

/** The UTC day of an instant, such as `2026-11-24`. */
export const dayOf = (instant: Instant): string => new Date(instant).toISOString().slice(0, 10);

/** Milliseconds until the next UTC day begins: 1 to 86,400,000. */
export const untilTomorrowMs = (instant: Instant): number => dayMs - (instant % dayMs);

/** A store that forgets with the process, unless the caller saves `days`. */
export function memoryDays(days = new Map<string, number>()): DayStore {
  const read = (day: string): number => days.get(day) ?? 0;
  const set = (day: string, sum: number): Promise<void> => Promise.resolve(void days.set(day, sum));
  return {
    read,
    reserve(day, microUsd, limit) {
      const fits = read(day) + microUsd <= limit;
      if (fits) days.set(day, read(day) + microUsd);
      return Promise.resolve(fits);
    },
    add: (day, microUsd) => set(day, read(day) + microUsd),
    raise: (day, microUsd) => set(day, Math.max(read(day), microUsd)),
  };
}

/**
 * What the App knows of each repository that it took over from the Action. Calls are synchronous
 * and throw OutsideError. A write is durable before the next to GitHub.
 */
export interface TakeoverStore {
  /** JSON; null for a repository that was never taken over. */
  read(repository: number): string | null;
  write(repository: number, json: string): void;
}

/**
 * The repositories that wait for their labels or welcome issue. Calls are synchronous and throw if
 * they fail. A write is durable before the next to GitHub.
 */
export interface WelcomeStore {
  /** JSON, one for each repository that waits. */
  waiting(): readonly string[];
  /** Adds or replaces each, all at once. A repository that was welcomed is left out. */
  put(all: readonly (readonly [repository: number, json: string])[]): void;
  /** It waits no more. Of one that was welcomed, the id is kept for good. */
  end(repository: number, isWelcomed: boolean): void;
}

/** The repositories that this process works on, where several processes divide them. */
export interface RepositoryShare {
  /**
   * Does the job if this process owns the repository, and keeps the repository until it is done.
   * @param repository 0 for work that is done once for the whole app.
   */
  ifOwned(repository: number, job: () => Promise<void>): Promise<void>;
  /** Tells the other processes that the app was installed, removed, suspended or unsuspended. */
  announce(installation: number, gone: boolean): void;
}

/** The share of a process that is alone. */
export const soleShare: RepositoryShare = { ifOwned: (_, job) => job(), announce: () => {} };

/** The thinking that one answer was billed for beyond its output limit. */
export interface Thought {
  readonly at: Instant;
  readonly tokens: number;
}

/** What a model client has found out about a server. The clients of all workers share it. */
export interface ServerKnowledge {
  /** Fields of a request that the server refuses. */
  readonly unsupported: readonly string[];
  readonly outputTokensMax: number;
  readonly thoughts: readonly Thought[];
  readonly hasAnswered?: true;
  readonly hasServedFlex?: true;
  /** The paid model that a reply named, where the name in the settings hides its price. */
  readonly pricedAs?: string;
  /** The multiple of the standard prices at which the last reply outside Flex was billed. */
  readonly surcharge?: number;
}
