// The repositories that this process works on, where several processes divide them.

export interface Share {
  /**
   * Does the job if this process owns the repository, and keeps the repository until it is done.
   * @param repository 0 for work that is done once for the whole app.
   */
  ifOwned(repository: number, job: () => Promise<void>): Promise<void>;
  /** Tells the other processes that the app was installed, removed, suspended or unsuspended. */
  announce(installation: number, gone: boolean): void;
}

/** The share of a process that is alone. */
export const everything: Share = { ifOwned: (_, job) => job(), announce: () => {} };
