// Measures how fast webhooks are acknowledged, in a process that votes at the same time.
import { spawn } from "node:child_process";
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { machineClock } from "../../src/clock.ts";
import { openServer } from "../../src/server.ts";
import { defaultPacing } from "../../src/github/api/rate-limit.ts";
import { githubEdge } from "../../src/github/edge.ts";
import { webhookPath } from "../../src/github/ingress.ts";
import { defaultLabels } from "../../src/github/webhook/outcome.ts";
import type { GithubSettings } from "../../src/github/settings.ts";
import type { Model } from "../../src/engine/ports.ts";
import { githubPace, openRuns } from "../../src/runs.ts";
import { openLog } from "../../src/log.ts";
import { DayLedger } from "../../src/engine/budget/ledger.ts";
import { runsAtOnce, votingAgents, votingModel, votingRuns } from "./voting.ts";
import { openDays } from "../../src/sqlite/days.ts";
import { openInbox } from "../../src/sqlite/inbox.ts";
import { openJournal } from "../../src/sqlite/journal.ts";
import { packageFile } from "../../src/package.ts";
import { deliveredShape, type Ack, type Delivered, type Order } from "./deliver.ts";
import { Refusal } from "../../src/cli/verb.ts";

interface AckOptions {
  readonly seconds: number;
  /** Deliveries a second, at random moments. */
  readonly rate: number;
  /** What the simulated model's latency lets through. */
  readonly votes: number;
}

interface AckReport {
  readonly deliveries: number;
  readonly ratePerSecond: number;
  /** From the request to the end of its answer, as the sender sees it. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  /** Deliveries that were answered 202. */
  readonly acknowledged: number;
  /** One synced write to the same disk meanwhile: no durable answer can be faster. */
  readonly diskP50Ms: number;
  readonly diskP99Ms: number;
  readonly votesPerSecond: number;
  /** Deliveries that the inbox holds after it was closed and opened again. */
  readonly kept: number;
}

/** All as `npm start` has it but the answers of GitHub and the model; in a folder of its own. */
export async function measureAcks(o: AckOptions): Promise<AckReport> {
  const folder = mkdtempSync(join(tmpdir(), "quorum-webhooks-"));
  try {
    const { acks, syncsMs, votesPerSecond } = await loaded(o, folder);
    const inbox = openInbox(join(folder, "inbox.db"));
    const kept = acks.filter((ack) => inbox.holds(ack.delivery)).length;
    inbox.close();
    return { ...figuresOf(acks, syncsMs), votesPerSecond, kept };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function figuresOf(acks: readonly Ack[], syncsMs: readonly number[]) {
  const times = acks.map((ack) => ack.ms);
  const lastMs = Math.max(...acks.map((ack) => ack.sentAt));
  return {
    deliveries: acks.length,
    ratePerSecond: (acks.length * 1000) / lastMs,
    p50Ms: quantile(times, 0.5),
    p99Ms: quantile(times, 0.99),
    maxMs: quantile(times, 1),
    acknowledged: acks.filter((ack) => ack.status === 202).length,
    diskP50Ms: quantile(syncsMs, 0.5),
    diskP99Ms: quantile(syncsMs, 0.99),
  };
}

/** The least value that so large a share of all does not exceed. */
function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
}

async function loaded(o: AckOptions, folder: string) {
  const journal = openJournal(join(folder, "journal.db"));
  const inbox = openInbox(join(folder, "inbox.db"));
  const log = openLog("info", join(folder, "log"));
  const { next, repository } = votingRuns(machineClock);
  const paced = votingModel(o.votes, machineClock);
  const days = openDays(join(folder, "days.db"));
  const ledger = new DayLedger(days, { microUsd: 1e12, tokens: null }, machineClock.now);
  const model = charged(paced, ledger);
  const ports = { clock: machineClock, journal, model, sandbox: null, repository };
  let votes = 0;
  const warm = Promise.withResolvers<void>();
  const { engine, runs } = openRuns({
    ports,
    agents: votingAgents,
    log,
    pace: githubPace,
    models: ["simulated"],
    seed: null,
    watch(event) {
      if (event.kind === "answered") votes += 1;
      if (event.kind === "failed") warm.reject(new Error(event.because));
      if (event.kind === "gatePosted") starting.push(engine.start(next()));
      if (votes >= o.votes) warm.resolve();
    },
  });
  // Whatever the edge might ask of GitHub ends at a listener of our own.
  const api = await openServer((_, response) => void response.writeHead(404).end(), "127.0.0.1", 0);
  const settings = settingsWith(randomBytes(16).toString("hex"), api.url);
  const woken = { ...runs, wake: () => engine.wake(() => true) };
  const edge = githubEdge(settings, woken, inbox, machineClock, log);
  const server = await openServer(edge.handler, "127.0.0.1", 0);
  const starting = Array.from({ length: runsAtOnce }, () => engine.start(next()));
  await warm.promise;
  const before = { votes, at: performance.now() };
  const { secret } = settings;
  const sent = await delivered({
    file: join(folder, "synced"),
    url: `${server.url}${webhookPath}`,
    secret,
    deliveries: Math.max(1, Math.round(o.seconds * o.rate)),
    ratePerSecond: o.rate,
  });
  const votesPerSecond = ((votes - before.votes) * 1000) / (performance.now() - before.at);
  await server.close();
  await edge.drain();
  const stopped = engine.stop();
  paced.release();
  await stopped;
  await Promise.all(starting);
  await api.close();
  for (const file of [inbox, days, journal]) file.close();
  return { ...sent, votesPerSecond };
}

/** Every call is put on the day's account, as calls of a real model are. */
function charged(model: Model, ledger: DayLedger): Model {
  return {
    ...model,
    async sample(prompt, draw) {
      const reservation = ledger.reserve({ microUsd: model.costMax(prompt, draw), tokens: 0 });
      const sample = await model.sample(prompt, draw);
      if (reservation.kind === "reserved" && sample.kind !== "faltered") {
        reservation.settle({ microUsd: sample.usage.microUsd, tokens: 0 });
      }
      return sample;
    },
  };
}

function settingsWith(
  secret: string,
  apiUrl: string,
): GithubSettings & { readonly secret: string } {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return {
    appId: 1,
    privateKey: privateKey.export({ type: "pkcs1", format: "pem" }).toString(),
    secret,
    secrets: [secret],
    apiUrl,
    labels: defaultLabels,
    pacing: defaultPacing,
    sweepMs: 300_000,
  };
}

/** Another process sends, so that its work does not hold up the loop that answers. */
async function delivered(order: Order): Promise<Delivered> {
  const script = packageFile("lab/webhooks/deliver.ts");
  const child = spawn(process.execPath, [script, JSON.stringify(order)], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const said = await text(child.stdout);
  if (said === "") throw new Refusal("The process that sends the deliveries ended too early.");
  return deliveredShape.parse(JSON.parse(said));
}
