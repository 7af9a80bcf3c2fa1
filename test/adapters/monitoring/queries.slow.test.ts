// Alerts and the Grafana dashboard ask only for what exists, and each alert is explained.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { top } from "../../tidy/source.ts";
import { read } from "../../titles.ts";
import { alerts, hasPrometheus, metricsIn, needsPrometheus, targets } from "./queries.ts";
import { rowOf, rows } from "./scrapes.ts";

/** From Prometheus and from Node; the test with a real Prometheus finds them. */
const standard = ["up", "process_resident_memory_bytes", "nodejs_eventloop_lag_p99_seconds"];

const queries = [
  ...alerts.map(({ expr, annotations }) => ({ expr, text: annotations.summary })),
  ...targets.map(({ expr, legendFormat }) => ({ expr, text: legendFormat })),
];

function labelsOf(metric: string): readonly string[] {
  const bucket = metric.endsWith("_bucket") ? ["le"] : [];
  return ["job", "instance", ...bucket, ...Object.keys(rowOf(metric)?.labels ?? {})];
}

function unknownIn({ expr, text }: (typeof queries)[number]): readonly string[] {
  const metrics = metricsIn(expr);
  const grouped = expr.match(/(?<=\b(?:by|on) \()[^)]+/g)?.flatMap((one) => one.split(", ")) ?? [];
  const shown = text.match(/(?<=\{\{(?: \$labels\.)?)\w+/g) ?? [];
  const matched = [...expr.matchAll(/(\w+)\{([^}]*)\}/g)].flatMap(([, metric = "", list = ""]) =>
    [...list.matchAll(/(\w+)[=!~]+"([^"]*)"/g)].flatMap(([, label = "", values = ""]) => {
      if (!labelsOf(metric).includes(label)) return [label];
      const allowed = rowOf(metric)?.labels[label];
      return values.split("|").filter((value) => allowed?.includes(value) === false);
    }),
  );
  return [
    ...metrics.filter((name) => !rowOf(name) && !standard.includes(name)),
    ...[...grouped, ...shown].filter((label) => !metrics.flatMap(labelsOf).includes(label)),
    ...matched,
  ];
}

describe("the queries", () => {
  it("name only metrics, labels and values that exist", () => {
    expect(queries.filter(({ expr }) => metricsIn(expr).length === 0)).toEqual([]);
    expect(queries.flatMap(unknownIn)).toEqual([]);
    const wrong = 'sum by (run) (quorum_runs{phase="lost", unit="1"}) + quorum_jogs';
    expect(unknownIn({ expr: wrong, text: "{{issue}}" })).toEqual(
      "quorum_jogs run issue lost unit".split(" "),
    );
  });

  it("show every metric in Grafana", () => {
    const shown = targets.flatMap(({ expr }) => metricsIn(expr).map(rowOf));
    expect(Object.keys(rows).filter((name) => !shown.includes(rows[name]))).toEqual([]);
  });

  it("never add up a gauge that every process reports", () => {
    const added = queries.filter(({ expr }) =>
      metricsIn(expr.replace(/\bmax(?: by \([^)]+\) )?\(\w+/g, "")).some(
        (name) => rowOf(name)?.type === "shared",
      ),
    );
    expect(added).toEqual([]);
  });
});

describe("the alerts", () => {
  it("each link to their section of the manual, which has no others", () => {
    const runbook = read("docs/monitoring.md").split("\n## Alerts\n")[1] ?? "";
    expect(runbook.match(/(?<=^### )\w+(?=\n\n.{40})/gm)).toEqual(alerts.map((one) => one.alert));
    for (const { alert, annotations } of alerts) {
      expect(annotations.runbook).toBe(`docs/monitoring.md#${alert.toLowerCase()}`);
    }
  });

  it("each have a case in which they fire, and one in which they are quiet", () => {
    const one = z.object({ alertname: z.string(), exp_alerts: z.array(z.unknown()) });
    const cases = z
      .object({ tests: z.array(z.object({ alert_rule_test: z.array(one) })) })
      .parse(parse(read("deploy/prometheus/alerts.test.yml")))
      .tests.flatMap((test) => test.alert_rule_test)
      .map(({ alertname, exp_alerts }) => `${alertname} ${exp_alerts.length > 0}`);
    expect(cases).toEqual(alerts.flatMap(({ alert }) => [`${alert} true`, `${alert} false`]));
  });
});

it.skipIf(!hasPrometheus).each([
  ["check", "alerts.yml"],
  ["test", "alerts.test.yml"],
])(`promtool %s rules accepts %s${needsPrometheus}`, (verb, file) => {
  const options = { cwd: join(top, "deploy/prometheus"), encoding: "utf8" } as const;
  expect(execFileSync("promtool", [verb, "rules", file], options)).toContain("SUCCESS");
});
