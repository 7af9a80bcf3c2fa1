// Starts the GitHub App: validates its settings, opens its storage and work, and listens.
import { createPublicKey, hash } from "node:crypto";
import { statSync } from "node:fs";
import { machineClock } from "./adapters/clock.ts";
import { readDashboard } from "./adapters/dashboard/settings.ts";
import { readRegistration } from "./adapters/github/api/registration-check.ts";
import { readGithubSettings, type GithubSettings } from "./adapters/github/settings.ts";
import { webhookPath } from "./adapters/github/webhook-endpoint.ts";
import { openRelay, type Relay } from "./adapters/github/webhook/smee-relay.ts";
import { makeFolder } from "./adapters/make-folder.ts";
import { readLimited } from "./adapters/read-limited.ts";
import { assert, no, ok, type Result } from "./core/kernel.ts";
import type { Log } from "./engine/log.ts";
import type { Backend, Service } from "./service/backend.ts";
import { openPorts } from "./service/listen.ts";
import { openMonitoring } from "./service/monitoring.ts";
import { dataFolderFailureText, readProcess, type Environment } from "./service/settings.ts";
import { openSqliteBackend } from "./service/sqlite-backend.ts";
import { readMachine, type MachineSettings } from "./service/work.ts";

export interface App {
  readonly url: string;
  /** Takes nothing new, aborts model calls and sandbox jobs, revokes tokens, closes the storage. */
  stop(): Promise<void>;
}

/**
 * @returns the running app, or one sentence for each setting that is missing, weak or of no use on
 * this machine. Throws OutsideError when the storage cannot be used.
 */
export async function openApp(env: Environment): Promise<Result<App, readonly string[]>> {
  const github = readGithubSettings(env, (path) => readLimited(path).toString());
  const own = readProcess(env);
  const isWeb = own.ok && own.value.role === "web";
  const machine = isWeb ? ok(null) : readMachine(env, own.ok ? own.value.data : "");
  const dashboard = readDashboard(env);
  const wrong = [github, machine, own, dashboard].flatMap((read) => (read.ok ? [] : read.error));
  if (!github.ok || !machine.ok || !own.ok || !dashboard.ok) return no(wrong);
  try {
    makeFolder(own.value.data, 0o700);
  } catch (error) {
    return no([dataFolderFailureText(error, own.value)]);
  }
  const service = {
    github: github.value,
    own: own.value,
    dashboard: dashboard.value,
    ...(await openMonitoring(own.value, env)),
  };
  return await serve(service, machine.value, env);
}

async function serve(
  given: Service,
  machine: MachineSettings | null,
  env: Environment,
): Promise<Result<App, readonly string[]>> {
  const { own, log } = given;
  let relay: Relay | null = null;
  // Only the roles that take webhooks listen to the channel.
  const isWorker = own.role === "worker";
  const isConnected = (): boolean => isWorker || relay?.isConnected() === true;
  const github = { ...given.github, ...(given.github.channel && { relay: { isConnected } }) };
  const service = { ...given, github };
  const backend = await openBackend(service, machine);
  logCredentials(github, env, log);
  const server = await openPorts(service, backend);
  if (!server.ok) {
    await backend.stop(Promise.resolve());
    return server;
  }
  const { url, metricsUrl } = server.value;
  if (!isWorker) relay = relayTo(url, github, log);
  // The first sweep asks GitHub to repeat missed deliveries, so the channel must be open by then.
  await relay?.tried;
  backend.start();
  if (github.paused !== "all") void logRegistration(github, log);
  const sandbox = backend.hasSandbox;
  log.info(
    { url, metrics: metricsUrl, folder: own.data, role: own.role, sandbox },
    "Quorum listens",
  );
  return ok({
    url,
    async stop() {
      log.info({}, "draining");
      await backend.stop(Promise.all([relay?.close(), server.value.close()]));
      await given.traces?.close();
      log.info({}, "stopped");
    },
  });
}

async function openBackend(service: Service, machine: MachineSettings | null): Promise<Backend> {
  const { databaseUrl } = service.own;
  if (databaseUrl !== undefined) {
    const { openCluster } = await import("./service/postgres-backend.ts");
    return await openCluster(service, databaseUrl, machine);
  }
  assert(machine !== null, "the role web without a database");
  return await openSqliteBackend(service, machine);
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
