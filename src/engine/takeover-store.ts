// Where the App keeps what it knows of each repository that it took over from the Action.

/** Calls are synchronous and throw OutsideError. A write is durable before the next to GitHub. */
export interface TakeoverStore {
  /** JSON; null for a repository that was never taken over. */
  read(repository: number): string | null;
  write(repository: number, json: string): void;
}
