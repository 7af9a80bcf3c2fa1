// Makes the metrics from their table, and records values only under the labels that it allows.
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from "prom-client";
import { table, type Row } from "./table.ts";

type Table = typeof table;
type Labels = Readonly<Record<string, string>>;
type LabelsOf<N extends keyof Table> = Readonly<Record<keyof Table[N]["labels"], string>>;

export interface Meter {
  /**
   * Adds to a counter or a gauge, or observes a value in a histogram. A label's value that the
   * table does not list becomes `other`.
   */
  readonly add: <N extends keyof Table>(name: N, labels: LabelsOf<N>, value?: number) => void;
  /** Clears the gauges, lets `fill` add to them, and returns all metrics in the text format. */
  text(fill: () => void): Promise<string>;
}

export function openMeter(): Meter {
  const registry = new Registry();
  const rows = Object.entries<Row>(table);
  const metrics = new Map(rows.map(([name, row]) => [name, made(name, row, registry)]));
  return {
    add: (name, labels, value = 1) => metrics.get(name)?.add(labels, value),
    async text(fill) {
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

function made(name: string, row: Row, registry: Registry): Metric {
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
  const closed = (labels: Labels): Labels => {
    const wrong = lists.find(({ label, allowed }) => allowed?.has(labels[label] ?? "") === false);
    if (!wrong) return labels;
    wrong.allowed?.add("other");
    return closed({ ...labels, [wrong.label]: "other" });
  };
  if (row.type === "histogram") {
    const histogram = new Histogram({ ...about, buckets: [...(row.buckets ?? [])] });
    return { add: (labels, value) => histogram.observe(closed(labels), value) };
  }
  if (row.type === "counter") {
    const counter = new Counter(about);
    // `increase` misses the first event of a series that did not start at zero.
    for (const labels of combinations(row)) counter.inc(labels, 0);
    return { add: (labels, value) => counter.inc(closed(labels), value) };
  }
  const gauge = new Gauge(about);
  return {
    add: (labels, value) => gauge.inc(closed(labels), value),
    clear() {
      gauge.reset();
      // Without labels, `reset` leaves a zero, which would claim to be a measurement.
      gauge.remove({});
    },
  };
}

/** Empty where the values of a label are not listed. */
const combinations = ({ labels }: Row): readonly Labels[] =>
  Object.entries(labels).reduce<readonly Labels[]>(
    (all, [label, values]) =>
      all.flatMap((one) => (values ?? []).map((value) => ({ ...one, [label]: value }))),
    [{}],
  );
