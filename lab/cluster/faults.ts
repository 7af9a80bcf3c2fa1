// The faults: workers killed with -9, crashes of the database, a partition and a frozen worker.
import { setTimeout } from "node:timers/promises";
import { Refusal } from "../../src/cli/verb.ts";
import { random, type Random } from "../simulate/random.ts";
import { startLimitMs, type Cluster, type Worker } from "./cluster.ts";
import { until } from "./process.ts";

export interface FaultPlan {
  readonly kills: number;
  readonly restarts: number;
  readonly hasPartition: boolean;
  readonly seed: number;
}

export interface Fault {
  readonly kind: "kill" | "restart" | "partition" | "freeze";
  readonly from: number;
  readonly to: number;
  /** The worker, and the id under which it held its lease. */
  readonly worker?: string;
  readonly member?: string | undefined;
}

/** Longer than a lease, and than the time in which others must take over. */
const awayMs = 18_000;
/** Every fifth time, the database is down for longer than a lease. */
const downMs = { short: 1000, long: 12_000 };
const lifeMsMax = 4000;

/**
 * One worker at a time is spared, and the runs gather there. Of every 50 kills, the first 20 change
 * it often, to hit owners of runs; the others leave it, so that its runs get past their quiet time.
 */
const turnAfter = (kills: number): number =>
  11 * Math.floor(kills / 50) + Math.min(10, Math.floor((kills % 50) / 2));

interface Stage {
  readonly cluster: Cluster;
  readonly stop: AbortSignal;
  readonly faults: Fault[];
}

/** @param pace is awaited with the share of kills that is done, from 0 to 1. */
export async function inflict(plan: FaultPlan, stage: Stage, pace: (share: number) => unknown) {
  const { cluster, stop } = stage;
  const chance = random(`faults ${plan.seed}`);
  const absences = plan.hasPartition ? (["partition", "freeze"] as const) : [];
  const left = { kills: plan.kills, absences: [...absences] };
  const share = (): number => (plan.kills === 0 ? 1 : 1 - left.kills / plan.kills);
  const spared = () => turnAfter(plan.kills - left.kills) % cluster.workers.length;
  const isAbsenceDue = () => left.absences.length > 0 && share() >= 1 - left.absences.length / 3;
  const harass = async (worker: Worker): Promise<void> => {
    while (left.kills > 0 || left.absences.length > 0) {
      await awaitReady(worker, stop);
      // Work can only go on elsewhere while the spared worker is up.
      const other = cluster.workers[spared()];
      const mayStrike = other !== worker && (await other?.isReady()) === true;
      if (!mayStrike) await setTimeout(500);
      else if (isAbsenceDue()) await keepAway(left.absences.shift() ?? "freeze", worker, stage);
      else if (left.kills > 0) {
        left.kills -= 1;
        await pace(share());
        await kill(worker, stage, chance);
      }
    }
  };
  const restartAll = async (): Promise<void> => {
    for (let n = 0; n < plan.restarts; n += 1) {
      await until(() => share() >= (n + 0.5) / plan.restarts, Infinity, stop);
      await restart(n % 5 === 4 ? downMs.long : downMs.short, stage);
      await awaitReady(cluster.web, stop);
    }
  };
  await Promise.all([...cluster.workers.map(harass), restartAll()]);
}

async function awaitReady(worker: Worker, stop: AbortSignal): Promise<void> {
  if (await until(worker.isReady, startLimitMs, stop)) return;
  throw new Refusal(`The ${worker.name} did not get ready again:\n${worker.logs().slice(-2000)}`);
}

/** Resolves when the worker's next such request arrives, or after the limit. */
function next(act: "call" | "write", { name }: Worker, { cluster }: Stage, limitMs: number) {
  const arrived = Promise.withResolvers<void>();
  const hear = (kind: string): void => {
    if (kind === act) arrived.resolve();
  };
  cluster.acts.on(name, hear);
  const waited = Promise.race([arrived.promise, setTimeout(limitMs)]);
  return waited.finally(() => cluster.acts.off(name, hear));
}

/** Where it can, it strikes during a model call, or during a write that GitHub carries out. */
async function kill(worker: Worker, stage: Stage, chance: Random): Promise<void> {
  await next(chance() < 0.7 ? "write" : "call", worker, stage, chance.between(1000, lifeMsMax));
  const at = Date.now();
  const member = worker.members().at(-1);
  await worker.replace();
  stage.faults.push({ kind: "kill", from: at, to: at, worker: worker.name, member });
}

async function keepAway(kind: "partition" | "freeze", worker: Worker, stage: Stage) {
  await next("call", worker, stage, 15_000);
  const [from, member] = [Date.now(), worker.members().at(-1)];
  if (kind === "partition") worker.database.cut();
  else worker.process().signal("SIGSTOP");
  await setTimeout(awayMs, null, { signal: stage.stop });
  stage.faults.push({ kind, from, to: Date.now(), worker: worker.name, member });
  if (kind === "partition") worker.database.mend();
  else worker.process().signal("SIGCONT");
  // It must find out by itself that its lease is over.
  const hasRejoined = async () => (await worker.isReady()) && worker.members().at(-1) !== member;
  if (await until(hasRejoined, startLimitMs, stage.stop)) return;
  const state = worker.process().state();
  throw new Refusal(`The ${worker.name} did not join again after the ${kind}: ${state}.`);
}

async function restart(ms: number, { cluster, faults, stop }: Stage): Promise<void> {
  const from = Date.now();
  await cluster.postgres.crash();
  await setTimeout(ms, null, { signal: stop });
  await cluster.postgres.start();
  faults.push({ kind: "restart", from, to: Date.now() });
  await setTimeout(3000, null, { signal: stop });
}
