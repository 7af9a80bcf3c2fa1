// A whole run on a web process and a worker, as Prometheus, a collector and the log see it.
import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { openGithub } from "../../../lab/cluster/github.ts";
import { openModelServer } from "../../../lab/cluster/model.ts";
import { freePort } from "../../../lab/cluster/ports.ts";
import { events } from "../../../src/adapters/github/app-manifest.ts";
import { version } from "../../../src/adapters/monitoring/observer.ts";
import { started, tearDown } from "../../cli/verbs/app.ts";
import { quickPace } from "../../service/quick.ts";
import { until } from "../../until.ts";
import { connect, hasPostgres, needsPostgres, usePostgres } from "../postgres/stage.ts";
import { openCollector } from "./collector.ts";
import { startPrometheus } from "./prometheus.ts";
import { alerts, hasPrometheus, metricsIn, needsPrometheus, targets } from "./queries.ts";
import { rowOf, seriesIn } from "./scrapes.ts";

afterEach(tearDown);
const postgres = usePostgres();
const collectorKey = "Zq4mX81tPw07LcV3nB65";

async function stage() {
  const folder = mkdtempSync(join(tmpdir(), "quorum-monitoring-"));
  // Under root, sandbox jobs run as other users.
  chmodSync(folder, 0o711);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const atEnd = (close: () => unknown) =>
    onTestFinished(async () => {
      await close();
    });
  const port = await freePort();
  const github = await openGithub({ folder, stop: new AbortController().signal, atEnd }, 1, port);
  const model = await openModelServer(0, () => {});
  atEnd(model.close);
  const collector = await openCollector();
  const env = {
    ...github.variables,
    ...quickPace,
    GITHUB_API_URL: github.forge.url,
    QUORUM_DATABASE_URL: await postgres.create(),
    QUORUM_WRITE_SPACING_MS: "0",
    OPENAI_BASE_URL: model.url,
    QUORUM_MODEL: "m",
    QUORUM_METRICS_PORT: "0",
    LOG_FORMAT: "ecs",
    LOG_LEVEL: "debug",
    OTEL_EXPORTER_OTLP_ENDPOINT: collector.url,
    OTEL_EXPORTER_OTLP_HEADERS: `x-key=${collectorKey}`,
  };
  async function start(role: string, PORT: number) {
    const own = { QUORUM_ROLE: role, PORT: String(PORT), QUORUM_DATA: join(folder, role) };
    const app = started({ ...env, ...own });
    await app.listens;
    return { ...app, metrics: /"metrics":"([^"]+)"/.exec(app.said())?.[1] ?? "" };
  }
  const [web, worker] = await Promise.all([start("web", port), start("worker", 0)]);
  return { db: await connect(env.QUORUM_DATABASE_URL), github, model, collector, web, worker };
}

type Stage = Awaited<ReturnType<typeof stage>>;

const unlisted: Readonly<Record<string, (value: string) => boolean>> = {
  event: (value) => [...events, "other"].includes(value),
  le: (value) => /^(?:[\d.]+|\+Inf)$/.test(value),
  method: (value) => ["GET", "POST", "PUT", "PATCH", "DELETE"].includes(value),
  model: (value) => value === "m",
  resource: (value) => ["core", "graphql"].includes(value),
  role: (value) => ["web", "worker"].includes(value),
  status: (value) => /^(?:[1-5]\d\d|none)$/.test(value),
  version: (value) => value === version,
};

async function expectCleanScrape(url: string): Promise<void> {
  const text = await (await fetch(url)).text();
  expect(execFileSync("promtool", ["check", "metrics"], { input: text }).toString()).toBe("");
  const open = seriesIn(text).filter(({ name, labels }) =>
    Object.entries(labels).some(
      ([label, value]) =>
        !(rowOf(name)?.labels[label]?.includes(value) ?? unlisted[label]?.(value)),
    ),
  );
  expect(open).toEqual([]);
}

function expectOneTrace({ collector, model }: Stage): string {
  const [spans, paths] = [collector.spans(), collector.paths()];
  expect(paths.filter((path) => !path.startsWith("run"))).toEqual([]);
  expect(paths).toEqual(
    expect.arrayContaining([
      "run > sample > chat m",
      "run > unit > sample > chat m",
      "run > unit > verify > sandbox run",
      "run > unit > open > GitHub POST pulls",
    ]),
  );
  const tokens = spans
    .flatMap(({ attributes: one }) => [
      one["gen_ai.usage.input_tokens"],
      one["gen_ai.usage.output_tokens"],
    ])
    .reduce((sum: number, count) => sum + Number(count ?? 0), 0);
  expect(tokens).toBe(model.calls.reduce((sum, call) => sum + call.tokens, 0));
  // The function that the issue asks for is in its title, every prompt and every answer.
  expect(JSON.stringify(collector.requests)).not.toMatch(/\badd1\b/i);
  expect(collector.requests[0]?.headers).toMatchObject({ "x-key": collectorKey });
  const [traceId = "", ...others] = new Set(spans.map((one) => one.traceId));
  expect(others).toEqual([]);
  return traceId;
}

function expectEcs(said: string, role: string): void {
  for (const line of said.trimEnd().split("\n")) {
    expect(JSON.parse(line)).toMatchObject({
      "@timestamp": expect.any(String),
      "log.level": expect.any(String),
      message: expect.any(String),
      "service.node.roles": [role],
    });
  }
}

const needs = needsPostgres || needsPrometheus;

describe.skipIf(!hasPostgres || !hasPrometheus)(`a run on two processes${needs}`, () => {
  it("shows in Prometheus, in one trace and in the log", async () => {
    const s = await stage();
    const { github, web, worker } = s;
    const ask = await startPrometheus({
      "quorum-web": web.metrics,
      "quorum-worker": worker.metrics,
    });
    const shows = (query: string) => until(query, async () => (await ask(query)).length > 0);
    await github.openIssue();
    await until("the run is done", async () => (await github.attend()) === 1);
    await shows("count(quorum_workers == 1 and quorum_shards_unowned == 0) == 2");
    await shows('sum(quorum_run_transitions_total{phase="done"}) == 1');
    await shows(`sum(quorum_model_calls_total{outcome="answered"}) == ${s.model.calls.length}`);
    for (const { metrics } of [web, worker]) await expectCleanScrape(metrics);
    const queries = [...targets, ...alerts].map(({ expr }) => expr.replace(/\$__\w+/g, "1m"));
    for (const query of queries) await ask(query);
    for (const name of new Set(queries.flatMap(metricsIn))) await shows(name);

    await s.db.query("delete from quorum.worker");
    await shows("sum(quorum_leases_lost_total) >= 1");
    await (await postgres.server()).crash();
    await shows('ALERTS{alertname="QuorumDatabaseDown"}');
    await (await postgres.server()).start();
    await shows("min(quorum_database_up) == 1");
    expect(await worker.stop()).toBe(0);
    await shows('ALERTS{alertname="QuorumShardsUnowned"}');
    expect(await web.stop()).toBe(0);

    expect(worker.said()).toContain(`"trace.id":"${expectOneTrace(s)}"`);
    expect(worker.said()).toContain('"log.logger":"probot"');
    expectEcs(web.said(), "web");
    expectEcs(worker.said(), "worker");
  }, 600_000);
});
