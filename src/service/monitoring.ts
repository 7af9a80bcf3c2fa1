// Opens the log, the metrics and, if the OTEL_* variables ask for them, the traces of a process.
import { makeMetrics } from "../adapters/monitoring/metrics-endpoint.ts";
import { readTraces } from "../adapters/monitoring/trace-settings.ts";
import type { Service } from "./backend.ts";
import { openLog } from "./log.ts";
import type { Environment, ProcessSettings } from "./settings.ts";

export async function openMonitoring(
  { level, logStyle, role }: ProcessSettings,
  env: Environment,
): Promise<Pick<Service, "log" | "metrics" | "traces">> {
  const metrics = makeMetrics();
  const log = metrics.log(openLog(level, null, logStyle, role));
  const read = readTraces(env);
  // A platform may set these variables for all of its services, so a mistake does not stop Quorum.
  if (!read.ok) for (const because of read.error) log.warn({ because }, "traces are off");
  if (!read.ok || read.value === null) return { log, metrics, traces: null };
  const { openTraces } = await import("../adapters/monitoring/traces.ts");
  return { log, metrics, traces: openTraces(read.value, log, role) };
}
