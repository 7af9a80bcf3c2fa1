// The Sandbox port whose jobs any worker with a sandbox performs. The commands of a workspace go
// to the worker that has its folder. If that worker is lost, any other makes the folder anew from
// the job's tree.
import { randomUUID } from "node:crypto";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Tree } from "../../../core/tree.ts";
import type { JobSignal, Prepared, PrepareFailure } from "../../../core/verify/sandbox-port.ts";
import type {
  Project,
  Sandbox,
  SandboxJob,
  SandboxOutcome,
} from "../../../core/verify/sandbox-port.ts";
import { makeTurns } from "../../../engine/limits/queues.ts";
import { causeOf } from "../../../engine/log.ts";
import { treeDigest } from "../../../engine/tree/trees.ts";
import type { Ask } from "./ask.ts";
import type { Ref } from "./blobs.ts";
import type { Presence } from "./presence.ts";
import type { Place } from "./queue.ts";
import { openTreeSender, type Difference } from "./trees.ts";

export interface PackedProject extends Omit<Project, "base" | "manifests"> {
  readonly base: { readonly head: Project["base"]["head"]; readonly tree: Ref };
  readonly manifests: Ref;
}

export type SandboxRequest =
  | { readonly kind: "prepare"; readonly project: PackedProject; readonly preparation: string }
  | { readonly kind: "release"; readonly workspace: string }
  | {
      readonly kind: "run";
      readonly job: Omit<SandboxJob, "tree" | "project" | "signal" | "workspace">;
      readonly workspace?:
        { readonly name: string | null; readonly start: Difference | undefined } | undefined;
      readonly project: PackedProject | undefined;
      /** Against the project's base, or against an empty tree. */
      readonly files: Difference;
      /** The id of the project's last successful `prepare`, on whichever worker. */
      readonly preparation: string | undefined;
    };

type Unavailable = Extract<SandboxOutcome, { readonly kind: "unavailable" }>;
type Ended<T> =
  { readonly kind: "done"; readonly value: T; readonly worker?: string } | Unavailable;
export type SandboxResponse<T> = Ended<T> | { readonly kind: "files missing" };

/** A job that ends its workers must not end them all. */
const attemptsMax = 4;
const preparationsMax = 2000;
const releaseMs = 10_000;
const holdersMax = 10_000;
const unavailable = (because: string): Unavailable => ({ kind: "unavailable", because });
const aborted = unavailable("The job was aborted.");
const noSandbox = unavailable(
  "No worker has a working sandbox. Start one that has; a worker's log says why it has none.",
);

const keyOf = ({ id, folder, install, recipe, manifests }: Project): string =>
  JSON.stringify([id, folder, install, recipe, treeDigest(manifests)]);

