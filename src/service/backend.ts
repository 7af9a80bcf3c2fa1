// What the App's HTTP side needs of its storage and work, on SQLite and on PostgreSQL alike.
import type { DashboardSettings } from "../adapters/dashboard/settings.ts";
import type { GithubSettings } from "../adapters/github/settings.ts";
import type { Census, Metrics } from "../adapters/monitoring/metrics-endpoint.ts";
import type { Traces } from "../adapters/monitoring/traces.ts";
import type { RunSnapshot } from "../core/run/snapshot.ts";
import type { Health } from "../engine/dashboard-ports.ts";
import type { Inbox } from "../engine/inbox.ts";
import type { Archive } from "../engine/journal/archive.ts";
import type { Log } from "../engine/log.ts";
import type { ProcessSettings } from "./settings.ts";

/** What every part of the service is given. */
export interface Service {
  readonly github: GithubSettings;
  readonly own: ProcessSettings;
  readonly dashboard?: DashboardSettings;
  readonly log: Log;
  readonly metrics: Metrics;
  /** Null while they are off. */
  readonly traces: Traces | null;
}

export interface Backend {
  readonly inbox: Pick<Inbox, "put" | "figures">;
  readonly archive: Archive;
  readonly health: () => Promise<Health>;
  /** Whether this process runs sandbox jobs. */
  readonly hasSandbox: boolean;
  /** New deliveries are in the inbox. */
  readonly arrived: () => void;
  /** The open runs that this process owns. */
  readonly runs: () => readonly RunSnapshot[];
  /** Only on PostgreSQL. */
  readonly census?: () => Promise<Census>;
  readonly isReady: () => boolean;
  /** Resumes the runs, then handles the deliveries. */
  start(): void;
  /** Ends all work and closes the storage. @param closed resolves when no request is open. */
  stop(closed: Promise<unknown>): Promise<void>;
}
