// Keeps the snapshots of built trees in the cache, by all that decides a build.
import { hash } from "node:crypto";
import { lstatSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Change, Tree } from "../../../core/tree.ts";
import type { SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import { treeDigest } from "../../../engine/tree/digest.ts";
import { removeFolder, walkFolder } from "../folders.ts";
import { oncePerKey } from "../host/choose-toolchain-version.ts";
import {
  evictFromCache,
  makeCacheFolder,
  publishDraft,
  readRecord,
  whileHeld,
  withDraft,
} from "../install/cache.ts";
import { openSharedWork, remember } from "../install/installer.ts";
import { combineProvisions, entriesOf, type Layer } from "../provision.ts";
import {
  buildBase,
  builtBaseShape,
  type Builder,
  type BuildTask,
  type BuiltBase,
} from "./build.ts";

export type Snapshot = BuiltBase & { readonly folder: string };
type SnapshotLookup = Snapshot | SandboxOutcome | null;

/** A job, what it gets in any case, and how its tree differs from the base. */
export interface Request extends Omit<BuildTask, "tree"> {
  readonly base: Tree;
  readonly changes: readonly Change[];
  /** What else decides a build: the base commit, the project and its toolchains. */
  readonly scope: readonly string[];
}

const recordFile = "snapshot.json";
const dayMs = 24 * 60 * 60_000;

export const isWholeBuild = (found: SnapshotLookup): found is Snapshot =>
  found !== null && !("kind" in found) && found.isWhole;

export type Store = ReturnType<typeof openStore>;

/** @returns a function that finds or builds the snapshot for a job. It never rejects. */
export function openStore(builder: Builder) {
  const share = openSharedWork<SnapshotLookup>();
  const fingerprintOf = openFingerprints(builder.folder);
  const failed = new Map<string, true>();
  /** A build that has reached a limit gets a second try, because the machine may have been busy. */
  const limited = new Map<string, true>();

  async function build(request: Request, folder: string, cache: string, signal: AbortSignal) {
    const { job, base, caches } = request;
    const { workspace: _, ...plain } = job;
    const provision = combineProvisions(
      { ...request.provision, warm: undefined },
      ...caches.map(({ env = {} }) => ({ env })),
    );
    const tree = new Map([...builder.generated, ...base]);
    const task = { job: { ...plain, tree, signal }, tree, provision, caches };
    await evictFromCache(cache, builder.settings.cacheBytesMax);
    return withDraft(cache, async (draft) => {
      const built = await buildBase(builder, task, draft);
      if ("kind" in built) return built;
      await writeFile(join(draft, recordFile), JSON.stringify(built));
      // A folder with a damaged record would keep its place, and every job would build.
      if ((await readBuilt(folder)) === null) await removeFolder(folder);
      await publishDraft(draft, folder, []);
      return readSnapshot(folder);
    });
  }

  async function obtain(given: Request, mayBuild: boolean) {
    const alone = { ...given, provision: { ...given.provision, servers: undefined } };
    const request = given.job.buildsWithoutServers ? alone : given;
    const { job, provision, base, caches, scope } = request;
    const cache = makeCacheFolder(builder.settings.folder, builder.owner);
    const key = JSON.stringify([
      [process.arch, ...scope, treeDigest(base), treeDigest(builder.generated)],
      [job.setup ?? "", job.env, provision.env, provision.path, provision.servers !== undefined],
      entriesOf(provision),
      caches.map(({ paths, fill, env }) => [paths, fill, env]),
      await Promise.all(provision.layers.map(fingerprintOf)),
    ]);
    // A build may depend on the date, as a certificate does, so it serves two days at most.
    const today = Math.floor(Date.now() / dayMs);
    const folderOn = (day: number) => join(cache, hash("sha256", `${day} ${key}`).slice(0, 32));
    const folder = folderOn(today);
    const found = (await readSnapshot(folderOn(today - 1))) ?? (await readSnapshot(folder));
    if (found !== null || !mayBuild || failed.has(folder)) return found;
    let isOwn = false;
    const built = await share(folder, job.signal, async (signal) => {
      isOwn = true;
      const result = await build(request, folder, cache, signal).catch(() => null);
      if (signal.aborted || (result !== null && !("kind" in result))) return result;
      remember(result?.kind === "limit" && !limited.has(folder) ? limited : failed, folder, true);
      return result;
    });
    // Another job's limit says nothing about this one.
    return isOwn || (built !== null && !("kind" in built)) ? built : null;
  }

  return (request: Request, mayBuild: boolean): Promise<SnapshotLookup> =>
    obtain(request, mayBuild).catch(() => null);
}

const readBuilt = (folder: string) => readRecord(join(folder, recordFile), builtBaseShape);

/** Null also if this machine's clock is behind it, because an edit would then look old. */
async function readSnapshot(folder: string): Promise<Snapshot | null> {
  const built = await whileHeld([folder], () => readBuilt(folder));
  return built !== null && built.endedAtMs <= Date.now() ? { ...built, folder } : null;
}

const installedPath = /\/(?:node_modules|\.venv)\//u;

/**
 * A layer's fingerprint tells whether it is still the one that a snapshot was built on.
 * @param stage holds the copies of a checkout's own files, which each process makes anew.
 */
export function openFingerprints(stage: string) {
  const listings = oncePerKey<string>();
  return async ({ tree }: Layer): Promise<string> =>
    tree.startsWith(`${stage}/`)
      ? listings(tree, () => digestFiles(tree))
      : // The time changes when an install is repeated.
        `${tree} ${Math.floor(lstatSync(tree).mtimeMs / 1000)}`;
}

/**
 * Packages are too large to read, so the sizes and times of their files count. Copies keep the
 * time, except for the few that this process rewrote.
 */
async function digestFiles(folder: string): Promise<string> {
  const lines: string[] = [];
  await walkFolder(folder, (path) => {
    const [name, entry] = [path.toString().slice(folder.length), lstatSync(path)];
    if (!entry.isFile()) return;
    const isAsInstalled = installedPath.test(name) && entry.mtimeMs < performance.timeOrigin;
    const state = isAsInstalled ? [entry.size, entry.mtimeMs] : hash("sha256", readFileSync(path));
    lines.push(JSON.stringify([name, state]));
  });
  return hash("sha256", lines.sort().join("\n"));
}
