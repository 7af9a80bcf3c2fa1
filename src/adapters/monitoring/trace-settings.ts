// The standard OTEL_* variables that Quorum reads. This is all that is loaded while traces are off.
// Source: OpenTelemetry specification, "Environment Variable Specification" and "OTLP Exporter".
import { complaintsOn, type Complain } from "../../core/config/variables.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { registerSecrets } from "../../engine/secrets.ts";

export const variables = {
  OTEL_EXPORTER_OTLP_ENDPOINT:
    "URL of an OTLP/HTTP collector, to which `/v1/traces` is added; it turns traces on",
  OTEL_EXPORTER_OTLP_HEADERS: "`name=value,…` for each request, with percent-encoded values",
  OTEL_EXPORTER_OTLP_PROTOCOL: "`http/json` or `http/protobuf`; Quorum sends JSON for both",
  OTEL_EXPORTER_OTLP_TIMEOUT: "milliseconds that one request may take; default 10000",
  OTEL_TRACES_EXPORTER:
    "`none` turns traces off; `otlp` turns them on, by default for http://localhost:4318",
  OTEL_SDK_DISABLED: "`true` turns traces off",
  OTEL_SERVICE_NAME: "name of the service in traces; default quorum",
  OTEL_RESOURCE_ATTRIBUTES: "`name=value,…` that describe the process",
  OTEL_TRACES_SAMPLER:
    "`always_on`, the default, `always_off` or `traceidratio`, each also with `parentbased_`",
  OTEL_TRACES_SAMPLER_ARG: "for `traceidratio`, the share of runs that are traced, 0 to 1",
  OTEL_BSP_SCHEDULE_DELAY: "milliseconds between two exports; default 5000",
  OTEL_BSP_MAX_QUEUE_SIZE: "spans that may wait, beyond which new ones are dropped; default 2048",
} as const;

export interface TraceSettings {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly resource: Readonly<Record<string, string>>;
  /** Of the runs, 0 to 1. */
  readonly share: number;
  readonly timeoutMs: number;
  readonly delayMs: number;
  readonly spansMax: number;
}

type Name = keyof typeof variables;
type Environment = Readonly<Record<string, string | undefined>>;

interface Reader {
  readonly text: (name: Name) => string;
  readonly complain: Complain<typeof variables>;
}

/** @returns null when traces are off; for mistakes, a sentence each, which never shows a value. */
export function readTraces(env: Environment): Result<TraceSettings | null, readonly string[]> {
  const { mistakes, complain } = complaintsOn(variables);
  const ofTraces = (name: Name) => env[name.replace("_OTLP_", "_OTLP_TRACES_")]?.trim();
  const text = (name: Name): string => ofTraces(name) || env[name]?.trim() || "";
  const [endpoint, exporter] = [text("OTEL_EXPORTER_OTLP_ENDPOINT"), text("OTEL_TRACES_EXPORTER")];
  const isDisabled = text("OTEL_SDK_DISABLED").toLowerCase() === "true" || exporter === "none";
  if (isDisabled || !(endpoint || exporter)) return ok(null);
  if (exporter && exporter !== "otlp") complain("OTEL_TRACES_EXPORTER", "is not supported");
  if (!["", "http/json", "http/protobuf"].includes(text("OTEL_EXPORTER_OTLP_PROTOCOL"))) {
    complain("OTEL_EXPORTER_OTLP_PROTOCOL", "is not supported");
  }
  const base = (endpoint || "http://localhost:4318").replace(/\/$/, "");
  const url = URL.parse(ofTraces("OTEL_EXPORTER_OTLP_ENDPOINT") || `${base}/v1/traces`);
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password) {
    complain("OTEL_EXPORTER_OTLP_ENDPOINT", "must be an HTTP URL without credentials");
  }
  const reader = { text, complain };
  const service = text("OTEL_SERVICE_NAME");
  const settings = {
    url: url?.href ?? "",
    headers: readPairs(reader, "OTEL_EXPORTER_OTLP_HEADERS"),
    resource: {
      ...readPairs(reader, "OTEL_RESOURCE_ATTRIBUTES"),
      ...(service && { "service.name": service }),
    },
    share: readShare(reader),
    timeoutMs: readCount(reader, "OTEL_EXPORTER_OTLP_TIMEOUT", 10_000),
    delayMs: readCount(reader, "OTEL_BSP_SCHEDULE_DELAY", 5000),
    spansMax: readCount(reader, "OTEL_BSP_MAX_QUEUE_SIZE", 2048),
  };
  registerSecrets(Object.values(settings.headers));
  return mistakes.length > 0 ? no(mistakes) : ok(settings);
}

function readPairs({ text, complain }: Reader, name: Name): Record<string, string> {
  const pairs: Record<string, string> = {};
  try {
    for (const pair of text(name).split(",")) {
      if (pair.trim() === "") continue;
      const [key = "", ...value] = pair.split("=");
      if (key.trim() === "" || value.length === 0) throw new Error("no pair");
      pairs[key.trim()] = decodeURIComponent(value.join("=").trim());
    }
  } catch {
    complain(name, "is no list of names and values");
  }
  return pairs;
}

function readCount({ text, complain }: Reader, name: Name, standard: number): number {
  const count = text(name) || String(standard);
  if (!/^[1-9]\d{0,8}$/.test(count)) complain(name, "is no positive whole number");
  return Number(count);
}

/** A run has no parent from outside, so `parentbased_` changes nothing. */
function readShare({ text, complain }: Reader): number {
  const sampler = text("OTEL_TRACES_SAMPLER").replace(/^parentbased_/, "") || "always_on";
  if (sampler === "always_on" || sampler === "always_off") return Number(sampler === "always_on");
  if (sampler !== "traceidratio") complain("OTEL_TRACES_SAMPLER", "is not supported");
  const share = Number(text("OTEL_TRACES_SAMPLER_ARG") || "1");
  if (!(share >= 0 && share <= 1)) complain("OTEL_TRACES_SAMPLER_ARG", "is not between 0 and 1");
  return share;
}
