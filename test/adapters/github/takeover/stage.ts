// The App beside the jobs of the Action, on one forge and one virtual clock. It can be killed.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { simulatedAgents } from "../../../../lab/simulate/agents.ts";
import { defaultPacing } from "../../../../src/adapters/github/api/rate-limit.ts";
import { events as subscribed, permissions } from "../../../../src/adapters/github/app-manifest.ts";
import { openGithubEdge, type GithubEdge } from "../../../../src/adapters/github/edge.ts";
import { makeTryOut } from "../../../../src/adapters/github/takeover/try-out.ts";
import { defaultLabels } from "../../../../src/adapters/github/webhook/payload.ts";
import { openDisk } from "../../../../src/adapters/sqlite/flush-to-disk.ts";
import { openInbox } from "../../../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../../../src/adapters/sqlite/journal.ts";
import { openTakeovers } from "../../../../src/adapters/sqlite/takeovers-and-welcomes.ts";
import { renderWorkflow, workflowPath } from "../../../../src/cli/init/workflow.ts";
import type { Event } from "../../../../src/core/run/event.ts";
import { OutsideError, type Clock, type Ports } from "../../../../src/engine/ports.ts";
import { memoryDays } from "../../../../src/engine/stores.ts";
import { githubPace, openRuns } from "../../../../src/service/runs.ts";
import { oneUnit } from "../../../flows/held.ts";
import { modelOf, name, openServer, type Scene } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { keys } from "../../../keys.ts";
import { isolates, opened } from "../../sandbox/opened.ts";
import { jobStage, type JobStage } from "../action/stage.ts";

export const withWorkflow = {
  files: { [workflowPath]: renderWorkflow({ action: "octo/quorum@v1" }) },
};

/** For tests that only need a run to reach its end. */
export const smallStage = (scene: Scene = {}) => jobStage({ plan: oneUnit, ...scene });

interface Options extends Pick<Scene, "plan" | "inner" | "wrap"> {
  readonly pushUnverified?: boolean;
  /** Tries imported runs out in a real process, which takes a second. */
  readonly triesOut?: true;
  /** Called before and after each write to the ref or to a store; true kills the App there. */
  readonly dies?: (step: string) => boolean;
}

const secret = "a secret of good length";
const never = new Promise<never>(() => undefined);
const unsynced = () => openDisk(":memory:");

