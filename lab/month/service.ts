// The App as a service that is stopped and started again on the same files, at one address.
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import { events, permissions } from "../../src/adapters/github/app-manifest.ts";
import { openGithubEdge, type GithubEdge } from "../../src/adapters/github/edge.ts";
import { makeTryOut } from "../../src/adapters/github/takeover/try-out.ts";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { openDays } from "../../src/adapters/sqlite/daily-spending.ts";
import { openDisk, type Disk } from "../../src/adapters/sqlite/flush-to-disk.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { openTakeovers, openWelcomes } from "../../src/adapters/sqlite/takeovers-and-welcomes.ts";
import type { Syntax } from "../../src/core/patch/syntax-port.ts";
import type { SandboxJob } from "../../src/core/verify/sandbox-port.ts";
import { openAgents } from "../../src/engine/agents/microagents.ts";
import type { Log } from "../../src/engine/log.ts";
import { githubPace, openRuns } from "../../src/service/runs.ts";
import type { Forge } from "../forge/forge.ts";
import type { openVirtualTime } from "../simulate/virtual.ts";
import { monthModel } from "./model.ts";
import { outcomeOf } from "./program.ts";

export const slug = "quorum";
const secret = "a secret of good length";

interface Parts {
  readonly forge: Forge;
  readonly time: ReturnType<typeof openVirtualTime>;
  readonly dir: string;
  readonly seed: string;
  readonly syntax: Syntax;
  readonly log: Log;
}

/** Registers the App on the forge. While it is stopped, its address answers 502, like a proxy. */
export async function openService(parts: Parts) {
  let running: ReturnType<typeof startApp> | null = null;
  const server = createServer((request, response) =>
    running ? running.edge.handler(request, response) : response.writeHead(502).end(),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  const port = typeof address === "object" && address ? address.port : 0;
  const hook = { webhookUrl: `http://127.0.0.1:${port}${webhookPath}`, webhookSecret: secret };
  const draft = { slug, permissions, events, public: true, ...hook };
  const app = await parts.forge.admin.createApp(draft);
  async function stop(): Promise<void> {
    let isStopped = false;
    const stopping = running?.stop() ?? Promise.resolve();
    const ended = stopping.finally(() => (isStopped = true));
    running = null;
    await parts.time.within(600_000, () => isStopped);
    await ended;
  }
  return {
    /** @param sweepMs the time between two looks for lost webhooks. */
    start: (sweepMs: number): void => void (running = startApp(parts, app, sweepMs)),
    stop,
    async close(): Promise<void> {
      await stop();
      server.close();
      server.closeAllConnections();
    },
  };
}

/** The wiring of src/app.ts, with the simulated clock, model and sandbox. */
function startApp(
  { forge, time, dir, seed, syntax, log }: Parts,
  { appId, privateKeyPem: privateKey }: { appId: number; privateKeyPem: string },
  sweepMs: number,
) {
  const { clock } = time;
  const diskOf = (file: string): Disk => {
    const disk = openDisk(file);
    return { ...disk, sync: () => time.track(disk.sync()) };
  };
  const journal = openJournal(join(dir, "journal.db"), diskOf);
  const inbox = openInbox(join(dir, "inbox.db"), diskOf);
  const days = openDays(join(dir, "days.db"));
  const store = openTakeovers(join(dir, "takeovers.db"));
  const welcomes = openWelcomes(join(dir, "welcomes.db"));
  const ports = {
    clock,
    journal,
    days,
    model: monthModel(seed, clock),
    sandbox: { run: async (job: SandboxJob) => outcomeOf(job) },
    repository: (ref: Parameters<GithubEdge["repository"]>[0]) => edge.repository(ref),
  };
  const agents = openAgents(syntax, { due: () => false, pass: async () => {} }, ["simulated"]);
  const terms = { pace: githubPace, pushUnverified: false };
  const { engine, runs } = openRuns({ ports, agents, log, models: agents.models, seed, ...terms });
  const settings = {
    appId,
    privateKey,
    secrets: [secret],
    accounts: "*" as const,
    apiUrl: forge.url,
    labels: defaultLabels,
    pacing: defaultPacing,
    sweepMs,
    fetch: (...all: Parameters<typeof fetch>) => time.send(() => fetch(...all)),
  };
  const home = { store, journal, days, engine, tryOut: makeTryOut(ports.sandbox), ...terms };
  const edge: GithubEdge = openGithubEdge(settings, runs, inbox, clock, log, home, welcomes);
  engine.resume();
  edge.start();
  return {
    edge,
    async stop(): Promise<void> {
      await Promise.all([engine.stop(), edge.drain()]);
      for (const file of [inbox, welcomes, store, days, journal]) file.close();
    },
  };
}
