// Gives each job a slot, a folder and a uid, and uses overlays where this machine supports them.
import { channel } from "node:diagnostics_channel";
import { mkdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { SandboxJob, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { FairQueue } from "../../engine/limits/queues.ts";
import { slotsMax, type HostIdentities } from "./bubblewrap.ts";
import { changeOwner } from "./folders.ts";
import {
  runInKept,
  runJob,
  unavailableOutcome,
  type Placement,
  type SandboxMachine,
} from "./job.ts";
import {
  combineProvisions,
  withSnapshot,
  type KeptFolders,
  type Provision,
  type Workshop,
} from "./provision.ts";
import type { Stage } from "./staging-folder.ts";
import { abortedOutcome } from "./supervise.ts";
import { openTreeFolders } from "./tree-folders.ts";
import { openWorkspaces, type Workspaces } from "./workspaces/workspaces.ts";

/** Replacing a folder needs extended attributes on tmpfs, which Linux has since 6.6. */
const overlayTest = {
  tree: new Map(),
  command: "rm -r a && mkdir a && [ ! -e a/b ]",
  limitMs: 30_000,
};

/** Benchmarks subscribe to it, and hear of each job with the time for which it held a slot. */
const endedJobs = channel("quorum:job");

export function openRunner(
  machine: SandboxMachine,
  stage: Stage,
  identities: HostIdentities,
  slots: ReturnType<typeof openSlots>,
): Pick<Workshop, "run"> & { workspaces: Workspaces; canOverlay: () => Promise<boolean> } {
  let overlays: Promise<boolean> | null = null;
  const withTreeFolder = openTreeFolders(() => stage.newFolder(), slots.count);

  async function inSlot(
    job: SandboxJob,
    provision: Provision,
    storage: Placement["storage"] | KeptFolders,
  ): Promise<SandboxOutcome> {
    const slot = await slots.take(job.project?.id, job.isExclusive, kindOf(job));
    const began = performance.now();
    let folder: string | null = null;
    try {
      if (job.signal?.aborted) return abortedOutcome;
      folder = stage.newFolder();
      const usesLayer = storage !== "copy" || provision.layers.length > 0;
      // The socket of the registry proxy belongs to the owner too.
      const outside = usesLayer || job.registries ? identities.owner : identities.outside(slot);
      const placement = { provision, outside, folder };
      if (typeof storage === "object" && "top" in storage) {
        return await runInKept(machine, job, { ...placement, storage });
      }
      // A job can change a file of an overlay only if it owns the file below.
      return await withTreeFolder(job.project?.id, storage === "overlay" ? outside : null, (tree) =>
        runJob(machine, job, { ...placement, storage }, tree),
      );
    } catch (error) {
      const why = error instanceof Error ? error.message : "unknown";
      return unavailableOutcome(`The sandbox could not be prepared: ${why}.`);
    } finally {
      if (folder !== null) await rm(folder, { recursive: true, force: true });
      slots.give(slot);
      endedJobs.publish({ job, ms: performance.now() - began });
    }
  }

  async function supportsOverlays(): Promise<boolean> {
    const layer = { tree: stage.newFolder(), home: stage.newFolder() };
    mkdirSync(join(layer.tree, "a/b"), { recursive: true });
    for (const folder of [layer.tree, layer.home]) await changeOwner(folder, identities.owner);
    const outcome = await inSlot(overlayTest, combineProvisions({ layers: [layer] }), "overlay");
    return outcome.kind === "finished" && outcome.code === 0;
  }

  const canOverlay = () => (overlays ??= supportsOverlays().catch(() => false));
  const workspaces = openWorkspaces({
    newFolder: () => stage.newFolder(),
    launch: inSlot,
    canOverlay,
    owner: identities.owner,
    generated: machine.generated,
    spaceMaxMb: machine.limits.spaceMaxMb,
    memoryMaxMb: machine.limits.memoryMaxMb,
  });

  const run: Workshop["run"] = async (job, given, into) => {
    if (job.workspace !== undefined) return workspaces.run(job, given);
    const provision = withSnapshot(given, given.snapshot);
    if (into !== undefined) return inSlot(job, provision, into);
    if (provision.layers.length === 0) return inSlot(job, provision, "copy");
    const outcome = (await canOverlay()) ? await inSlot(job, provision, "overlay") : null;
    // A layer may lie on a file system that overlays do not support.
    const isUnmounted = outcome?.kind === "unavailable" && outcome.because.includes("mount: ");
    return outcome === null || isUnmounted ? inSlot(job, provision, "copy") : outcome;
  };
  return { run, workspaces, canOverlay };
}

type JobKind = "command" | "tests" | "other";

function kindOf({ workspace, printsReport }: SandboxJob): JobKind {
  if (workspace !== undefined) return "command";
  return printsReport ? "tests" : "other";
}

interface WaitingJob {
  readonly isExclusive: boolean;
  readonly kind: JobKind;
  start(slot: number): void;
}

/**
 * A fixed number of slots for concurrent jobs. Waiting jobs form a fair queue by project. The
 * commands of agents have as many again, so that reading a file does not wait for a test suite.
 * For the same reason, one other job, such as a probe, may start while tests hold all slots.
 * @param count at least 1.
 */
export function openSlots(count: number) {
  const free = Array.from({ length: Math.min(slotsMax, 2 * count + 1) }, (_, i) => i).reverse();
  const running = new Map<number, WaitingJob>();
  const waiting = new FairQueue<WaitingJob>();

  function hasRoom({ kind }: WaitingJob): boolean {
    const kinds = [...running.values()].map((one) => one.kind);
    const alike = kinds.filter((one) => (one === "command") === (kind === "command"));
    return alike.length < count || (kind === "other" && !kinds.includes(kind));
  }

  /** Nothing overtakes an exclusive job, or a busy machine would never start it. */
  function startWaiting(): void {
    while (!running.values().some(({ isExclusive }) => isExclusive)) {
      const next = waiting.inTurn().find(({ item }) => item.isExclusive || hasRoom(item))?.item;
      const slot = !next || (next.isExclusive && running.size > 0) ? undefined : free.pop();
      if (!next || slot === undefined) return;
      waiting.serve(next);
      running.set(slot, next);
      next.start(slot);
    }
  }

  return {
    count,
    /**
     * Resolves with the number of a free slot, from 0.
     * @param isExclusive waits until all slots are free, and keeps the others empty meanwhile.
     */
    take: (project?: string, isExclusive = false, kind: JobKind = "other"): Promise<number> =>
      new Promise((start) => {
        waiting.add(project, { isExclusive, kind, start });
        startWaiting();
      }),
    give: (slot: number): void => {
      free.push(slot);
      running.delete(slot);
      startWaiting();
    },
    get taken() {
      return running.size;
    },
  };
}
