// What the App's HTTP side needs of its storage and work, on SQLite and on PostgreSQL alike.
import type { Inbox } from "../engine/inbox.ts";
import type { Archive } from "../engine/journal/archive.ts";
import type { Log } from "../engine/log.ts";
import type { GithubSettings } from "../github/settings.ts";
import type { Metrics } from "../metrics.ts";
import type { ProcessSettings } from "../settings.ts";

/** What every part of the service is given. */
export interface Service {
  readonly github: GithubSettings;
  readonly own: ProcessSettings;
  readonly log: Log;
  readonly metrics: Metrics;
}

export interface Backend {
  readonly inbox: Pick<Inbox, "put" | "figures">;
  readonly archive: Archive;
  /** Whether this process runs sandbox jobs. */
  readonly hasSandbox: boolean;
  /** New deliveries are in the inbox. */
  readonly arrived: () => void;
  /** The phase of each open run that this process owns. */
  readonly phases: () => readonly string[];
  readonly isReady: () => boolean;
  /** Resumes the runs, then handles the deliveries. */
  start(): void;
  /** Ends all work and closes the storage. @param closed resolves when no request is open. */
  stop(closed: Promise<unknown>): Promise<void>;
}
