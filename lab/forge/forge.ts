// A local GitHub: REST API and signed webhooks over bare git repositories, with a CI of its own.
import { mkdirSync } from "node:fs";
import type { Server } from "node:http";
import { resolve } from "node:path";
import { findRepository, makeAdmin, type Admin } from "./admin.ts";
import { attachmentSite } from "./attachments.ts";
import { makeBackground } from "./background.ts";
import { makeChecksTab, type ChecksTab } from "./checks-tab.ts";
import { makeCi, type CiJob, type CiOptions, type CiResult } from "./ci/ci.ts";
import { makeLogStore } from "./ci/log-store.ts";
import { makeOutbox } from "./deliveries.ts";
import type { FaultPlan } from "./faults.ts";
import { makeKeeper, readStore } from "./keeping.ts";
import { makeListeners, type Listeners } from "./listeners.ts";
import { closeReaders } from "./object-reader.ts";
import { pictureSite } from "./pictures.ts";
import { makeRates, type RateLimit } from "./rates.ts";
import { notFound } from "./refusal.ts";
import { routes } from "./routes/all.ts";
import { makeServer, type ApiRecord, type Site } from "./server.ts";
import { makeStore } from "./store.ts";
import type { ApiVersion } from "./versions.ts";
import { actionsApp } from "./workflow-token.ts";
import type { World } from "./world.ts";

export type { CiJob, CiResult, FaultPlan };

export interface ForgeOptions {
  /** Where the bare repositories are kept; made when it does not exist. */
  readonly dir: string;
  /**
   * Keep in `dir` what is known, and continue with what was kept there; see readStore(). Not with a
   * CI, whose jobs end with the process.
   */
  readonly keep?: boolean;
  /** 0 or none: any free one. */
  readonly port?: number;
  /** How long lists and refs show what was before a write. */
  readonly readLagMs?: number;
  readonly now?: () => number;
  /** The forge executes nothing itself: without a runner there is no CI. */
  readonly ci?: CiOptions;
  readonly faults?: FaultPlan;
  /** GitHub's own by default. */
  readonly rateLimit?: RateLimit;
  /** Serves this version of the API, whatever a request names. */
  readonly apiVersion?: ApiVersion | undefined;
}

export interface Forge {
  /** Root of the API. */
  readonly url: string;
  readonly admin: Admin;
  readonly checksTab: ChecksTab;
  /** Hears every event of every repository. */
  readonly subscribe: Listeners["subscribe"];
  /** For parts of the forge that are started separately, such as the runner of workflows. */
  readonly world: World;
  /** Serves pages for people beside the API. */
  addSite(site: Site): void;
  /** The bare repository on disk. Throws 404 for an unknown `owner/name`. */
  repositoryDir(repository: string): string;
  /** Stops listening; what is in progress is cut off. */
  close(): Promise<void>;
}

/** Starts a forge on the loopback interface. Rejects when the port is taken, or for a kept CI. */
export async function startForge(options: ForgeOptions): Promise<Forge> {
  if (options.keep && options.ci) {
    throw new Error("A forge with a CI cannot be kept: its jobs would not continue");
  }
  const root = resolve(options.dir);
  mkdirSync(root, { recursive: true });
  const { faults = {}, apiVersion, now = Date.now } = options;
  const background = makeBackground();
  const made: { world: World | null } = { world: null };
  const world = (): World => {
    if (made.world === null) throw new Error("The forge was asked before it stood");
    return made.world;
  };
  const outbox = makeOutbox(world, background, faults);
  const log: ApiRecord[] = [];
  const store = options.keep ? await readStore(root) : makeStore();
  const kept = options.keep ? makeKeeper(root, store) : async (): Promise<void> => undefined;
  const rates = makeRates(now, options.rateLimit);
  const sites: Site[] = [];
  const server = makeServer({ world, outbox, rates, routes, faults, apiVersion, log, kept, sites });
  const url = await listen(server, options.port ?? 0);
  const listeners = makeListeners();
  const actions = actionsApp(store, now());
  const logs = makeLogStore(now);
  const logsUrl = options.ci ? await listen(logs.server, 0) : "";
  const logUrl = (text: string): string => logsUrl + logs.link(text);
  const track = (work: Promise<unknown>): void => background.track(work);
  made.world = {
    url,
    store,
    advisories: [],
    now,
    readLagMs: options.readLagMs ?? 0,
    emit(event) {
      outbox.emit(event);
      listeners.tell(world(), event);
    },
    ci: options.ci ? makeCi(world, actions, options.ci, track, logUrl) : null,
  };
  sites.push(attachmentSite(made.world), pictureSite(made.world));
  const settled = (): Promise<void> => background.settled();
  return {
    url,
    admin: makeAdmin({ world: made.world, outbox, root, log, settled, kept }),
    checksTab: makeChecksTab(made.world),
    subscribe: listeners.subscribe,
    world: made.world,
    addSite: (site) => void sites.push(site),
    repositoryDir(name) {
      const found = findRepository(world(), name);
      if (found === null) throw notFound();
      return found.dir;
    },
    async close() {
      await Promise.all([shut(server), shut(logs.server)]);
      closeReaders([...store.repositories.values()].map(({ dir }) => dir));
    },
  };
}

async function listen(server: Server, port: number): Promise<string> {
  await new Promise<void>((listening, failed) => {
    server.once("error", failed);
    server.listen(port, "127.0.0.1", listening);
  });
  const address = server.address();
  const chosen = address !== null && typeof address === "object" ? address.port : port;
  return `http://127.0.0.1:${chosen}`;
}

const shut = (server: Server): Promise<void> =>
  new Promise((closed) => {
    server.close(() => closed());
    server.closeAllConnections();
  });
