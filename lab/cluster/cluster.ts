// The real processes on a private database, each worker behind proxies that tell what it does.
import { EventEmitter } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Refusal } from "../../src/cli/verb.ts";
import { packageFile } from "../../src/core/package-files.ts";
import { isGitPath } from "../forge/routes/smart-http.ts";
import { startPostgres } from "../postgres/server.ts";
import { openGithub, type Github } from "./github.ts";
import { openModelServer } from "./model.ts";
import { freePort } from "./ports.ts";
import { startQuorum, textAt, until, type Quorum, type Variables } from "./process.ts";
import { countStatements, openProxy } from "./proxy.ts";
import type { Scope } from "./scope.ts";

export interface Shape {
  readonly workers: number;
  readonly repositories: number;
  readonly latencyMs: number;
  /** How many commands some authors of code run, so that faults hit long samples. */
  readonly commands?: number;
  /** In place of the quiet time of runs; their other waits shrink with it. */
  readonly quietMs: number | null;
  readonly limits: Limits;
  /** Each worker gets one core, as if it were a small machine. */
  readonly isPinned: boolean;
  /** The folder that gets the logs at the end. */
  readonly out: string | null;
}

export interface Limits {
  readonly callsAtOnce: number;
  readonly callsPerMinute: number;
  readonly spacingMs: number;
}

export interface Write {
  readonly by: string;
  readonly repository: string;
  readonly what: string;
  readonly at: number;
}

export type Cluster = Awaited<ReturnType<typeof startCluster>>;
export type Worker = Awaited<ReturnType<typeof openWorker>>;

export const startLimitMs = 180_000;

export async function startCluster(shape: Shape, scope: Scope) {
  const postgres = await startPostgres();
  scope.atEnd(() => postgres.remove());
  const url = await postgres.create();
  const port = await freePort();
  const github = await openGithub(scope, shape.repositories, port);
  /** Emits a worker's name when it calls the model or writes to GitHub. */
  const acts = new EventEmitter();
  const model = await openModelServer(
    shape.latencyMs,
    (by) => acts.emit(by, "call"),
    shape.commands,
  );
  scope.atEnd(model.close);
  const shared = { ...github.variables, ...variablesOf(shape), OPENAI_BASE_URL: model.url };
  const open = (name: string, own: Variables, core?: number) =>
    openWorker(name, { url, github, core, variables: { ...shared, ...own } }, scope);
  const web = await open("web", { QUORUM_ROLE: "web", PORT: String(port) });
  const workers: Worker[] = [];
  for (let n = 0; n < shape.workers; n += 1) {
    const own = { QUORUM_ROLE: "worker", PORT: String(await freePort()), ...paceOf(shape) };
    workers.push(await open(`worker-${n + 1}`, own, shape.isPinned ? n : undefined));
  }
  const { out } = shape;
  for (const one of [web, ...workers]) {
    if (out !== null) scope.atEnd(() => writeFileSync(join(out, `${one.name}.log`), one.logs()));
  }
  const writes = watchWrites(github, workers, acts);
  for (const one of [web, ...workers]) {
    if (await until(one.isReady, startLimitMs, scope.stop)) continue;
    throw new Refusal(`The ${one.name} did not get ready:\n${one.logs().slice(-2000)}`);
  }
  return { postgres, url, github, calls: model.calls, writes, acts, web, workers };
}

const variablesOf = ({ limits }: Shape): Variables => ({
  QUORUM_MODEL: "lab",
  QUORUM_MODEL_CONCURRENCY: String(limits.callsAtOnce),
  QUORUM_MODEL_REQUESTS_PER_MINUTE: String(limits.callsPerMinute),
  QUORUM_MODEL_TOKENS_PER_MINUTE: "1000000000",
  QUORUM_PRICE_IN: "0.1",
  QUORUM_PRICE_OUT: "0.4",
  QUORUM_DAY_USD: "1000",
  QUORUM_WRITE_SPACING_MS: String(limits.spacingMs),
  // For the jobs that each worker has performed.
  LOG_LEVEL: "debug",
});

const paceOf = ({ quietMs }: Shape): Variables =>
  quietMs === null
    ? {}
    : {
        LAB_QUIET_MS: String(quietMs),
        NODE_OPTIONS: `--import=${pathToFileURL(packageFile("lab/cluster/pace.ts")).href}`,
      };

interface Place {
  readonly url: string;
  readonly github: Github;
  readonly variables: Variables;
  readonly core: number | undefined;
}

/** One machine, on which a new process replaces each that is killed. */
async function openWorker(name: string, place: Place, { folder, atEnd }: Scope) {
  let statements = 0;
  const url = new URL(place.url);
  const database = await openProxy(Number(url.port), () => countStatements(() => statements++));
  const forge = await openProxy(Number(new URL(place.github.forge.url).port));
  url.port = String(database.port);
  const variables = {
    ...place.variables,
    QUORUM_DATABASE_URL: url.href,
    GITHUB_API_URL: `http://127.0.0.1:${forge.port}`,
    OPENAI_API_KEY: name,
    NODE_COMPILE_CACHE: join(folder, "compiled"),
  };
  const start = (): Quorum => startQuorum(join(folder, name), variables, place.core);
  let [current, earlier] = [start(), ""];
  atEnd(() => current.kill().then(database.close).then(forge.close));
  const membersIn = (log: string) =>
    [...log.matchAll(/"worker":"([\w-]+)"/gu)].map(([, id = ""]) => id);
  return {
    name,
    database,
    forge,
    process: () => current,
    statements: () => statements,
    logs: () => earlier + current.said(),
    /** The ids under which its processes have held leases, oldest first. */
    members: () => [...new Set(membersIn(earlier + current.said()))],
    /** Throws Refusal if the process has ended by itself. */
    async isReady(): Promise<boolean> {
      current.usage();
      return (await textAt(Number(place.variables["PORT"]), "/readyz")) !== null;
    },
    async replace(): Promise<void> {
      await current.kill();
      [earlier, current] = [earlier + current.said(), start()];
    },
  };
}

function watchWrites({ forge }: Github, workers: readonly Worker[], acts: EventEmitter): Write[] {
  const writes: Write[] = [];
  forge.addSite(({ method, url = "", socket }) => {
    const [, repository, rest] = /^\/repos\/([^/]+\/[^/]+)(.*)/u.exec(url) ?? [];
    if (method === "GET" || repository === undefined || isGitPath(url)) return false;
    const by = workers.find((one) => one.forge.has(socket.remotePort))?.name ?? "";
    writes.push({ by, repository, what: `${method} ${rest}`, at: Date.now() });
    acts.emit(by, "write");
    return false;
  });
  return writes;
}
