// The App as one process that owns the SQLite files in its data folder.
import { join } from "node:path";
import { machineClock } from "../adapters/clock.ts";
import { openModel } from "../adapters/models/model.ts";
import { dayLimits } from "../adapters/models/settings.ts";
import { openFolder } from "../adapters/sqlite/folder.ts";
import { readBacklog } from "../adapters/sqlite/inbox.ts";
import { DayLedger } from "../engine/budget/daily-limits.ts";
import { dayUses, slotUses } from "../engine/dashboard-ports.ts";
import { localLimits } from "../engine/limits/local.ts";
import type { Backend, Service } from "./backend.ts";
import { openMachine, openWork, type MachineSettings } from "./work.ts";

/** Throws OutsideError when another process has the data. */
export async function openSqliteBackend(
  service: Service,
  settings: MachineSettings,
): Promise<Backend> {
  const files = openFolder(service.own.data);
  const { models, agents, sandbox } = await openMachine(settings, service);
  const account = new DayLedger(files.days, dayLimits(models), machineClock.now);
  const limits = localLimits(machineClock);
  const model = openModel(models, machineClock, account, limits);
  const limited = { ...service, github: { ...service.github, limits } };
  const { engine, edge, maintain } = openWork(limited, { ...files, agents, model, sandbox });
  let stopMaintenance = (): void => {};
  const stopWork = async (): Promise<void> => {
    stopMaintenance();
    await engine.stop();
    await sandbox?.end();
    await account.release();
  };
  let isStarted = false;
  return {
    inbox: files.inbox,
    archive: files.journal.archive,
    async health() {
      const today = { microUsd: account.today("microUsd"), tokens: account.today("tokens") };
      const uses = [...dayUses(today, dayLimits(models)), ...slotUses(limits.views())];
      return { ...readBacklog(join(service.own.data, "inbox.db")), limits: uses };
    },
    hasSandbox: sandbox !== null,
    arrived: () => {
      if (isStarted) edge.arrived();
    },
    runs: () => engine.snapshots(),
    isReady: () => true,
    start() {
      engine.resume();
      edge.start();
      stopMaintenance = maintain();
      isStarted = true;
    },
    async stop(closed) {
      await Promise.all([stopWork(), closed.then(() => edge.drain())]);
      files.close();
      await edge.revokeTokens();
    },
  };
}
