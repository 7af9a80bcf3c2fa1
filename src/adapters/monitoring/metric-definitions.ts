// Every Prometheus metric, with the values that its labels can take, and the meter that records
// them. No label holds an id.
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from "prom-client";
import { redFlags } from "../../core/red-flags/table.ts";
import { actions } from "../../core/run/action.ts";

export interface MetricRow {
  /** A `shared` gauge describes the database, so that every process reports the same value. */
  readonly type: "counter" | "gauge" | "shared" | "histogram";
  readonly help: string;
  /** Null where the values come from the settings, from app.yml or from HTTP. */
  readonly labels: Readonly<Record<string, readonly string[] | null>>;
  /** Upper bounds, in seconds. */
  readonly buckets?: readonly number[];
}

const row =
  <T extends MetricRow["type"]>(type: T, buckets: readonly number[] = []) =>
  <const L extends MetricRow["labels"]>(help: string, labels: L) => ({
    type,
    help,
    labels,
    buckets,
  });

const [counter, gauge, shared] = [row("counter"), row("gauge"), row("shared")];
const short = row("histogram", [0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 10, 30]);
const long = row("histogram", [0.1, 0.5, 1, 2.5, 5, 10, 30, 60, 120, 300, 900, 3600]);

const runPhase =
  "waiting briefing approval units closing review checking blocked stopped done failed".split(" ");
const activePhase = ["child", "voting", "elected", "briefing", "blocked"];
const role = "reading brief approval tests code examine vote script review repair amend".split(" ");
const flag = [...redFlags.map(({ id }) => id), "check", "lint"];
/** Prometheus keeps the label `job` for itself. */
const kind = ["run", "prepare"];

export const metricDefinitions = {
  quorum_build_info: gauge("Always 1", { version: null, role: null }),

  quorum_webhooks_total: counter("Stored webhooks", { event: null, outcome: ["new", "duplicate"] }),
  quorum_webhook_lag_seconds: long(
    "Time from a webhook's arrival to the start of its handling",
    {},
  ),
  quorum_webhook_attempts_total: counter("Attempts to handle a webhook", {
    outcome: ["done", "retried", "dead"],
  }),
  quorum_inbox_webhooks: shared("Webhooks that are waiting, or dead after their last retry", {
    state: ["waiting", "dead"],
  }),

  quorum_runs: gauge("Runs that have not ended", { phase: runPhase }),
  quorum_runs_started_total: counter("Started runs, including child runs", {}),
  quorum_run_transitions_total: counter("Runs that entered a phase", { phase: runPhase }),
  quorum_units: gauge("Units in progress", { phase: activePhase }),
  quorum_unit_transitions_total: counter("Units that entered a phase", {
    phase: [...activePhase, "waiting", "merged", "skipped"],
  }),
  quorum_elections_total: counter("Finished elections", { outcome: ["agreed", "no_agreement"] }),
  quorum_samples_total: counter("Finished samples", { role, outcome: ["valid", "spoiled"] }),
  quorum_red_flags_total: counter("Red flags on finished samples; `check` is a failed try", {
    flag,
    effect: ["spoil", "person", "warn"],
  }),
  quorum_verifications_total: counter("Verifications of elected units", {
    verdict: ["passed", "failed", "inconclusive"],
  }),
  quorum_gate_decisions_total: counter("Conclusions of the gate on units' pull requests", {
    conclusion: ["success", "failure", "action_required", "cancelled"],
  }),
  quorum_actions_total: counter("Steps of runs; `blocked` waits for a person or a budget", {
    action: Object.keys(actions),
    outcome: ["done", "retried", "blocked", "aborted", "bug"],
  }),

  quorum_model_calls_total: counter("Model calls", {
    model: null,
    outcome: ["answered", "refused", "failed"],
  }),
  quorum_model_call_seconds: long("Duration of calls, with the wait for a slot", { model: null }),
  quorum_model_tokens_total: counter("Tokens", { model: null, direction: ["input", "output"] }),
  quorum_model_cached_tokens_total: counter("Input tokens that the server had cached", {
    model: null,
  }),
  quorum_model_cost_dollars_total: counter("Cost at the configured prices", { model: null }),

  quorum_github_requests_total: counter("Requests to GitHub; status `none` got no response", {
    method: null,
    status: null,
  }),
  quorum_github_request_seconds: short("Time until GitHub responds", {}),
  quorum_github_rate_limit_remaining: gauge(
    "Requests left for the installation that has the fewest; absent until GitHub reports it",
    { resource: null },
  ),

  quorum_sandbox_available: gauge("1 if the self-test passed at startup; absent in `web`", {}),
  quorum_sandbox_jobs_total: counter("Commands (`run`) and installs (`prepare`) in the sandbox", {
    kind,
    outcome: ["passed", "failed", "limit", "unavailable", "aborted"],
  }),
  quorum_sandbox_job_seconds: long("Duration of jobs, with the wait for a slot", { kind }),

  quorum_journal_flush_seconds: short("Time until appended events are durable", {}),
  quorum_journal_errors_total: counter("Appends and flushes that failed", {}),
  quorum_log_messages_total: counter("Logged warnings and errors, whatever `LOG_LEVEL` is", {
    level: ["warn", "error"],
  }),
  quorum_disk_free_bytes: gauge("Free space on the disk of `QUORUM_DATA`", {}),
  quorum_disk_size_bytes: gauge("Size of that disk", {}),
  quorum_storage_low: gauge("1 while a disk limit refuses new runs", {}),

  quorum_database_up: gauge("PostgreSQL: 1 if it answered this scrape", {}),
  quorum_workers: shared("PostgreSQL: workers that hold a lease", {}),
  quorum_shards_unowned: shared("PostgreSQL: shards of repositories that have no worker", {}),
  quorum_leases_lost_total: counter("PostgreSQL: times that a worker lost its lease", {}),
  quorum_jobs: shared("PostgreSQL: jobs in the queues", {
    queue: ["model", "sandbox"],
    state: ["waiting", "running"],
  }),
} satisfies Record<string, MetricRow>;

