// Where the App keeps what it knows of each repository that it took over from the Action.

/** Every call is synchronous, durable when it returns, and throws OutsideError if it fails. */
export interface TakeoverStore {
  /** JSON; null for a repository that was never taken over. */
  read(repository: number): string | null;
  write(repository: number, json: string): void;
}
