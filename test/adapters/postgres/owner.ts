// The stores of a worker, with a listener that a test can steer.
import type { Database } from "../../../src/adapters/postgres/database.ts";
import { openStores } from "../../../src/adapters/postgres/stores.ts";
import { joinWorkers } from "../../../src/adapters/postgres/worker-lease.ts";
import { openLog } from "../../../src/service/log.ts";

/** Resolves when it has loaded its first shards. */
export async function owner(db: Database, leaseMs?: number) {
  const member = await joinWorkers(db, "worker", leaseMs);
  const stores = await openStores(db, member, openLog("silent", null));
  const state = { isBusy: false, installations: new Array<unknown>() };
  const stop = await stores.keep({
    gained: () => {},
    arrived: () => {},
    release: () => !state.isBusy,
    installation: (...told) => void state.installations.push(told),
  });
  await stores.inbox.refresh();
  async function leave(): Promise<void> {
    await stop();
    await stores.journal.flush().catch(() => {});
    await member.leave();
  }
  return { ...stores, member, state, leave };
}