// Makes the metrics from their table, and records values only under the labels that it allows.

type Table = typeof metricDefinitions;
type Labels = Readonly<Record<string, string>>;
type LabelsOf<N extends keyof Table> = Readonly<Record<keyof Table[N]["labels"], string>>;

export type Meter = ReturnType<typeof openMeter>;

export function openMeter() {
  const registry = new Registry();
  const rows = Object.entries<MetricRow>(metricDefinitions);
  const metrics = new Map(rows.map(([name, row]) => [name, createMetric(name, row, registry)]));
  return {
    /**
     * Adds to a counter or a gauge, or observes a value in a histogram. A label's value that the
     * table does not list becomes `other`.
     */
    add: <N extends keyof Table>(name: N, labels: LabelsOf<N>, value = 1): void =>
      metrics.get(name)?.add(labels, value),
    /** Clears the gauges, lets `fill` add to them, and returns all metrics in the text format. */
    async text(fill: () => void) {
      // Node's metrics start timers, which a process that nobody scrapes does not need.
      if (!registry.getSingleMetric("nodejs_version_info")) {
        collectDefaultMetrics({ register: registry });
      }
      for (const metric of metrics.values()) metric.clear?.();
      fill();
      // prom-client has gauges whose names end in `_total`, which Prometheus keeps for counters.
      return (await registry.metrics()).replace(
        /^(# TYPE nodejs_\w+_total) gauge$/gm,
        "$1 untyped",
      );
    },
  };
}

interface Metric {
  add(labels: Labels, value: number): void;
  clear?(): void;
}

function createMetric(name: string, row: MetricRow, registry: Registry): Metric {
  const about = {
    name,
    help: row.help,
    labelNames: Object.keys(row.labels),
    registers: [registry],
  };
  const lists = Object.entries(row.labels).map(([label, values]) => ({
    label,
    allowed: values && new Set(values),
  }));
  const restrictLabels = (labels: Labels): Labels => {
    const wrong = lists.find(({ label, allowed }) => allowed?.has(labels[label] ?? "") === false);
    if (!wrong) return labels;
    wrong.allowed?.add("other");
    return restrictLabels({ ...labels, [wrong.label]: "other" });
  };
  if (row.type === "histogram") {
    const histogram = new Histogram({ ...about, buckets: [...(row.buckets ?? [])] });
    return { add: (labels, value) => histogram.observe(restrictLabels(labels), value) };
  }
  if (row.type === "counter") {
    const counter = new Counter(about);
    // `increase` misses the first event of a series that did not start at zero.
    for (const labels of combinations(row)) counter.inc(labels, 0);
    return { add: (labels, value) => counter.inc(restrictLabels(labels), value) };
  }
  const gauge = new Gauge(about);
  return {
    add: (labels, value) => gauge.inc(restrictLabels(labels), value),
    clear() {
      gauge.reset();
      // Without labels, `reset` leaves a zero, which would claim to be a measurement.
      gauge.remove({});
    },
  };
}

/** Empty where the values of a label are not listed. */
const combinations = ({ labels }: MetricRow): readonly Labels[] =>
  Object.entries(labels).reduce<readonly Labels[]>(
    (all, [label, values]) =>
      all.flatMap((one) => (values ?? []).map((value) => ({ ...one, [label]: value }))),
    [{}],
  );