export function queuedSandbox(place: Place, ask: Ask, presence: Presence): Required<Sandbox> {
  const trees = openTreeSender(place);
  const preparations = new Map<string, string>();
  /** The worker that has each workspace's folder. */
  const holders = new Map<string, string>();
  const inTurn = makeTurns();

  const packed = async (project: Project): Promise<PackedProject> => ({
    ...project,
    base: { head: project.base.head, tree: await trees.whole(project.id, project.base.tree) },
    manifests: await trees.whole(project.id, project.manifests),
  });

  /** Sends the job again when its worker is lost. Throws OutsideError once the lease is lost. */
  async function attempts<T>(
    project: Project | undefined,
    pack: () => Promise<SandboxRequest>,
    signal: AbortSignal,
    holder: string | undefined,
  ): Promise<Ended<T>> {
    for (let n = 0; n < attemptsMax && !signal.aborted; n += 1) {
      const performer = n === 0 ? holder : undefined;
      const job = { queue: "sandbox", repository: project?.id ?? "", performer } as const;
      const request = await unless(signal, pack());
      const answer = await ask<SandboxResponse<T>>(job, request, signal);
      if (answer.kind === "failed") return unavailable(`The job failed: ${answer.because}.`);
      if (answer.kind !== "done") continue;
      const { value, isInterrupted } = answer;
      if (value.kind === "files missing") {
        if (project) [project.base.tree, project.manifests].forEach(trees.forget);
      } else if (value.kind === "done") {
        // A worker of an earlier release knows no workspaces, and does not name itself.
        if (request.kind !== "run" || !request.workspace || value.worker) return value;
      } else if (!isInterrupted) return value;
    }
    signal.throwIfAborted();
    place.member.check();
    return unavailable(`${attemptsMax} workers in a row stopped before they finished the job.`);
  }

  async function perform<T>(
    project: Project | undefined,
    pack: () => Promise<SandboxRequest>,
    given: JobSignal | undefined,
    holder?: string,
  ): Promise<Ended<T>> {
    if (given?.aborted) return aborted;
    const end = new AbortController();
    const abort = (): void => end.abort(aborted);
    given?.addEventListener("abort", abort);
    const unwatch = presence.watch(() => end.abort(noSandbox));
    try {
      return await attempts<T>(project, pack, end.signal, holder);
    } catch (error) {
      if (end.signal.aborted) return given?.aborted ? aborted : noSandbox;
      return unavailable(`The job could not be queued: ${causeOf(error)}.`);
    } finally {
      unwatch();
      given?.removeEventListener("abort", abort);
    }
  }

  async function run({ tree, project, signal, workspace, ...job }: SandboxJob) {
    const base: Tree = project?.base.tree ?? new Map();
    const differenceTo = (other: Tree) => trees.difference(project?.id ?? "", base, other);
    const pack = async (): Promise<SandboxRequest> => ({
      kind: "run",
      job,
      project: project && (await packed(project)),
      files: await differenceTo(tree),
      workspace: workspace && {
        name: workspace.name,
        start: workspace.start && (await differenceTo(workspace.start)),
      },
      preparation: project && preparations.get(keyOf(project)),
    });
    const name = workspace?.name ?? null;
    const holder = name === null ? undefined : holders.get(name);
    const response = await perform<SandboxOutcome>(project, pack, signal, holder);
    if (response.kind !== "done") return response;
    if (name !== null && response.worker !== undefined) holders.set(name, response.worker);
    const [oldest = ""] = holders.keys();
    if (holders.size > holdersMax) holders.delete(oldest);
    return response.value;
  }

  /** A folder that this misses is removed by its worker once it has been idle for long. */
  async function release(workspace: string): Promise<void> {
    const performer = holders.get(workspace);
    if (!holders.delete(workspace)) return;
    const request: SandboxRequest = { kind: "release", workspace };
    await ask(
      { queue: "sandbox", repository: "", performer },
      request,
      AbortSignal.timeout(releaseMs),
    );
  }

  return {
    isAvailable: presence.isKnown,
    run(job) {
      const name = job.workspace?.name ?? null;
      return name === null ? run(job) : inTurn(name, () => run(job));
    },
    release: (name) => inTurn(name, () => release(name)),
    async prepare(project, signal): Promise<Result<Prepared, PrepareFailure>> {
      const [key, preparation] = [keyOf(project), randomUUID()];
      const pack = async () =>
        ({ kind: "prepare", project: await packed(project), preparation }) as const;
      const response = await perform<Prepared>(project, pack, signal);
      preparations.delete(key);
      if (response.kind !== "done") {
        const { kind: _, ...failure } = response;
        return no({ ...failure, lasting: failure.lasting ?? false });
      }
      preparations.set(key, preparation);
      const [oldest = ""] = preparations.keys();
      if (preparations.size > preparationsMax) preparations.delete(oldest);
      return ok(response.value);
    },
  };
}

/** Rejects as soon as the signal is aborted; the work goes on, because other jobs may share it. */
function unless<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(new Error("aborted")));
    work.then(resolve, reject);
  });
}
