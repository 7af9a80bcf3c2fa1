// The App's ports: for webhooks, probes and the dashboard, for metrics, and for the operator.
import { machineClock } from "../adapters/clock.ts";
import { handlerOf } from "../adapters/dashboard/http.ts";
import { loopbackSite } from "../adapters/dashboard/operator-port.ts";
import { makePages, withErrorPage } from "../adapters/dashboard/routes.ts";
import { dashboardVariables } from "../adapters/dashboard/settings.ts";
import { publicSite } from "../adapters/dashboard/sign-in-and-sessions.ts";
import { events } from "../adapters/github/app-manifest.ts";
import { openCommitLogs } from "../adapters/github/commit-logs.ts";
import { openSignIn } from "../adapters/github/dashboard-sign-in.ts";
import { gitUrl } from "../adapters/github/repository/git-protocol.ts";
import { variableComplaint } from "../core/config/variables.ts";
import { no, ok } from "../core/kernel.ts";
import { causeOf } from "../engine/log.ts";
import type { Backend, Service } from "./backend.ts";
import { openEndpoint } from "./endpoint.ts";
import { openServer, type HttpServer } from "./http-server.ts";
import { listenFailureText, variables } from "./settings.ts";

export async function openPorts(service: Service, backend: Backend) {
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
    return no([variableComplaint(variables, "QUORUM_METRICS_PORT", because)]);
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
    return no([listenFailureText(error, own)]);
  }
}

/** Connects the dashboard to the storage and to GitHub, as far as its settings turn it on. */
async function openDashboard(
  { github, own, log, dashboard = {} }: Service,
  { archive, health }: Backend,
) {
  const { public: open, loopback } = own.role === "worker" ? {} : dashboard;
  const { now } = machineClock;
  const stopped = new AbortController();
  const sources = { archive, health, github: gitUrl(github.apiUrl), clock: machineClock };
  const logs = openCommitLogs(github, machineClock, log);
  const pages = makePages({ ...sources, commitLogs: logs.of, stopped: stopped.signal });
  try {
    const operator = loopback && withErrorPage(loopbackSite(loopback.token, pages, now), log);
    const server = operator && (await openServer(handlerOf(operator), "127.0.0.1", loopback.port));
    if (open ?? server) log.info({ dashboard: open?.url, operator: server?.url }, "dashboard");
    const signIn = open && openSignIn(github.apiUrl, open.client);
    // For the public port; absent without sign-in through GitHub.
    const site =
      signIn && publicSite({ url: open.url, secret: open.client.secret, signIn, pages, now });
    const close = async (): Promise<void> => {
      stopped.abort();
      await Promise.all([server?.close(), logs.close()]);
    };
    return ok({ site: site && withErrorPage(site, log), close });
  } catch (error) {
    const because = `${loopback?.port} cannot be listened on (${causeOf(error)})`;
    return no([variableComplaint(dashboardVariables, "QUORUM_DASHBOARD_PORT", because)]);
  }
}
