// The Sandbox port whose jobs any worker with a sandbox performs. The commands of a workspace go
// to the worker that has its folder. If that worker is lost, any other makes the folder anew from
// the job's tree.
import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import { no, ok, type Result } from "../../../core/kernel.ts";
import type { Entry, Path, Tree } from "../../../core/tree.ts";
import type {
  JobSignal,
  PreparedNotes,
  PrepareFailure,
  Sandbox,
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../../core/verify/sandbox-port.ts";
import { openKeyedLock } from "../../../engine/limits/queues.ts";
import { causeOf } from "../../../engine/log.ts";
import { treeDigest } from "../../../engine/tree/digest.ts";
import { untilAborted } from "../../../engine/wait.ts";
import type { AskWorker, Performer } from "./ask-and-perform.ts";
import {
  getBlobs,
  putBlobs,
  trustedMs,
  type BlobRef,
  type QueueWorker,
  type SandboxPresence,
  type StoredBlob,
} from "./queue.ts";

interface PackedProject extends Omit<SandboxProject, "base" | "manifests"> {
  readonly base: { readonly head: SandboxProject["base"]["head"]; readonly tree: BlobRef };
  readonly manifests: BlobRef;
}

type SandboxRequest =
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
type JobOutcome<T> =
  { readonly kind: "done"; readonly value: T; readonly worker?: string } | Unavailable;
type SandboxResponse<T> = JobOutcome<T> | { readonly kind: "files missing" };

/** A job that crashes its worker is sent only this often, so that it cannot crash them all. */
const attemptsMax = 4;
const preparationsMax = 2000;
const releaseMs = 10_000;
const holdersMax = 10_000;
const unavailable = (because: string): Unavailable => ({ kind: "unavailable", because });
const aborted = unavailable("The job was aborted.");
const noSandbox = unavailable(
  "No worker has a working sandbox. Start one that has; a worker's log says why it has none.",
);

const keyOf = ({ id, folder, install, recipe, manifests }: SandboxProject): string =>
  JSON.stringify([id, folder, install, recipe, treeDigest(manifests)]);

export function queuedSandbox(
  place: QueueWorker,
  ask: AskWorker,
  presence: SandboxPresence,
): Required<Sandbox> {
  const trees = openTreeSender(place);
  const preparations = new LRUCache<string, string>({ max: preparationsMax });
  /** The worker that has each workspace's folder. */
  const holders = new LRUCache<string, string>({ max: holdersMax });
  const withLock = openKeyedLock();

  const packProject = async (project: SandboxProject): Promise<PackedProject> => ({
    ...project,
    base: { head: project.base.head, tree: await trees.whole(project.id, project.base.tree) },
    manifests: await trees.whole(project.id, project.manifests),
  });

  /** Sends the job again when its worker is lost. Throws OutsideError once the lease is lost. */
  async function sendWithRetries<T>(
    project: SandboxProject | undefined,
    pack: () => Promise<SandboxRequest>,
    signal: AbortSignal,
    holder: string | undefined,
  ): Promise<JobOutcome<T>> {
    for (let n = 0; n < attemptsMax && !signal.aborted; n += 1) {
      const performer = n === 0 ? holder : undefined;
      const job = { queue: "sandbox", repository: project?.id ?? "", performer } as const;
      // The packing goes on after an abort, because other jobs may share it.
      const request = await untilAborted(pack(), signal);
      if (request === null) break;
      const answer = await ask<SandboxResponse<T>>(job, request, signal);
      if (answer.kind === "failed") return unavailable(`The job failed: ${answer.because}.`);
      if (answer.kind !== "done") continue;
      const { value, isInterrupted } = answer;
      if (value.kind === "files missing") {
        if (project) [project.base.tree, project.manifests].forEach(trees.forget);
      } else if (value.kind === "done" || !isInterrupted) return value;
    }
    signal.throwIfAborted();
    place.member.check();
    return unavailable(`${attemptsMax} workers in a row stopped before they finished the job.`);
  }

  async function perform<T>(
    project: SandboxProject | undefined,
    pack: () => Promise<SandboxRequest>,
    given: JobSignal | undefined,
    holder?: string,
  ): Promise<JobOutcome<T>> {
    if (given?.aborted) return aborted;
    const end = new AbortController();
    const abort = (): void => end.abort(aborted);
    given?.addEventListener("abort", abort);
    const unwatch = presence.watch(() => end.abort(noSandbox));
    try {
      return await sendWithRetries<T>(project, pack, end.signal, holder);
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
      project: project && (await packProject(project)),
      files: await differenceTo(tree),
      workspace: workspace && {
        name: workspace.name,
        start: workspace.start && (await differenceTo(workspace.start)),
      },
      preparation: project && preparations.peek(keyOf(project)),
    });
    const name = workspace?.name ?? null;
    const holder = name === null ? undefined : holders.get(name);
    const response = await perform<SandboxOutcome>(project, pack, signal, holder);
    if (response.kind !== "done") return response;
    if (name !== null && response.worker !== undefined) holders.set(name, response.worker);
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
      return name === null ? run(job) : withLock(name, () => run(job));
    },
    release: (name) => withLock(name, () => release(name)),
    async prepare(project, signal): Promise<Result<PreparedNotes, PrepareFailure>> {
      const [key, preparation] = [keyOf(project), randomUUID()];
      const pack = async () =>
        ({ kind: "prepare", project: await packProject(project), preparation }) as const;
      const response = await perform<PreparedNotes>(project, pack, signal);
      preparations.delete(key);
      if (response.kind !== "done") {
        const { kind: _, ...failure } = response;
        return no({ ...failure, lasting: failure.lasting ?? false });
      }
      preparations.set(key, preparation);
      return ok(response.value);
    },
  };
}

