// Starts the GitHub App: validates its settings, connects the engine to its ports, and listens.
import { createPublicKey, hash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { machineClock, machineTurns } from "./clock.ts";
import { complaint } from "./core/config/variables.ts";
import { no, ok, type Result } from "./core/kernel.ts";
import { openEndpoint } from "./endpoint.ts";
import { openAgents } from "./engine/agent/microagents.ts";
import { causeOf, type Log } from "./engine/log.ts";
import { readRegistration } from "./github/api/credentials.ts";
import { githubEdge, type GithubEdge } from "./github/edge.ts";
import { webhookPath, type Handler } from "./github/ingress.ts";
import { pausedInbox, pausedJournal } from "./github/paused.ts";
import { readSettings, type GithubSettings } from "./github/settings.ts";
import { tryOutIn } from "./github/takeover/try-out.ts";
import { openRelay, type Relay } from "./github/webhook/relay.ts";
import { githubPace, openRuns } from "./runs.ts";
import { openLog } from "./log.ts";
import { httpFetch } from "./http.ts";
import { makeMetrics, type Metrics } from "./metrics.ts";
import { openServer, type HttpServer } from "./server.ts";
import { makeFolder } from "./make-folder.ts";
import { DayLedger } from "./engine/budget/ledger.ts";
import { openModel } from "./openai/model.ts";
import { dayLimits, parseSettings, type OpenaiSettings } from "./openai/settings.ts";
import { readInstallSettings } from "./sandbox/install/settings.ts";
import { openSandbox } from "./sandbox/sandbox.ts";
import {
  cannotKeep,
  cannotListen,
  readProcess,
  variables,
  withoutSandbox,
  type Environment,
  type ProcessSettings,
} from "./settings.ts";
import { openDays } from "./sqlite/days.ts";
import { openInbox } from "./sqlite/inbox.ts";
import { openJournal } from "./sqlite/journal.ts";
import { openTakeovers } from "./sqlite/takeovers.ts";
import { openWelcomes } from "./sqlite/welcomes.ts";
import { openSyntax } from "./syntax/open.ts";

export interface App {
  readonly url: string;
  /** Takes nothing new, aborts model calls and sandbox jobs, revokes tokens, closes the files. */
  stop(): Promise<void>;
}

/**
 * @returns the running app, or one sentence for each setting that is missing, weak or of no use on
 * this machine. Throws OutsideError when another process has the data.
 */
export async function openApp(env: Environment): Promise<Result<App, readonly string[]>> {
  const github = readSettings(env, (path) => readFileSync(path, "utf8"));
  const models = parseSettings(env);
  const own = readProcess(env);
  const install = readInstallSettings(env, own.ok ? own.value.data : "");
  const wrong = [github, models, own, install].flatMap((read) => (read.ok ? [] : read.error));
  if (!github.ok || !models.ok || !own.ok || !install.ok) return no(wrong);
  try {
    makeFolder(own.value.data, 0o700);
  } catch (error) {
    return no([cannotKeep(error, own.value)]);
  }
  const log = openLog(own.value.level, null, own.value.logStyle);
  const files = openFiles(own.value.data);
  const failed = ({ because }: { because: string }): void =>
    log.error({ because }, "the sandbox runs no jobs until its self-test passes again");
  const sandbox = await openSandbox({ install: install.value, retest: { failed } });
  if (!sandbox.ok) {
    const { because, remedy } = sandbox.error;
    log.warn({ because }, `no sandbox: ${withoutSandbox(own.value)}. ${remedy}`);
  }
  for (const note of models.value.notes) log.warn({}, note);
  logCredentials(github.value, env, log);
  return await serve(
    { github: github.value, models: models.value, own: own.value },
    files,
    sandbox,
    log,
  );
}

async function serve(
  settings: AppSettings,
  files: ReturnType<typeof openFiles>,
  sandbox: Awaited<ReturnType<typeof openSandbox>>,
  log: Log,
): Promise<Result<App, readonly string[]>> {
  let relay: Relay | null = null;
  const isConnected = (): boolean => relay?.isConnected() === true;
  const github = { ...settings.github, ...(settings.github.channel && { relay: { isConnected } }) };
  const metrics = makeMetrics();
  const { engine, edge, account } = await build({ ...settings, github }, files, sandbox, {
    log,
    metrics,
  });
  const stopWork = async (): Promise<void> => {
    await engine.stop();
    if (sandbox.ok) await sandbox.value.end();
    account.release();
  };
  // Nothing is handled before the runs are resumed; `edge.start` then takes what has arrived.
  let isStarted = false;
  const arrived = (): void => void (isStarted && edge.arrived());
  const phases = () => engine.live().map((run) => run.phase.kind);
  const scraped = () => metrics.handler({ phases, inbox: files.inbox });
  const server = await listen(
    { inbox: metrics.inbox(files.inbox), arrived },
    scraped,
    settings,
    log,
  );
  if (!server.ok) {
    await stopWork();
    files.close();
    return server;
  }
  const { url, metricsUrl } = server.value;
  relay = relayTo(url, github, log);
  // The first sweep can only have missed deliveries repeated once the channel is listened to.
  await relay?.tried;
  engine.resume();
  edge.start();
  isStarted = true;
  if (github.paused !== "all") void logRegistration(github, log);
  log.info(
    { url, metrics: metricsUrl, folder: settings.own.data, sandbox: sandbox.ok },
    "Quorum listens",
  );
  return ok({
    url,
    async stop() {
      log.info({}, "draining");
      const closed = Promise.all([relay?.close(), server.value.close()]);
      await Promise.all([stopWork(), closed.then(() => edge.drain())]);
      files.close();
      await edge.revokeTokens();
      log.info({}, "stopped");
    },
  });
}

function relayTo(url: string, { channel, secrets }: GithubSettings, log: Log): Relay | null {
  if (channel === undefined) return null;
  const target = url.replace("//0.0.0.0:", "//127.0.0.1:").replace("[::]", "[::1]") + webhookPath;
  return openRelay({ channel, target, secrets, clock: machineClock, log });
}

/** Says who owns the app, where it is installed and what it lacks. Never rejects. */
async function logRegistration(settings: GithubSettings, log: Log): Promise<void> {
  const read = await readRegistration(settings, machineClock);
  if (!read.ok) return log.warn({ because: read.error }, "the app's registration was not checked");
  const { warnings, name, owner, installedOn } = read.value;
  log.info({ app: name, owner, installedOn }, "app registration");
  for (const because of warnings) log.warn({ because }, "the app's setup needs attention");
}

/** Says which key is in use, whether others can read it, and what is paused. */
function logCredentials({ privateKey, paused }: GithubSettings, env: Environment, log: Log): void {
  const publicKey = createPublicKey(privateKey).export({ type: "spki", format: "der" });
  log.info({ fingerprint: `SHA256:${hash("sha256", publicKey, "base64")}` }, "private key");
  for (const path of [env["PRIVATE_KEY_PATH"], env["PRIVATE_KEY_PREVIOUS_PATH"]]) {
    const mode = path ? statSync(path, { throwIfNoEntry: false })?.mode : 0;
    if ((mode ?? 0) & 0o004) log.warn({ path }, "every user can read the private key: chmod 400");
  }
  if (paused) log.warn({ paused }, "paused by QUORUM_PAUSED: runs and webhooks wait");
}

function openFiles(folder: string) {
  const journal = openJournal(join(folder, "journal.db"));
  const inbox = openInbox(join(folder, "inbox.db"));
  const days = openDays(join(folder, "days.db"));
  const takeovers = openTakeovers(join(folder, "takeovers.db"));
  const welcomes = openWelcomes(join(folder, "welcomes.db"));
  const close = (): void => {
    for (const file of [inbox, welcomes, takeovers, days, journal]) file.close();
  };
  return { journal, inbox, days, takeovers, welcomes, close };
}

interface AppSettings {
  readonly github: GithubSettings;
  readonly models: OpenaiSettings;
  readonly own: ProcessSettings;
}

/** Engine and edge over their ports; nothing is started yet. */
async function build(
  { github, models, own }: AppSettings,
  { journal, inbox, days, takeovers: store, welcomes }: ReturnType<typeof openFiles>,
  sandbox: Awaited<ReturnType<typeof openSandbox>>,
  { log, metrics }: { readonly log: Log; readonly metrics: Metrics },
) {
  const names = models.models.map((m) => m.name);
  const account = new DayLedger(days, dayLimits(models), machineClock.now);
  const edges: { github: GithubEdge | null } = { github: null };
  const ports = {
    clock: machineClock,
    journal: pausedJournal(journal, github.paused),
    model: metrics.model(openModel(models, machineClock, account), names),
    sandbox: sandbox.ok ? sandbox.value : null,
    days,
    repository: (ref: Parameters<GithubEdge["repository"]>[0]) => {
      if (!edges.github) throw new Error("A bug in Quorum: GitHub was asked before it was opened");
      return edges.github.repository(ref);
    },
  };
  const syntax = await openSyntax();
  const agents = openAgents(syntax, machineTurns(), names);
  const frame = { ports, agents, log, pace: githubPace, models: names, seed: null };
  const { pushUnverified } = own;
  const { engine, runs } = openRuns({ ...frame, pushUnverified });
  const tryOut = tryOutIn(ports.sandbox);
  const home = { store, journal, days, engine, pushUnverified, pace: githubPace, tryOut };
  const waiting = pausedInbox(inbox, github.paused);
  const counted = { ...github, fetch: metrics.fetch(httpFetch) };
  const edge = githubEdge(counted, runs, waiting, machineClock, log, home, welcomes);
  edges.github = edge;
  return { engine, edge, account };
}

async function listen(
  receiver: Parameters<typeof openEndpoint>[2],
  scraped: () => Handler,
  { github, own }: AppSettings,
  log: Log,
) {
  const { host, port } = own;
  const settings = {
    host,
    port,
    secrets: github.secrets,
    path: github.webhookPath,
    folder: own.data,
  };
  let second: HttpServer | undefined;
  try {
    second = own.metrics && (await openServer(scraped(), own.metrics.host, own.metrics.port));
  } catch (error) {
    const because = `${own.metrics?.port} cannot be listened on (${causeOf(error)})`;
    return no([complaint(variables, "QUORUM_METRICS_PORT", because)]);
  }
  try {
    const endpoint = await openEndpoint(settings, log, receiver);
    const close = () => Promise.all([endpoint.close(), second?.close()]);
    return ok({ url: endpoint.url, close, metricsUrl: second && `${second.url}/metrics` });
  } catch (error) {
    await second?.close();
    return no([cannotListen(error, own)]);
  }
}
