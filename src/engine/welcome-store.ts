// Where the App keeps the repositories that wait for their labels or welcome issue.

/** Calls are synchronous and throw if they fail. A write is durable before the next to GitHub. */
export interface WelcomeStore {
  /** JSON, one for each repository that waits. */
  waiting(): readonly string[];
  /** Adds or replaces each, all at once. A repository that was welcomed is left out. */
  put(all: readonly (readonly [repository: number, json: string])[]): void;
  /** It waits no more. Of one that was welcomed, the id is kept for good. */
  end(repository: number, isWelcomed: boolean): void;
}