// Performs queued jobs in this worker's own sandbox, as many as it has slots.

export interface LocalSandbox extends Sandbox {
  readonly slots: number;
}

const filesMissing = { kind: "files missing" } as const;

/** @param worker the id of this worker. */
export function sandboxPerformer(
  local: LocalSandbox,
  trees: TreeCache,
  worker: string,
): Performer<SandboxRequest> {
  const preparations = new Set<string>();

  async function unpackProject(project: PackedProject): Promise<SandboxProject | null> {
    const tree = await trees.whole(project.id, project.base.tree);
    const manifests = await trees.whole(project.id, project.manifests);
    return tree && manifests && { ...project, base: { ...project.base, tree }, manifests };
  }

  async function prepare(project: SandboxProject, id: string, signal: AbortSignal) {
    const result = await local.prepare?.(project, signal);
    if (result?.ok === false) return { kind: "unavailable", ...result.error } as const;
    if (preparations.size >= preparationsMax) preparations.clear();
    preparations.add(id);
    return { kind: "done", value: result?.value ?? { lines: [], warnings: [] } } as const;
  }

  async function perform(
    request: SandboxRequest,
    signal: AbortSignal,
  ): Promise<SandboxResponse<unknown>> {
    if (request.kind === "release") {
      return { kind: "done", value: await local.release?.(request.workspace) };
    }
    if (request.kind === "prepare") {
      const project = await unpackProject(request.project);
      return project ? await prepare(project, request.preparation, signal) : filesMissing;
    }
    const project = request.project && (await unpackProject(request.project));
    if (project === null) return filesMissing;
    // Otherwise the job would run without dependencies whose install once failed on this worker.
    if (project && request.preparation && !preparations.has(request.preparation)) {
      const prepared = await prepare(project, request.preparation, signal);
      if (prepared.kind !== "done") return { ...prepared, lasting: false };
    }
    const unpack = (files: Difference) =>
      trees.changed(project?.id ?? "", project?.base.tree, files);
    const tree = await unpack(request.files);
    const start = request.workspace?.start && (await unpack(request.workspace.start));
    if (tree === null || start === null) return filesMissing;
    const workspace = request.workspace && { workspace: { name: request.workspace.name, start } };
    const job = { ...request.job, tree, ...(project && { project }), ...workspace, signal };
    const value = await local.run(job);
    return value.kind === "unavailable" ? value : { kind: "done", value, worker };
  }

  const capacity = (): number => (local.isAvailable?.() === false ? 0 : local.slots);
  return { queue: "sandbox", batch: 1, capacity, perform };
}

// Trees on their way to a worker: a base is stored once, and a job names what differs from it.

/** Null deletes the path. */
type Difference = readonly (readonly [Path, BlobRef | null])[];

const emptyTree: Tree = new Map();

function isSameEntry(a: Entry, b: Entry | undefined): boolean {
  if (a.mode !== b?.mode || a.submodule !== b.submodule || a.lfs !== b.lfs) return false;
  if (a.encoding !== b.encoding) return false;
  if (a.content === b.content) return true;
  if (typeof a.content === "string" || typeof b.content === "string") return false;
  return Buffer.compare(a.content, b.content) === 0;
}

