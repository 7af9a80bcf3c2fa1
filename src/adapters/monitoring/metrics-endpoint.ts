// The App's Prometheus metrics: what counts them, and the handler that serves them.
import { statfs } from "node:fs/promises";
import type { RequestListener } from "node:http";
import type { RunSnapshot } from "../../core/run/snapshot.ts";
import type { Inbox } from "../../engine/inbox.ts";
import type { Log } from "../../engine/log.ts";
import type { Ports } from "../../engine/ports.ts";
import {
  countArrivals,
  countEvents,
  countHandling,
  countPorts,
  countRequests,
} from "./counting.ts";
import { metricDefinitions, openMeter, type Meter } from "./metric-definitions.ts";
import { version } from "./observer.ts";

/** What the gauges are read from, at each scrape. */
interface Sources {
  /** The open runs that this process owns. */
  runs(): readonly RunSnapshot[];
  readonly inbox: Pick<Inbox, "figures">;
  readonly hasSandbox: boolean;
  /** Only on PostgreSQL. */
  readonly census?: () => Promise<Census>;
}

/** What the database says of all workers. */
export interface Census {
  readonly workers: number;
  readonly shardsUnowned: number;
  readonly jobs: readonly {
    readonly queue: string;
    readonly waiting: number;
    readonly running: number;
  }[];
}

interface ProcessInfo {
  readonly role?: string;
  readonly data: string;
}

export type Metrics = ReturnType<typeof makeMetrics>;

/** Prometheus gives a scrape 10 s by default. */
const patienceMs = 3000;
const contentType = "text/plain; version=0.0.4; charset=utf-8";

export function makeMetrics() {
  const meter = openMeter();
  const { add } = meter;
  const requests = countRequests(meter);
  let hadRoom = true;

  async function scrape(sources: Sources, { role = "all", data }: ProcessInfo): Promise<string> {
    const [disk, inbox, census] = await Promise.all([
      readInTime(() => statfs(data)),
      readInTime(() => sources.inbox.figures()),
      sources.census && readInTime(sources.census),
    ]);
    return await meter.text(() => {
      add("quorum_build_info", { version, role });
      if (role !== "web") add("quorum_sandbox_available", {}, Number(sources.hasSandbox));
      if (disk) add("quorum_disk_free_bytes", {}, disk.bavail * disk.bsize);
      if (disk) add("quorum_disk_size_bytes", {}, disk.blocks * disk.bsize);
      add("quorum_storage_low", {}, Number(!hadRoom));
      for (const [state, count] of Object.entries(inbox ?? {})) {
        add("quorum_inbox_webhooks", { state }, count);
      }
      if (census !== undefined) fillCensus(meter, census);
      fillRuns(meter, sources.runs());
      requests.fillGauges();
    });
  }

  const counted =
    (log: Log, level: "warn" | "error"): Log["warn"] =>
    (fields, message) => {
      add("quorum_log_messages_total", { level });
      log[level](fields, message);
    };

  return {
    watch: countEvents(meter),
    ports: (ports: Ports, models: readonly string[]) => countPorts(meter, ports, models),
    fetch: requests.fetch,
    /** These return what they are given, counting its use. */
    log: (log: Log): Log => ({ ...log, warn: counted(log, "warn"), error: counted(log, "error") }),
    arrivals: (inbox: Pick<Inbox, "put">, events: readonly string[]) =>
      countArrivals(meter, inbox, events),
    handling: (inbox: Inbox) => countHandling(meter, inbox),
    room: (hasRoom: () => Promise<boolean>) => async () => (hadRoom = await hasRoom()),
    leaseLost: () => add("quorum_leases_lost_total", {}),
    /** Answers `/metrics`, with Node's standard metrics as well. */
    handler:
      (sources: Sources, about: ProcessInfo): RequestListener =>
      ({ url }, response) => {
        if (url?.split("?")[0] !== "/metrics") return void response.writeHead(404).end();
        scrape(sources, about).then(
          (text) => response.writeHead(200, { "content-type": contentType }).end(text),
          () => response.writeHead(500).end(),
        );
      },
  };
}

/** Null if it fails or takes too long: the other metrics are needed most during an outage. */
async function readInTime<T>(read: () => T | Promise<T>): Promise<T | null> {
  const late = Promise.withResolvers<null>();
  const timer = setTimeout(late.resolve, patienceMs, null);
  try {
    return await Promise.race([read(), late.promise]);
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}

function fillCensus({ add }: Meter, census: Census | null): void {
  add("quorum_database_up", {}, Number(census !== null));
  if (census === null) return;
  add("quorum_workers", {}, census.workers);
  add("quorum_shards_unowned", {}, census.shardsUnowned);
  for (const queue of metricDefinitions.quorum_jobs.labels.queue) {
    const jobs = census.jobs.find((one) => one.queue === queue);
    add("quorum_jobs", { queue, state: "waiting" }, jobs?.waiting ?? 0);
    add("quorum_jobs", { queue, state: "running" }, jobs?.running ?? 0);
  }
}

function fillRuns({ add }: Meter, runs: readonly RunSnapshot[]): void {
  for (const name of ["quorum_runs", "quorum_units"] as const) {
    for (const phase of metricDefinitions[name].labels.phase) add(name, { phase }, 0);
  }
  for (const [phase, all] of Map.groupBy(runs, (run) => run.phase)) {
    add("quorum_runs", { phase }, all.length);
    if (phase === "stopped" || phase === "failed") continue;
    for (const unit of all.flatMap((run) => run.unitPhases)) add("quorum_units", { phase: unit });
  }
}
