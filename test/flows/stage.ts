// The whole app over a local GitHub: forge with CI, edge, engine and journal; only the agents'
// answers are made up. Every request, answer and webhook is held to GitHub's description.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import {
  startForge,
  type CiJob,
  type CiResult,
  type FaultPlan,
  type Forge,
  type ForgeOptions,
} from "../../lab/forge/forge.ts";
import type { Policy } from "../../lab/forge/policy.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import { events, permissions } from "../../src/adapters/github/app-manifest.ts";
import { openGithubEdge, type GithubEdge } from "../../src/adapters/github/edge.ts";
import { makeTryOut } from "../../src/adapters/github/takeover/try-out.ts";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { openTakeovers } from "../../src/adapters/sqlite/takeovers-and-welcomes.ts";
import type { Plan } from "../../src/core/brief/brief.ts";
import type { Event } from "../../src/core/run/event.ts";
import type { Run } from "../../src/core/run/state.ts";
import type { Sandbox } from "../../src/core/verify/sandbox-port.ts";
import type { Agents } from "../../src/engine/agents/agents.ts";
import type { Engine } from "../../src/engine/interface.ts";
import type { Clock, Model, Repository } from "../../src/engine/ports.ts";
import { memoryDays } from "../../src/engine/stores.ts";
import { githubPace, openRuns } from "../../src/service/runs.ts";
import { makeContract } from "../contract/openapi/watched.ts";
import { planOf } from "../core/run/facts.ts";
import { keys } from "../keys.ts";
import { until } from "../until.ts";
import { withEditor } from "./editor.ts";
import { fastClock } from "./fast-clock.ts";
import { makeReader, type Reader } from "./reader.ts";

export const name = "octo/hello";
export const twoUnits = planOf(unit("u1"), unit("u2", ["u1"]));
const secret = "a secret of good length";

/** The default vote, except that a unit that fails is put before a person at once. */
export const settings = "vote: {replan: false}\n";

/** The same, but even a small fix on which the solutions agree gets two voters. */
export const alwaysVoting = "vote: {replan: false, ballots: 3}\n";

/** What the repository holds: CI on pull requests, and these settings. */
const files = {
  "README.md": "hello\n",
  ".github/workflows/ci.yml": "on: pull_request\njobs: {test: {steps: [{run: check}]}}\n",
  ".github/quorum.yml": settings,
};

export interface Scene {
  readonly plan?: Plan;
  /** What child runs plan. */
  readonly inner?: Plan;
  readonly files?: Readonly<Record<string, string>>;
  /** Leaves out the default files, and so the CI workflow. */
  readonly bare?: true;
  readonly isPrivate?: true;
  readonly faults?: FaultPlan;
  /** Instead of the manifest's; undefined for one that the app lacks. */
  readonly permissions?: Readonly<Record<string, string | undefined>>;
  /** Branch rules and merge settings. */
  readonly policy?: Policy;
  /** In the machine's milliseconds. */
  readonly readLagMs?: number;
  readonly apiVersion?: ForgeOptions["apiVersion"];
  /** Holds only requests to GitHub's description; for tests that repeat them very often. */
  readonly trustsForge?: boolean;
  /** How long the app allows reads to lag, in its own milliseconds. */
  readonly quietMs?: number;
  readonly ci?: (job: CiJob) => Promise<CiResult>;
  /** Delays a job whose `needs:` have ended; until it resolves, the job has no check run. */
  readonly starting?: (job: string) => Promise<void>;
  /** What an agent says for code, by the key of the sample; `right` by default. */
  readonly answer?: (place: string) => string;
  /** Instead of GitHub's own. */
  readonly rateLimit?: ForgeOptions["rateLimit"];
  readonly edge?: Pick<Parameters<typeof openGithubEdge>[0], "pacing" | "limits">;
  /** Sees the body of each request of the app first, and may delay or fail it. */
  readonly sending?: (body: string) => Promise<void>;
  /** Wraps the fetch of the app, to replace what it sends or receives. */
  readonly wrap?: (fetcher: typeof fetch) => typeof fetch;
  /** Instead of agents of one mind; `plan` and `answer` say nothing then. */
  readonly agents?: Agents;
  readonly model?: Model;
  /** Replaces methods of the app's repository. */
  readonly repository?: Partial<Repository>;
  /** In memory by default. */
  readonly journalFile?: string;
  /** None by default: then CI alone verifies. */
  readonly sandbox?: Sandbox;
  /** Whether `model` answers a setup agent. */
  readonly hasSetupAgent?: true;
  /** Starts runs as an earlier release did. */
  /** How many times faster than the machine's the app's time runs; 50 by default. */
  readonly speed?: number;
  /** Whether a push creates a suite for Quorum; by default, Quorum has turned that off before. */
  readonly autoSuites?: "on" | "locked";
  /** Another clock, with the waits of production; `send` carries each request of the app. */
  readonly time?: { readonly clock: Clock; send(job: () => Promise<Response>): Promise<Response> };
}

