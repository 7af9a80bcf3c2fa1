// Opens what a process needs to work on runs: its sandbox, parsers and agents once, and the engine
// and the GitHub edge on the given stores.
import { machineClock, machineTimeSlices } from "../adapters/clock.ts";
import { openGithubEdge } from "../adapters/github/edge.ts";
import { pausedInbox, pausedJournal } from "../adapters/github/paused-installations.ts";
import { gitUrl } from "../adapters/github/repository/git-protocol.ts";
import { makeTryOut } from "../adapters/github/takeover/try-out.ts";
import { httpFetch } from "../adapters/http.ts";
import { parseModelSettings, type ModelSettings } from "../adapters/models/settings.ts";
import { combineObservers } from "../adapters/monitoring/observer.ts";
import {
  readInstallSettings,
  type InstallSettings,
} from "../adapters/sandbox/install/registries.ts";
import { openSandbox } from "../adapters/sandbox/sandbox.ts";
import { openSyntax } from "../adapters/syntax/open.ts";
import { no, ok, type Result } from "../core/kernel.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import type { Agents } from "../engine/agents/agents.ts";
import { openAgents } from "../engine/agents/microagents.ts";
import type { Inbox } from "../engine/inbox.ts";
import type { RunEraser } from "../engine/journal/forgetting.ts";
import type { Journal, Model, Ports } from "../engine/ports.ts";
import type { DayStore, TakeoverStore, WelcomeStore } from "../engine/stores.ts";
import type { Service } from "./backend.ts";
import { makeRoomCheck, startMaintenance } from "./disk-limits-and-retention.ts";
import { githubPace, openRuns } from "./runs.ts";
import { noSandboxText, type Environment } from "./settings.ts";

interface WorkParts {
  readonly journal: Journal;
  readonly inbox: Inbox;
  readonly days: DayStore;
  readonly takeovers: TakeoverStore;
  readonly welcomes: WelcomeStore;
  readonly eraser: RunEraser;
  readonly storedBytes: () => number | Promise<number>;
  readonly agents: Agents;
  readonly model: Model;
  readonly sandbox: Sandbox | null;
}

/** Nothing is started yet. */
export function openWork({ github, own, log, metrics, traces }: Service, parts: WorkParts) {
  const { journal, days, agents, sandbox } = parts;
  const { pushUnverified } = own;
  const observer = combineObservers(metrics, traces);
  const given: Ports = {
    clock: machineClock,
    journal: pausedJournal(journal, github.paused),
    model: parts.model,
    sandbox,
    days,
    repositoriesAtOnce: own.repositoriesAtOnce,
    loadedMax: Math.max(200, 12 * own.repositoriesAtOnce),
    repository: (ref) => edge.repository(ref),
  };
  const ports = observer.ports(given, agents.models);
  const frame = { ports, agents, log, pace: githubPace, models: agents.models, seed: null };
  const { engine, runs } = openRuns({
    ...frame,
    pushUnverified,
    hasSetupAgent: true,
    watch: observer.watch,
  });
  const [store, tryOut] = [parts.takeovers, makeTryOut(ports.sandbox)];
  const home = { store, journal, days, engine, pushUnverified, pace: githubPace, tryOut };
  const waiting = metrics.handling(pausedInbox(parts.inbox, github.paused));
  const counted = { ...github, fetch: observer.fetch(github.fetch ?? httpFetch) };
  const hasRoom = metrics.room(makeRoomCheck(own, parts.storedBytes, log));
  const limited = { ...runs, hasRoom };
  const edge = openGithubEdge(counted, limited, waiting, machineClock, log, home, parts.welcomes);
  const { share, paused } = github;
  const upkeep = { retention: own.retention, eraser: parts.eraser, share, paused, hasRoom, log };
  /** Starts the retention and the watch on the disk. @returns a function that ends them. */
  const maintain = () => startMaintenance({ ...upkeep, clock: machineClock });
  return { engine, edge, maintain };
}

export interface MachineSettings {
  readonly models: ModelSettings;
  readonly install: InstallSettings;
}

export type Machine = Awaited<ReturnType<typeof openMachine>>;

export function readMachine(
  env: Environment,
  data: string,
): Result<MachineSettings, readonly string[]> {
  const models = parseModelSettings(env, {}, "flex");
  const install = readInstallSettings(env, data);
  if (models.ok && install.ok) return ok({ models: models.value, install: install.value });
  return no([models, install].flatMap((read) => (read.ok ? [] : read.error)));
}

/** Its sandbox is null where the self-test failed. */
export async function openMachine(
  { models, install }: MachineSettings,
  { github, own, log }: Service,
) {
  const failed = ({ because }: { because: string }): void =>
    log.error({ because }, "the sandbox runs no jobs until its self-test passes again");
  const sandbox = await openSandbox({ install, site: gitUrl(github.apiUrl), retest: { failed } });
  if (!sandbox.ok) {
    const { because, remedy } = sandbox.error;
    const others = own.databaseUrl ? "other workers run its jobs. If none has a sandbox, " : "";
    log.warn({ because }, `no sandbox: ${others}${noSandboxText(own)}. ${remedy}`);
  }
  for (const note of models.notes) log.warn({}, note);
  const names = models.models.map(({ name }) => name);
  const agents = openAgents(await openSyntax(), machineTimeSlices(), names);
  return { models, agents, sandbox: sandbox.ok ? sandbox.value : null };
}
