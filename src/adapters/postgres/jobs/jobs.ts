// Spreads model calls and sandbox jobs over all workers: one worker's ports and its performers.
import { setTimeout as delay } from "node:timers/promises";
import type { Model } from "../../../engine/ports.ts";
import { openAsking, openLoop, serveQueue } from "./ask-and-perform.ts";
import { modelPerformer, queuedModel } from "./model.ts";
import {
  deleteUnusedBlobs,
  openPresence,
  openQueue,
  type JobRef,
  type QueueWorker,
} from "./queue.ts";
import { openTreeCache, queuedSandbox, sandboxPerformer, type LocalSandbox } from "./sandbox.ts";

export interface JobOptions {
  /** The backstop for notifications, and how soon a lost worker is noticed. */
  readonly pollMs?: number;
  /** How long an aborted job's performer may take to report what the work has cost. */
  readonly abortMs?: number;
  /** How long a sandbox job waits while no worker has a sandbox. */
  readonly sandboxWaitMs?: number;
}

const sweepMs = 60_000;
/** Without the database, nothing can be handed back; the end of the lease then does it. */
const closeMs = 3000;

/** Everything ends with the member's lease. Rejects with OutsideError. */
export async function openJobs(
  place: QueueWorker,
  local: { readonly model: Model; readonly sandbox: LocalSandbox | null },
  { pollMs = 1000, abortMs = 1000, sandboxWaitMs = 60_000 }: JobOptions = {},
) {
  const { db, member } = place;
  const presence = openPresence(place, local.sandbox, sandboxWaitMs);
  await member.persist(() => presence.refresh());
  const queue = await openQueue(place);
  const trees = openTreeCache(place);
  const { ask, stop } = openAsking(queue, pollMs, abortMs);
  const upkeep = openLoop(place, { everyMs: pollMs }, async () => {
    await presence.refresh();
    const orphans = "select id, queue from quorum.job where asker is null limit 1000";
    await queue.remove(await db.query<JobRef>(orphans));
  });
  const sweep = openLoop(place, { everyMs: sweepMs }, async () => {
    trees.dropIdle();
    await db.query(deleteUnusedBlobs);
  });
  const stops = [
    serveQueue(queue, modelPerformer(place, local.model), pollMs),
    ...(local.sandbox
      ? [serveQueue(queue, sandboxPerformer(local.sandbox, trees, member.id), pollMs)]
      : []),
    upkeep.stop,
    sweep.stop,
  ];
  /** Hands the running jobs back. Call it after the engine has stopped and before leaving. */
  async function close(): Promise<void> {
    const stopped = Promise.all(stops.map((one) => one())).then(stop);
    await Promise.race([stopped.then(() => queue.close()), delay(closeMs, null, { ref: false })]);
  }
  member.lost.addEventListener("abort", () => void queue.close());
  return {
    model: queuedModel(place, ask, local.model),
    sandbox: queuedSandbox(place, ask, presence),
    close,
  };
}
