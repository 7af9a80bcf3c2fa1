// Reads the text that Prometheus scrapes.
import { onTestFinished } from "vitest";
import {
  metricDefinitions,
  type MetricRow,
} from "../../../src/adapters/monitoring/metric-definitions.ts";
import type { Metrics } from "../../../src/adapters/monitoring/metrics-endpoint.ts";
import { openServer } from "../../../src/service/http-server.ts";

export const rows: Readonly<Record<string, MetricRow>> = metricDefinitions;

/** Also for the series of a histogram. */
export const rowOf = (name: string): MetricRow | undefined =>
  rows[name] ?? [rows[name.replace(/_(?:bucket|sum|count)$/, "")]].find(isHistogram);

const isHistogram = (row: MetricRow | undefined): boolean => row?.type === "histogram";

export function seriesIn(text: string) {
  return [...text.matchAll(/^(quorum_\w+)(?:\{(.*)\})? (\S+)$/gm)].map(
    ([, name = "", list = "", value]) => {
      const pairs = [...list.matchAll(/(\w+)="([^"]*)"/g)];
      const labels = Object.fromEntries(pairs.map(([, label = "", is = ""]) => [label, is]));
      return { name, labels, value: Number(value) };
    },
  );
}

/** The sum of the series that have these labels. */
export const sumOf = (text: string, name: string, labels: Record<string, string> = {}): number =>
  seriesIn(text)
    .filter((one) => one.name === name)
    .filter((one) => Object.entries(labels).every(([label, is]) => one.labels[label] === is))
    .reduce((sum, { value }) => sum + value, 0);

type Sources = Parameters<Metrics["handler"]>[0];

export async function scraped(metrics: Metrics, sources: Partial<Sources> = {}): Promise<string> {
  const inbox = { figures: () => ({ waiting: 0, dead: 0 }) };
  const all = { runs: () => [], inbox, hasSandbox: true, ...sources };
  const server = await openServer(metrics.handler(all, { data: "." }), "127.0.0.1", 0);
  onTestFinished(() => server.close());
  return await (await fetch(`${server.url}/metrics`)).text();
}
