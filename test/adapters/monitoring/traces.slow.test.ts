// Traces as a collector receives them, and the variables that turn them on.
import { context, SpanKind, SpanStatusCode, trace } from "@opentelemetry/api";
import { OTLPTraceExporter } from "@opentelemetry/exporter-trace-otlp-http";
import { SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace";
import { describe, expect, it } from "vitest";
import { traceIdOf } from "../../../src/adapters/monitoring/observer.ts";
import { openExporter } from "../../../src/adapters/monitoring/otlp.ts";
import { readTraces } from "../../../src/adapters/monitoring/trace-settings.ts";
import { openTraces, type Traces } from "../../../src/adapters/monitoring/traces.ts";
import { redact } from "../../../src/engine/secrets.ts";
import { openLog } from "../../../src/service/log.ts";
import { minute, stage, type Play } from "../../engine/stage.ts";
import { until } from "../../until.ts";
import { openCollector } from "./collector.ts";

const silent = openLog("silent", null);
type Variables = Record<string, string>;

function settingsOf(url: string, env: Variables = {}) {
  const read = readTraces({ OTEL_EXPORTER_OTLP_ENDPOINT: url, ...env });
  if (!read.ok || !read.value) throw new Error("traces are off");
  return read.value;
}

async function traced(play: Play, env: Variables = {}) {
  const collector = await openCollector();
  const processes: Traces[] = [];
  const s = stage({
    ...play,
    observer() {
      const traces = openTraces(settingsOf(collector.url, env), silent);
      processes.push(traces);
      return traces;
    },
  });
  await s.play(60 * minute);
  // A run's own span is sent when it ends.
  void s.engine().tell(s.started.run, { kind: "failed", at: s.time.now(), because: "its text" });
  await s.play();
  await Promise.all(processes.map((one) => one.close()));
  return { s, collector, processes };
}

/** The run halts in its second unit. */
/** The second unit's agents fail once the first unit is merged. */
function failingLast(): Play {
  const { promise: merged, resolve } = Promise.withResolvers<void>();
  return {
    repository: (usual) => ({ ...usual, merge: (pass) => usual.merge(pass).finally(resolve) }),
    agents: (agents) => ({
      ...agents,
      sample: (action, place, call) =>
        action.unit === 1
          ? merged.then(() => Promise.reject(new Error("its text")))
          : agents.sample(action, place, call),
    }),
  };
}

describe("a run's trace", () => {
  it("is one tree over all processes that worked on it", async () => {
    const dies: Play["dies"] = (n) => (n === 60 ? "before" : null);
    const { s, collector, processes } = await traced({ ...failingLast(), dies });
    expect(processes).toHaveLength(2);
    const [spans, paths] = [collector.spans(), collector.paths()];
    expect(new Set(spans.map((one) => one.traceId))).toEqual(new Set([traceIdOf(s.started.run)]));
    expect(paths).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^run > sample > chat \w/),
        expect.stringMatching(/^run > unit > sample > chat \w/),
        "run > unit > verify > sandbox run",
        "run > unit > merge",
      ]),
    );
    const own = spans.filter(({ name }) => name === "run" || name === "unit");
    expect(own.map((one) => [one.name, one.attributes["quorum.outcome"], one.status.code])).toEqual(
      [
        ["unit", "merged", 0],
        ["unit", "unfinished", 0],
        ["run", "failed", 2],
      ],
    );
    expect(JSON.stringify(collector.requests)).not.toContain("its text");
  });

  it("is left out as a whole by the sampler", async () => {
    const sampler = { OTEL_TRACES_SAMPLER: "traceidratio", OTEL_TRACES_SAMPLER_ARG: "0" };
    expect((await traced(failingLast(), sampler)).collector.requests).toEqual([]);
  });
});