/** Installs the App. Its data outlasts its processes, of which `start` begins one. */
export async function installApp(s: JobStage, options: Options = {}) {
  const sandbox = options.triesOut && isolates ? await opened() : null;
  onTestFinished(() => sandbox?.end());
  const receiver = await openServer();
  const hook = { webhookUrl: receiver.url, webhookSecret: secret, public: true };
  const draft = { slug: "quorum", permissions, events: subscribed, keys, ...hook };
  const { appId, privateKeyPem: privateKey } = await s.admin.createApp(draft);
  const installation = await s.admin.install("quorum", [name]);
  s.forge.checksTab.setAutoSuites(name, appId, "off");
  const folder = mkdtempSync(join(tmpdir(), "quorum-takeover-"));
  const [ledger, records] = [new Map<string, number>(), openTakeovers(":memory:")];
  const journal = openJournal(":memory:");
  const [events, logged]: [Event[], string[]] = [[], []];
  let current: ReturnType<typeof start> | null = null;
  onTestFinished(() => {
    current?.kill();
    rmSync(folder, { recursive: true, force: true });
  });

  function start(dies = options.dies) {
    const inbox = openInbox(join(folder, "inbox.db"), unsynced);
    let isDead = false;
    const kill = (): void => {
      if (!isDead) inbox.close();
      isDead = true;
      receiver.made.edge = { ...edge, handler: (_, response) => response.writeHead(502).end() };
    };
    const check = (step: string): void => {
      if (!isDead && dies?.(step)) kill();
      if (isDead) throw new OutsideError("killed", { outcome: "none" });
    };
    const step =
      <A extends unknown[], R>(what: string, write: (...all: A) => R) =>
      (...all: A): R => {
        check(`before ${what}`);
        const result = write(...all);
        check(`after ${what}`);
        return result;
      };
    const clock: Clock = {
      now: s.clock.now,
      at: (when, wake) => s.clock.at(when, () => isDead || wake()),
    };
    const say = (fields: unknown, text: string) =>
      isDead || logged.push(`${text} ${JSON.stringify(fields)}`);
    const log = { debug: () => {}, info: () => {}, warn: say, error: say };
    const agents = simulatedAgents({ plan: oneUnit, ...options });
    const ports: Ports = {
      clock,
      journal: {
        ...journal,
        append: (...all) => (isDead ? { ok: false, error: "stale" } : journal.append(...all)),
      },
      model: modelOf(() => "right"),
      sandbox: null,
      repository: (ref) => edge.repository(ref),
    };
    const { pushUnverified = true } = options;
    const frame = { ports, agents, log, pace: githubPace, models: agents.models, seed: "seed" };
    const { engine, runs } = openRuns({ ...frame, watch: (one) => events.push(one) });
    const send = options.wrap?.(s.contract.fetch) ?? s.contract.fetch;
    const fetcher: typeof fetch = async (url, init) => {
      const isPush = typeof url === "string" && url.endsWith("receive-pack");
      if (isPush && !isDead && dies?.("before the claim")) kill();
      const response = await (isDead ? never : s.send(() => send(url, init)));
      if (isPush && !isDead && dies?.("after the claim")) kill();
      return isDead ? await never : response;
    };
    const days = memoryDays(ledger);
    const edge: GithubEdge = openGithubEdge(
      {
        appId,
        privateKey,
        secrets: [secret],
        apiUrl: s.forge.url,
        labels: defaultLabels,
        pacing: defaultPacing,
        sweepMs: 5 * minute,
        fetch: fetcher,
      },
      runs,
      {
        ...inbox,
        claim: (now) => (isDead ? null : inbox.claim(now)),
        dueAt: () => (isDead ? null : inbox.dueAt()),
        done: (...all) => {
          if (!isDead) inbox.done(...all);
        },
        failed: (...all) => {
          if (!isDead) inbox.failed(...all);
        },
      },
      clock,
      log,
      {
        store: { ...records, write: step("a record", records.write) },
        journal: {
          ...journal,
          flush: step("a flush", journal.flush),
          end: step("an end", journal.end),
        },
        days: { ...days, raise: step("the ledger", days.raise) },
        engine,
        pushUnverified,
        pace: githubPace,
        async tryOut(all) {
          const verdicts = sandbox ? makeTryOut(sandbox)(all) : Promise.resolve([]);
          await s.send(() => verdicts.then(() => new Response()));
          return await verdicts;
        },
      },
    );
    receiver.made.edge = edge;
    engine.resume();
    edge.start();
    const process = { edge, engine, runs, inbox, kill, isDead: () => isDead };
    current = process;
    return process;
  }

  return {
    start,
    credentials: { appId, privateKey },
    installation,
    journal,
    ledger,
    events,
    logged,
  };
}

/** Who wrote each comment on an issue, and the kind of its marker; without notices. */
export const talk = async (s: JobStage, issue: number): Promise<string[]> =>
  (await s.comments(issue)).flatMap(({ body, user }) => {
    const kind = /<!-- quorum[:-]([\w:]+)/.exec(body)?.[1];
    return kind && kind !== "ask" ? `${user.login} ${kind}` : [];
  });

export async function expectDone(s: JobStage, issue: number, merged = [false]) {
  await s.within(
    30 * minute,
    async () => !!(await s.status(issue))?.body.includes("ready for review ·"),
  );
  expect((await s.pulls()).map((pull) => pull.merged_at !== null)).toEqual(merged);
}