/** For approvals, whose time on the forge is compared with the brief's on the app's clock. */
export const realTime: Scene = { speed: 1, quietMs: 100 };

export interface Stage extends Reader {
  readonly forge: Forge;
  readonly edge: GithubEdge;
  readonly engine: Engine;
  readonly appId: number;
  readonly installation: number;
  /** Everything that every run recorded, oldest first. */
  readonly events: readonly Event[];
  /** Warnings and errors of the app. */
  readonly logged: readonly string[];
  /** The newest run on an issue. Throws when there is none. */
  run(issue: number): Run;
  /** Files an issue as eve and labels it as ann. @returns its number. */
  labelled(label?: string, body?: string): Promise<number>;
  /** A comment of somebody with a command. @returns what `answer` does. */
  command(as: string, issue: number, text: string): Promise<string>;
}

const cleanups: (() => Promise<unknown> | void)[] = [];
/** Takes down whatever the tests set up, the newest first. */
export async function tearDown(): Promise<void> {
  for (const clean of cleanups.splice(0).toReversed()) await clean();
}

export async function openServer() {
  const made: { edge: GithubEdge | null } = { edge: null };
  const server = createServer((request, response) => made.edge?.handler(request, response));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  const port = typeof address === "object" && address ? address.port : 0;
  cleanups.push(() => {
    server.close();
    server.closeAllConnections();
  });
  return { made, url: `http://127.0.0.1:${port}${webhookPath}` };
}

const usage = { inputTokens: 1, outputTokens: 1, microUsd: 1 };
export const modelOf = (answer: (place: string) => string): Model => ({
  costMax: () => 1,
  async sample({ about: { task }, user }) {
    const writes = task.role === "code" || (task.role === "examine" && task.purpose === "repair");
    const text = writes ? answer(user) : "right";
    return { kind: "answered", text, finish: "stop", usage };
  },
});

const passing = async (): Promise<CiResult> => ({ conclusion: "success", output: "ok" });

/** octo owns the repository, ann may write, tom may triage, eve may only read. */
export async function openForge(scene: Scene) {
  const dir = mkdtempSync(join(tmpdir(), "quorum-app-"));
  cleanups.push(() => rmSync(dir, { recursive: true, force: true }));
  const { faults = {}, ci = passing, starting, rateLimit, readLagMs = 0, apiVersion } = scene;
  const limited = rateLimit === undefined ? {} : { rateLimit };
  const forge = await startForge({
    dir,
    faults,
    ci: { run: ci, starting },
    readLagMs,
    apiVersion,
    ...limited,
  });
  cleanups.push(() => forge.close());
  const { admin } = forge;
  for (const login of ["octo", "ann", "tom", "eve"]) await admin.createUser(login);
  const draft = {
    owner: "octo",
    name: "hello",
    private: scene.isPrivate ?? false,
    defaultBranch: "main",
  };
  const id = await admin.createRepository(draft);
  await admin.setPermission(name, "ann", "write");
  await admin.setPermission(name, "tom", "triage");
  if (scene.isPrivate) await admin.setPermission(name, "eve", "read");
  await admin.pushDirectory(name, { ...(!scene.bare && files), ...scene.files }, "One");
  await admin.setPolicy(name, scene.policy ?? {});
  return { forge, id };
}

const grantedIn = (scene: Scene): Record<string, string> =>
  Object.fromEntries(
    Object.entries({ ...permissions, ...scene.permissions }).flatMap(([one, level]) =>
      level ? [[one, level]] : [],
    ),
  );

