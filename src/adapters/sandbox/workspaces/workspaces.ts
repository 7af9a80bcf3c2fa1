// Keeps the folders of agents' workspaces between commands, and removes them. A folder is only a
// cache: the job's tree has every edit, so any folder that is idle may go.
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import { variableRefusalOf } from "../environment.ts";
import { removeFolder } from "../folders.ts";
import { withSnapshot, type Provision } from "../provision.ts";
import { abortedOutcome } from "../supervise.ts";
import { endBackground } from "./background.ts";
import {
  makeWorkspaceFolder,
  runInFolder,
  shareBytes,
  type WorkspaceFolder,
  type WorkspaceSite,
} from "./folder.ts";

export type Workspaces = ReturnType<typeof openWorkspaces>;

interface IdleWorkspace {
  readonly folder: WorkspaceFolder;
  /** A folder serves only jobs of the same project with the same dependencies. */
  readonly key: string;
  /** It keeps the layers that it started with, although later trees would get others. */
  readonly snapshot: Provision["snapshot"];
  readonly expiry: NodeJS.Timeout;
}

/** Bounds of the idle folders. A share is what the commands of one workspace may write. */
const bounds = { foldersMax: 32, sharesMax: 2, idleMaxMs: 60 * 60_000 };

const pausedMax = 4;

async function discard({ top, background }: WorkspaceFolder): Promise<void> {
  await endBackground(background);
  await removeFolder(top);
}

export function openWorkspaces(site: WorkspaceSite, { foldersMax, sharesMax, idleMaxMs } = bounds) {
  /** The one that has been idle longest comes first. */
  const idle = new Map<string, IdleWorkspace>();
  const withLock = openKeyedLock();

  function take(name: string): IdleWorkspace | undefined {
    const found = idle.get(name);
    idle.delete(name);
    clearTimeout(found?.expiry);
    return found;
  }

  const release = (name: string): Promise<void> =>
    withLock(name, async () => {
      const found = take(name);
      if (found) await discard(found.folder);
    });

  async function keep(name: string, kept: Omit<IdleWorkspace, "expiry">): Promise<void> {
    const expiry = setTimeout(() => void release(name), idleMaxMs).unref();
    idle.set(name, { ...kept, expiry });
    const surplus: WorkspaceFolder[] = [];
    let bytes = [...idle.values()].reduce((sum, one) => sum + one.folder.bytes, 0);
    for (const [other, one] of idle) {
      if (other === name || (idle.size <= foldersMax && bytes <= sharesMax * shareBytes(site)))
        break;
      take(other);
      bytes -= one.folder.bytes;
      surplus.push(one.folder);
    }
    for (const folder of surplus) await discard(folder);
    // Paused processes hold no slot, so together they get the memory of one job.
    const paused = [...idle.values()].flatMap(({ folder }) => folder.background.paused ?? []);
    let bytesLeft = site.memoryMaxMb * 1024 * 1024;
    for (const [i, one] of paused
      .filter((it) => it.isAlive())
      .toReversed()
      .entries())
      if ((bytesLeft -= one.bytes) < 0 || i >= pausedMax) await one.end();
  }

  async function run(name: string | null, job: SandboxJob, given: Provision) {
    if (job.signal?.aborted) return abortedOutcome;
    const key = JSON.stringify([job.project?.id, job.project?.base.head, given.layers]);
    const found = name === null ? undefined : take(name);
    // An online job brings no snapshot.
    const wanted = job.registries ? found?.snapshot : given.snapshot;
    const fits = found?.key === key && [undefined, wanted?.id].includes(found.snapshot?.id);
    if (found && !fits) await discard(found.folder);
    const { folder, snapshot } = fits ? found : { ...given, folder: makeWorkspaceFolder(site) };
    const provision = withSnapshot(given, snapshot);
    // `setup` never runs beside the proxy, so a folder that is made for an online job is not kept.
    const isKept = name !== null && (fits || !job.registries);
    const own = job.registries ? { ...job, setup: null } : job;
    let outcome: SandboxOutcome | null = null;
    try {
      outcome = await runInFolder({ site, folder, job: own, provision });
      return outcome;
    } finally {
      const isKnown = outcome !== null && outcome.kind !== "unavailable";
      if (isKept && isKnown && folder.isUsable) await keep(name, { folder, key, snapshot });
      else await discard(folder);
    }
  }

  return {
    /** Rejects when the folder cannot be made or read. */
    async run(job: SandboxJob, provision: Provision): Promise<SandboxOutcome> {
      const because = variableRefusalOf(job.env ?? {});
      if (because !== null) return { kind: "unavailable", because };
      const name = job.workspace?.name ?? null;
      return name === null
        ? run(null, job, provision)
        : withLock(name, () => run(name, job, provision));
    },
    release,
    /** Call it when no job runs. */
    async close(): Promise<void> {
      await Promise.all([...idle.keys()].map(release));
    },
  };
}