describe("the exporter", () => {
  const attributes = { text: "a", whole: 3, part: 0.5, list: ["b"], "error.type": "failed" };
  const ids = { traceId: "a".repeat(32), spanId: "b".repeat(16), parentSpanId: "c".repeat(16) };
  const [start, end] = [1_700_000_000_001, 1_700_000_000_250];
  const span = { ...ids, name: "chat m", isClient: true, start, end, attributes };

  it("encodes a span as OpenTelemetry's own exporter does", async () => {
    const [ours, theirs] = [await openCollector(), await openCollector()];
    const exporter = openExporter(settingsOf(ours.url), {}, silent);
    exporter.add(span);
    await exporter.close();
    const official = new OTLPTraceExporter({ url: `${theirs.url}/v1/traces` });
    const provider = new TracerProvider({
      spanProcessors: [new SimpleSpanProcessor({ exporter: official })],
      idGenerator: { generateTraceId: () => ids.traceId, generateSpanId: () => ids.spanId },
    });
    const parent = { traceId: ids.traceId, spanId: ids.parentSpanId, traceFlags: 1 };
    const options = { kind: SpanKind.CLIENT, startTime: new Date(start), attributes };
    provider
      .getTracer("quorum")
      .startSpan("chat m", options, trace.setSpanContext(context.active(), parent))
      .setStatus({ code: SpanStatusCode.ERROR })
      .end(new Date(end));
    await provider.forceFlush().then(() => provider.shutdown());
    const [sent, expected] = [ours, theirs].map(({ requests }) => {
      const [first] = JSON.parse(requests[0]?.body ?? "").resourceSpans;
      return first.scopeSpans[0].spans[0];
    });
    expect(expected).toMatchObject(sent);
    expect(ours.spans()).toEqual(theirs.spans().map((one) => ({ ...one, resource: {} })));
    expect(ours.requests).toMatchObject([
      { url: "/v1/traces", headers: { "content-type": "application/json" } },
    ]);
  });

  it.each([
    [503, 2],
    [400, 0],
  ])("after status %i warns once, and delivers %i of the spans that waited", async (status, n) => {
    const collector = await openCollector((nth) => (nth <= 2 ? status : 200));
    const warned: string[] = [];
    const log = { ...silent, warn: (_: unknown, text: string) => void warned.push(text) };
    const env = { OTEL_BSP_SCHEDULE_DELAY: "5", OTEL_BSP_MAX_QUEUE_SIZE: "2" };
    const exporter = openExporter(settingsOf(collector.url, env), {}, log);
    for (const name of ["a", "b", "dropped"]) exporter.add({ ...span, name });
    await until("it was sent", () => collector.requests.length >= (n === 0 ? 1 : 3));
    await exporter.close();
    expect(collector.spans()).toHaveLength(n);
    expect(warned).toEqual([
      "spans were dropped: their queue was full",
      "traces cannot be exported",
    ]);
  });
});

describe("the variables", () => {
  const endpoint = { OTEL_EXPORTER_OTLP_ENDPOINT: "https://example.com/otlp/" };

  it.each([
    {},
    { OTEL_SERVICE_NAME: "a" },
    { ...endpoint, OTEL_SDK_DISABLED: "TRUE" },
    { ...endpoint, OTEL_TRACES_EXPORTER: "none" },
  ])("leave traces off: %j", (env) => expect(readTraces(env)).toEqual({ ok: true, value: null }));

  it("are read as the specification says, and headers become secrets", () => {
    const read = settingsOf(endpoint.OTEL_EXPORTER_OTLP_ENDPOINT, {
      OTEL_EXPORTER_OTLP_HEADERS: "ignored=1",
      OTEL_EXPORTER_OTLP_TRACES_HEADERS: "x-key=k%2Cq7Zr02mWx81LpA==, b = 2",
      OTEL_RESOURCE_ATTRIBUTES: "service.name=a,zone=eu",
      OTEL_SERVICE_NAME: "b",
      OTEL_TRACES_SAMPLER: "parentbased_traceidratio",
      OTEL_TRACES_SAMPLER_ARG: "0.25",
    });
    expect(read).toMatchObject({ url: "https://example.com/otlp/v1/traces", share: 0.25 });
    expect(read.headers).toEqual({ "x-key": "k,q7Zr02mWx81LpA==", b: "2" });
    expect(read.resource).toEqual({ "service.name": "b", zone: "eu" });
    expect(redact("k,q7Zr02mWx81LpA==")).toBe("[redacted]");
    const own = { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: "https://example.com/own" };
    expect(settingsOf("", own).url).toBe("https://example.com/own");
  });

  it.each([
    ["OTEL_EXPORTER_OTLP_ENDPOINT", "collector:4318"],
    ["OTEL_EXPORTER_OTLP_ENDPOINT", "https://user:word@example.com"],
    ["OTEL_EXPORTER_OTLP_PROTOCOL", "grpc"],
    ["OTEL_EXPORTER_OTLP_HEADERS", "a=%zz"],
    ["OTEL_EXPORTER_OTLP_TIMEOUT", "1s"],
    ["OTEL_TRACES_EXPORTER", "zipkin"],
    ["OTEL_TRACES_SAMPLER", "jaeger_remote"],
  ])("name a wrong %s without showing %s", (name, value) => {
    const read = readTraces({ ...endpoint, [name]: value });
    expect(read).toEqual({ ok: false, error: [expect.stringContaining(`${name} `)] });
    expect(JSON.stringify(read)).not.toContain(value);
  });
});
