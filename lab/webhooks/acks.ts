// Measures how fast webhooks are acknowledged, in a process that votes at the same time.
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { machineClock } from "../../src/adapters/clock.ts";
import { defaultPacing } from "../../src/adapters/github/api/rate-limit.ts";
import { openGithubEdge } from "../../src/adapters/github/edge.ts";
import type { GithubSettings } from "../../src/adapters/github/settings.ts";
import { webhookPath } from "../../src/adapters/github/webhook-endpoint.ts";
import { defaultLabels } from "../../src/adapters/github/webhook/payload.ts";
import { openDays } from "../../src/adapters/sqlite/daily-spending.ts";
import { openInbox } from "../../src/adapters/sqlite/inbox.ts";
import { openJournal } from "../../src/adapters/sqlite/journal.ts";
import { DayLedger } from "../../src/engine/budget/daily-limits.ts";
import type { Model } from "../../src/engine/ports.ts";
import { openEndpoint } from "../../src/service/endpoint.ts";
import { openServer } from "../../src/service/http-server.ts";
import { openLog } from "../../src/service/log.ts";
import { githubPace, openRuns } from "../../src/service/runs.ts";
import { emptySpool, spoolFiles } from "../../src/service/webhook-spool.ts";
import type { Ack, Order } from "./deliver.ts";
import { openReceiver, send, sendAndProbe } from "./processes.ts";
import { runsAtOnce, votingAgents, votingModel, votingRuns } from "./voting.ts";

interface AckOptions {
  readonly seconds: number;
  /** Deliveries a second, at random moments. */
  readonly rate: number;
  /** What the simulated model's latency lets through; 0 for an engine without runs. */
  readonly votes: number;
}

/**
 * Three measurements in one folder: the App as `npm start` has it but for the answers of GitHub and
 * the model; a server that only appends and syncs; and the App's endpoint under `kill -9`.
 * Times are milliseconds from a request to the end of its answer, as the sender sees them.
 */
export async function measureAcks(o: AckOptions) {
  const folder = mkdtempSync(join(tmpdir(), "quorum-webhooks-"));
  try {
    const { acks, syncsMs, votesPerSecond } = await loaded(o, folder);
    const lost = await missingFrom(folder, acks);
    const figures = figuresOf(acks, syncsMs);
    const floor = await measureFloor(o, folder);
    return {
      ...figures,
      votesPerSecond,
      kept: acks.length - lost,
      lost,
      p99ToDisk: figures.p99Ms / figures.diskP99Ms,
      senderLagP99Ms: quantile(
        acks.map((ack) => ack.lagMs),
        0.99,
      ),
      floorP50Ms: floor.p50Ms,
      floorP99Ms: floor.p99Ms,
      floorDiskP99Ms: floor.diskP99Ms,
      floorP99ToDisk: floor.p99Ms / floor.diskP99Ms,
      ...(await measureKill(o, folder)),
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const orderOf = (o: AckOptions, url: string, secret: string): Order => ({
  url,
  secret,
  deliveries: Math.max(1, Math.round(o.seconds * o.rate)),
  ratePerSecond: o.rate,
  stopsAtFailure: false,
});

/** Opens the inbox as a restart does. @returns how many of the deliveries it does not hold. */
async function missingFrom(folder: string, acks: readonly Ack[]): Promise<number> {
  const inbox = openInbox(join(folder, "inbox.db"));
  await emptySpool(spoolFiles(folder), inbox.put);
  const missing = acks.filter((ack) => !inbox.holds(ack.delivery));
  inbox.close();
  return missing.length;
}

async function measureFloor(o: AckOptions, folder: string) {
  const receiver = await openReceiver("floor", join(folder, "floor"), "");
  try {
    const { acks, syncsMs } = await sendAndProbe(orderOf(o, receiver.url, "unchecked"), folder);
    return figuresOf(acks, syncsMs);
  } finally {
    await receiver.kill();
  }
}

/** Kills the endpoint halfway through the deliveries, or after about two seconds. */
async function measureKill(o: AckOptions, folder: string) {
  const [data, secret] = [mkdtempSync(join(folder, "killed-")), randomBytes(16).toString("hex")];
  const receiver = await openReceiver("inbox", data, secret);
  const order = { ...orderOf(o, receiver.url, secret), stopsAtFailure: true };
  const sending = send(order);
  const half = receiver.stored(Math.min(order.deliveries / 2, 2 * o.rate));
  await Promise.race([half, sending]).finally(() => receiver.kill());
  const acknowledged = (await sending).filter((ack) => ack.status === 202);
  return {
    ackedBeforeKill: acknowledged.length,
    lostAfterKill: await missingFrom(data, acknowledged),
  };
}

function figuresOf(acks: readonly Ack[], syncsMs: readonly number[]) {
  const times = acks.map((ack) => ack.ms);
  return {
    deliveries: acks.length,
    ratePerSecond: (acks.length * 1000) / (acks.at(-1)?.sentAt ?? 1),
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
  const woken = { ...runs, hear: () => engine.hear() };
  const edge = openGithubEdge(settings, woken, inbox, machineClock, log);
  const endpoint = { host: "127.0.0.1", port: 0, secrets: settings.secrets, folder };
  const server = await openEndpoint(endpoint, log, { inbox, arrived: edge.arrived });
  const starting = Array.from({ length: o.votes > 0 ? runsAtOnce : 0 }, () => engine.start(next()));
  if (o.votes > 0) await warm.promise;
  const before = { votes, at: performance.now() };
  const sent = await sendAndProbe(orderOf(o, server.url + webhookPath, settings.secret), folder);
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
      const reservation = await ledger.reserve({
        microUsd: model.costMax(prompt, draw),
        tokens: 0,
      });
      const sample = await model.sample(prompt, draw);
      if (reservation.kind === "reserved" && sample.kind !== "failed") {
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
    privateKey: privateKey.export({ type: "pkcs1", format: "pem" }),
    secret,
    secrets: [secret],
    accounts: "*",
    apiUrl,
    labels: defaultLabels,
    pacing: defaultPacing,
    sweepMs: 300_000,
  };
}
