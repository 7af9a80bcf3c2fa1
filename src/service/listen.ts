// The App's ports: for webhooks, probes and the dashboard, for metrics, and for the operator.
import { complaint } from "../core/config/variables.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { openEndpoint } from "./endpoint.ts";
import { causeOf } from "../engine/log.ts";
import { events } from "../adapters/github/manifest.ts";
import { openServer, type HttpServer } from "./http-server.ts";
import { cannotListen, variables } from "./settings.ts";
import type { Backend, Service } from "./backend.ts";
import { openDashboard } from "./dashboard.ts";

interface Listening {
  readonly url: string;
  readonly metricsUrl: string | undefined;
  close(): Promise<unknown>;
}

export async function listen(
  service: Service,
  backend: Backend,
): Promise<Result<Listening, readonly string[]>> {
  const { github, own, log, metrics } = service;
  const opened = await openDashboard(service, backend);
  if (!opened.ok) return opened;
  const dashboard = opened.value;
  let second: HttpServer | undefined;
  try {
    second =
      own.metrics &&
      (await openServer(metrics.handler(backend, own), own.metrics.host, own.metrics.port));
  } catch (error) {
    await dashboard.close();
    const because = `${own.metrics?.port} cannot be listened on (${causeOf(error)})`;
    return no([complaint(variables, "QUORUM_METRICS_PORT", because)]);
  }
  const settings = {
    host: own.host,
    port: own.port,
    secrets: github.secrets,
    path: github.webhookPath,
    takesWebhooks: own.role !== "worker",
    folder: own.databaseUrl === undefined ? own.data : null,
  };
  const { arrived, isReady } = backend;
  try {
    const receiver = { inbox: metrics.arrivals(backend.inbox, events), arrived, isReady };
    const endpoint = await openEndpoint(settings, log, { ...receiver, site: dashboard.site });
    const close = () => Promise.all([endpoint.close(), second?.close(), dashboard.close()]);
    return ok({ url: endpoint.url, close, metricsUrl: second && `${second.url}/metrics` });
  } catch (error) {
    await Promise.all([second?.close(), dashboard.close()]);
    return no([cannotListen(error, own)]);
  }
}
