// Plays issues through a cluster, with or without faults, until all are finished.
import { startCluster, type Cluster, type Shape } from "./cluster.ts";
import { gather } from "./evidence.ts";
import { inflict, type Fault, type FaultPlan } from "./faults.ts";
import { observe } from "./observer.ts";
import { until } from "./process.ts";
import type { Scope } from "./scope.ts";
import { usageOf } from "./usage.ts";

export interface Setting extends Shape {
  readonly runs: number;
  /** Null opens all issues at once, and measures what they take. */
  readonly faults: FaultPlan | null;
}

/** After the last fault, or the last issue that was finished. */
const stalledMs = 300_000;

export async function play(setting: Setting, scope: Scope, say: (line: string) => void) {
  const cluster = await startCluster({ ...setting, commands: setting.faults ? 8 : 0 }, scope);
  const { db, heads, owners } = await observe(cluster.url, scope);
  const { github } = cluster;
  const [faults, { stop }] = [new Array<Fault>(), scope];
  const isShared = () => new Set(owners.at(-1)?.members.map((one) => one ?? NaN)).size;
  await until(() => isShared() === setting.workers, 60_000, stop);
  const before = await usageOf(cluster, db.query);
  let [asked, finished] = [0, 0];
  const ask = async (share: number): Promise<void> => {
    for (const due = Math.min(1, share + 0.1) * setting.runs; asked < due;) {
      asked += 1;
      await github.openIssue();
    }
  };
  const redeliver = redelivering(cluster);
  const attend = async (): Promise<boolean> => {
    await redeliver();
    const now = await github.attend();
    if (now > finished) say(`${now} of ${setting.runs} runs over, ${faults.length} faults`);
    return (finished = now) === setting.runs;
  };
  if (setting.faults) {
    await ask(0);
    let isOver = false;
    const attending = until(async () => (await attend(), isOver), Infinity, stop);
    const inflicting = inflict(setting.faults, { cluster, stop, faults }, ask);
    await Promise.all([inflicting.finally(() => (isOver = true)), attending]);
  }
  await ask(1);
  for (let known = -1; known < finished && finished < setting.runs;) {
    known = finished;
    await until(async () => (await attend()) || finished > known, stalledMs, stop);
  }
  const after = await usageOf(cluster, db.query);
  const seen = { limits: setting.limits, faults, owners };
  const look = () => gather(cluster, { ...seen, heads: [...heads.values()], query: db.query });
  let evidence = await look();
  // Webhooks still arrive, so the wait is for the same evidence that is judged.
  const isHandled = async () => {
    evidence = await look();
    return evidence.acknowledged.every(({ state }) => state !== "new");
  };
  await until(isHandled, stalledMs, stop);
  return { evidence, before, after };
}

/** The App's own sweep would ask for what an outage made it refuse, but only every five minutes. */
function redelivering({ github, web }: Cluster): () => Promise<void> {
  const { admin } = github.forge;
  const repeated = new Set<string>();
  return async () => {
    const failed = admin
      .deliveries()
      .filter(({ id, status }) => status !== "" && status !== "OK" && !repeated.has(id));
    if (failed.length === 0 || !(await web.isReady())) return;
    for (const { id } of failed.toReversed()) {
      repeated.add(id);
      await admin.redeliver(id);
    }
  };
}
