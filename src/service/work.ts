// Connects the engine and the GitHub edge to the given stores, model and sandbox.
import { machineClock } from "../adapters/clock.ts";
import type { Sandbox } from "../core/verify/sandbox-port.ts";
import type { Agents } from "../engine/agents/agents.ts";
import type { DayStore } from "../engine/stores.ts";
import type { Inbox } from "../engine/inbox.ts";
import type { Engine } from "../engine/interface.ts";
import type { RunEraser } from "../engine/journal/forgetting.ts";
import type { Journal, Model, Ports } from "../engine/ports.ts";
import type { TakeoverStore } from "../engine/takeover-store.ts";
import type { WelcomeStore } from "../engine/welcome-store.ts";
import { githubEdge, type GithubEdge } from "../adapters/github/edge.ts";
import { pausedInbox, pausedJournal } from "../adapters/github/paused.ts";
import { tryOutIn } from "../adapters/github/takeover/try-out.ts";
import { httpFetch } from "../adapters/http.ts";
import { both } from "../adapters/monitoring/observer.ts";
import { githubPace, openRuns } from "./runs.ts";
import type { Service } from "./backend.ts";
import { startMaintenance } from "./maintenance.ts";
import { roomIn } from "./room.ts";

interface Parts {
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

interface Work {
  readonly engine: Engine;
  readonly edge: GithubEdge;
  /** Starts the retention and the watch on the disk. @returns a function that ends them. */
  readonly maintain: () => () => void;
}

/** Nothing is started yet. */
export function openWork({ github, own, log, metrics, traces }: Service, parts: Parts): Work {
  const { journal, days, agents, sandbox } = parts;
  const { pushUnverified } = own;
  const observer = both(metrics, traces);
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
  const [store, tryOut] = [parts.takeovers, tryOutIn(ports.sandbox)];
  const home = { store, journal, days, engine, pushUnverified, pace: githubPace, tryOut };
  const waiting = metrics.handling(pausedInbox(parts.inbox, github.paused));
  const counted = { ...github, fetch: observer.fetch(github.fetch ?? httpFetch) };
  const hasRoom = metrics.room(roomIn(own, parts.storedBytes, log));
  const limited = { ...runs, hasRoom };
  const edge = githubEdge(counted, limited, waiting, machineClock, log, home, parts.welcomes);
  const { share, paused } = github;
  const upkeep = { retention: own.retention, eraser: parts.eraser, share, paused, hasRoom, log };
  return { engine, edge, maintain: () => startMaintenance({ ...upkeep, clock: machineClock }) };
}