export function openTreeSender(place: QueueWorker) {
  type Sent = {
    readonly repository: string;
    readonly until: number;
    readonly ref: Promise<BlobRef>;
  };
  const sent = new WeakMap<Tree, Sent>();

  async function difference(repository: string, base: Tree, tree: Tree): Promise<Difference> {
    const changed = [...tree].filter(([path, entry]) => !isSameEntry(entry, base.get(path)));
    const entries = changed.map(([, entry]) => entry);
    const refs = await putBlobs(place, repository, entries);
    const deleted = [...base.keys()].filter((path) => !tree.has(path));
    return [
      ...changed.map(([path], i) => [path, refs[i] ?? null] as const),
      ...deleted.map((path) => [path, null] as const),
    ];
  }

  /** @returns the reference of the list of its files. */
  function whole(repository: string, tree: Tree): Promise<BlobRef> {
    const known = sent.get(tree);
    if (known?.repository === repository && Date.now() < known.until) return known.ref;
    const ref = difference(repository, emptyTree, tree)
      .then((files) => putBlobs(place, repository, [files]))
      .then((refs) => refs.join());
    sent.set(tree, { repository, until: Date.now() + trustedMs, ref });
    ref.catch(() => sent.delete(tree));
    return ref;
  }

  return { whole, difference, forget: (tree: Tree): void => void sent.delete(tree) };
}

interface CachedTree {
  readonly repository: string;
  readonly tree: Tree;
  readonly entries: ReadonlyMap<BlobRef, StoredBlob<Entry>>;
  readonly bytes: number;
  usedAt: number;
}

const idleMs = 10 * 60_000;

/**
 * Equal references give the same Tree object, by which the sandbox remembers what it found there.
 * `whole` and `changed` resolve with null if files have been deleted from the database.
 * @param bytesMax of all trees but the one that was used last.
 */
export function openTreeCache(place: QueueWorker, bytesMax = 128 * 1024 * 1024) {
  /** The least recently used comes first. */
  const cache = new Map<string, CachedTree>();
  const loading = new Map<string, Promise<CachedTree | null>>();

  async function apply(repository: string, base: Tree, files: Difference) {
    const near = [...cache.values()].findLast((one) => one.repository === repository)?.entries;
    const lacking = files.flatMap(([, ref]) => (ref === null || near?.has(ref) ? [] : [ref]));
    const entries = await getBlobs<Entry>(place, repository, lacking);
    if (entries === null) return null;
    const tree = new Map(base);
    let bytes = 0;
    for (const [path, ref] of files) {
      const stored = ref === null ? undefined : (entries.get(ref) ?? near?.get(ref));
      if (ref === null || !stored) tree.delete(path);
      else {
        entries.set(ref, stored);
        tree.set(path, stored.value);
        bytes += stored.bytes;
      }
    }
    return { repository, tree, entries, bytes, usedAt: 0 };
  }

  async function load(repository: string, ref: BlobRef): Promise<CachedTree | null> {
    const list = (await getBlobs<Difference>(place, repository, [ref]))?.get(ref);
    const loaded = list && (await apply(repository, emptyTree, list.value));
    return loaded ? { ...loaded, bytes: loaded.bytes + list.bytes } : null;
  }

  async function whole(repository: string, ref: BlobRef): Promise<Tree | null> {
    const key = `${repository} ${ref}`;
    if (!cache.has(key) && !loading.has(key)) loading.set(key, load(repository, ref));
    const cached = cache.get(key) ?? (await loading.get(key)?.finally(() => loading.delete(key)));
    if (!cached) return null;
    cached.usedAt = Date.now();
    cache.delete(key);
    trim();
    cache.set(key, cached);
    return cached.tree;
  }

  function trim(): void {
    let bytes = [...cache.values()].reduce((sum, one) => sum + one.bytes, 0);
    for (const [key, one] of cache) {
      if (bytes <= bytesMax && Date.now() - one.usedAt < idleMs) return;
      cache.delete(key);
      bytes -= one.bytes;
    }
  }

  async function changed(repository: string, base: Tree | undefined, files: Difference) {
    if (base && files.length === 0) return base;
    return (await apply(repository, base ?? emptyTree, files))?.tree ?? null;
  }

  function dropIdle(): void {
    for (const [key, one] of cache) if (Date.now() - one.usedAt >= idleMs) cache.delete(key);
  }

  return { whole, changed, dropIdle };
}

type TreeCache = ReturnType<typeof openTreeCache>;
