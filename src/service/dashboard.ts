// Connects the dashboard to the App's storage and to GitHub, as far as its settings turn it on.
import { machineClock } from "../adapters/clock.ts";
import { complaint } from "../core/config/variables.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import { handlerOf, type Site } from "../adapters/dashboard/http.ts";
import { loopbackSite } from "../adapters/dashboard/loopback-port.ts";
import { publicSite } from "../adapters/dashboard/public-port.ts";
import { guarded, makePages } from "../adapters/dashboard/routes.ts";
import { variables } from "../adapters/dashboard/settings.ts";
import { causeOf } from "../engine/log.ts";
import { openCommitLogs } from "../adapters/github/commit-logs.ts";
import { gitUrl } from "../adapters/github/repository/git-protocol.ts";
import { openSignIn } from "../adapters/github/sign-in.ts";
import { openServer } from "./http-server.ts";
import type { Backend, Service } from "./backend.ts";

interface Dashboard {
  /** For the public port; absent without sign-in through GitHub. */
  readonly site?: Site;
  close(): Promise<void>;
}

export async function openDashboard(
  { github, own, log, dashboard = {} }: Service,
  { archive, health }: Backend,
): Promise<Result<Dashboard, readonly string[]>> {
  const { public: open, loopback } = own.role === "worker" ? {} : dashboard;
  const { now } = machineClock;
  const stopped = new AbortController();
  const sources = { archive, health, github: gitUrl(github.apiUrl), clock: machineClock };
  const logs = openCommitLogs(github, machineClock, log);
  const pages = makePages({ ...sources, commitLogs: logs.of, stopped: stopped.signal });
  try {
    const operator = loopback && guarded(loopbackSite(loopback.token, pages, now), log);
    const server = operator && (await openServer(handlerOf(operator), "127.0.0.1", loopback.port));
    if (open ?? server) log.info({ dashboard: open?.url, operator: server?.url }, "dashboard");
    const signIn = open && openSignIn(github.apiUrl, open.client);
    const site =
      signIn && publicSite({ url: open.url, secret: open.client.secret, signIn, pages, now });
    const close = async (): Promise<void> => {
      stopped.abort();
      await Promise.all([server?.close(), logs.close()]);
    };
    return ok({ ...(site && { site: guarded(site, log) }), close });
  } catch (error) {
    const because = `${loopback?.port} cannot be listened on (${causeOf(error)})`;
    return no([complaint(variables, "QUORUM_DASHBOARD_PORT", because)]);
  }
}
