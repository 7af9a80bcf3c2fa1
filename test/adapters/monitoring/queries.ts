// The queries of the alerts and of the Grafana dashboard, and the programs that check them.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { read } from "../../titles.ts";

const isInstalled = (program: string): boolean =>
  (process.env["PATH"] ?? "").split(delimiter).some((one) => existsSync(join(one, program)));

export const hasPrometheus = ["prometheus", "promtool"].every(isInstalled);
export const needsPrometheus = hasPrometheus ? "" : " (skipped: Prometheus is not installed)";

const annotations = z.object({ summary: z.string(), runbook: z.string() });
const rule = z.object({ alert: z.string(), expr: z.string(), annotations });

export const alerts = z
  .object({ groups: z.array(z.object({ rules: z.array(rule) })) })
  .parse(parse(read("deploy/prometheus/alerts.yml")))
  .groups.flatMap(({ rules }) => rules);

const target = z.object({ expr: z.string(), legendFormat: z.string().default("") });

export const targets = z
  .object({ panels: z.array(z.object({ targets: z.array(target).default([]) })) })
  .parse(JSON.parse(read("deploy/grafana/quorum.json")))
  .panels.flatMap((panel) => panel.targets);

export const metricsIn = (expr: string): readonly string[] =>
  expr.replace(/"[^"]*"/g, "").match(/\b(?:[a-z]+_\w+|up)\b(?!\()/g) ?? [];