export async function stage(scene: Scene = {}): Promise<Stage> {
  const { forge, id } = await openForge(scene);
  const { admin } = forge;
  const contract = makeContract(scene.trustsForge);
  cleanups.push(() => {
    // The description is that of the version which Quorum asks for.
    if (!scene.apiVersion) expect(contract.problems(forge)).toEqual([]);
  });
  const receiver = await openServer();
  const hook = { webhookUrl: receiver.url, webhookSecret: secret, public: true };
  const app = await admin.createApp({
    slug: "quorum",
    events,
    keys,
    ...hook,
    permissions: grantedIn(scene),
  });
  const installation = await admin.install("quorum", [name]);
  forge.checksTab.setAutoSuites(name, app.appId, scene.autoSuites ?? "off");
  const clock = scene.time?.clock ?? fastClock(scene.speed ?? 50);
  const [journal, inbox] = [openJournal(scene.journalFile ?? ":memory:"), openInbox(":memory:")];
  const store = openTakeovers(":memory:");
  const told: Event[] = [];
  const logged: string[] = [];
  const say = (fields: unknown, message: string): void => {
    logged.push(`${message} ${JSON.stringify(fields)}`);
  };
  const log = { debug: () => {}, info: () => {}, warn: say, error: say };
  const ports = {
    clock,
    journal,
    model: scene.model ?? modelOf(scene.answer ?? (() => "right")),
    sandbox: scene.sandbox ?? null,
    repository: (ref: Parameters<GithubEdge["repository"]>[0]) =>
      scene.repository ? { ...edge.repository(ref), ...scene.repository } : edge.repository(ref),
  };
  const agents = withEditor(scene.agents ?? simulatedAgents({ plan: twoUnits, ...scene }));
  const { engine, runs } = openRuns({
    ports,
    agents,
    log,
    pace: scene.time
      ? githubPace
      : { quietMs: scene.quietMs ?? 2000, pollMs: 60_000, publishMs: 1000 },
    models: agents.models,
    seed: "seed",
    hasSetupAgent: scene.hasSetupAgent ?? false,
    watch: (event) => told.push(event),
  });
  const send = scene.wrap?.(contract.fetch) ?? contract.fetch;
  const edge = openGithubEdge(
    {
      appId: app.appId,
      privateKey: app.privateKeyPem,
      secrets: [secret],
      accounts: "*",
      apiUrl: forge.url,
      labels: defaultLabels,
      pacing: { ...defaultPacing, spacingMs: 0, writesPerMinuteMax: 10_000 },
      sweepMs: scene.time ? 300_000 : 3_600_000,
      ...scene.edge,
      async fetch(url, init) {
        if (typeof init?.body === "string") await scene.sending?.(init.body);
        return scene.time?.send(() => send(url, init)) ?? send(url, init);
      },
    },
    runs,
    inbox,
    clock,
    log,
    {
      store,
      journal,
      days: memoryDays(),
      engine,
      pushUnverified: true,
      pace: githubPace,
      tryOut: makeTryOut(ports.sandbox),
    },
  );
  receiver.made.edge = edge;
  edge.start();
  cleanups.push(async () => {
    await edge.drain();
    await engine.stop();
  });
  const token = await admin.createUserToken("octo");
  const reader = makeReader(`${forge.url}/repos/${name}`, contract.fetch, token);
  return {
    ...reader,
    forge,
    edge,
    engine,
    appId: app.appId,
    installation,
    events: told,
    logged,
    run(issue) {
      const [newest] = runs.runsOf(id, issue);
      const run = newest === undefined ? null : engine.read(newest.id);
      if (run === null) throw new Error(`no run on #${issue}: ${logged.join("; ")}`);
      return run;
    },
    async labelled(label = "quorum:auto", body = "Please do it right.") {
      const number = await admin.createIssue(name, "eve", { title: "Do it", body });
      await admin.labelIssue(name, "ann", number, label);
      await until(`a run on #${number}`, () => runs.runsOf(id, number).length > 0);
      return number;
    },
    command: async (as, issue, text) =>
      await reader.answer(issue, await admin.comment(name, as, issue, text)),
  };
}
