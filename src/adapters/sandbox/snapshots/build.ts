// Builds a tree once, and sorts what that wrote into layers: one for each compiler's cache, and one
// for all other output. The build is the repository's code, so no link in its folders is followed.
import { chmodSync, lchownSync, lstatSync, mkdirSync, renameSync, unlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { checkOutFiles } from "../../../core/checkout/files.ts";
import { orElse } from "../../../core/kernel.ts";
import { packageText } from "../../../core/package-files.ts";
import { fillTemplate } from "../../../core/text/templates.ts";
import type { Tree } from "../../../core/tree.ts";
import type { SandboxJob, SandboxOutcome } from "../../../core/verify/sandbox-port.ts";
import type { BuildCache } from "../../../languages/testing.ts";
import { insideGit } from "../bubblewrap.ts";
import { bytesIn, changeOwner, removeFolder, removePaths, walkFolder } from "../folders.ts";
import { layerIn } from "../install/cache.ts";
import type { Layer, Provision, Workbench } from "../provision.ts";
import { stampOf } from "../workspaces/changed-files.ts";
import {
  measureIdleSpace,
  shareBytes,
  watchSpace,
  type WorkspaceSite,
} from "../workspaces/folder.ts";
import { ageFiles, writeTree } from "../write-tree.ts";
import { listOutput } from "./skip-unread-build.ts";

export type Builder = Workbench & Pick<WorkspaceSite, "generated" | "spaceMaxMb">;

/** What is known about a built base. */
export const builtBaseShape = z.object({
  /** The modification time that its sources had. */
  sourcesAtMs: z.number(),
  /** No file in its layers is newer. */
  endedAtMs: z.number(),
  /** What `setup` printed, and how long it took together with filling the caches. */
  output: z.string(),
  ms: z.number(),
  /** The layers hold all that `setup` did, so a job on the base need not run it. */
  isWhole: z.boolean(),
  /** The tree's own files that `setup` wrote or deleted. */
  rewritten: z.array(z.string()),
  /** The indexes of the caches that it has. */
  caches: z.array(z.number()),
  /** It has a list of its output's files, by which a job can tell whether it read one. */
  isListed: z.boolean(),
  /** The tree's files that `setup` read or wrote; null if its reads could not be seen. */
  used: z.array(z.string()).nullable().default(null),
  /** Some output is named like a test. Otherwise `setup` at most checks the tests that it reads. */
  emitsTests: z.boolean().default(true),
});
export type BuiltBase = Readonly<z.output<typeof builtBaseShape>>;

export interface BuildTask {
  readonly job: SandboxJob;
  /** The base, with the files that every job finds. */
  readonly tree: Tree;
  readonly provision: Provision;
  readonly caches: readonly BuildCache[];
}

/** The layer of a cache in a snapshot's folder. */
export const cacheLayerIn = (folder: string, index: number): Layer =>
  layerIn(join(folder, `cache-${index}`));

const outputCharsMax = 1024 * 1024;
/** File times advance in steps of up to this length. */
const clockTickMs = 10;
const copyGit = `[ ! -d ${insideGit} ] || cp -a ${insideGit}/checkout/. . || exit`;
const markIfContained = fillTemplate(
  packageText("src/adapters/sandbox/snapshots/templates/mark-if-contained.sh"),
  { insideGit },
);

/**
 * Throws when a file cannot be written or moved.
 * @param draft a folder with an empty layer, which gets the output.
 * @returns the outcome of the step that failed, if one did.
 */
export async function buildBase(
  builder: Builder,
  task: BuildTask,
  draft: string,
): Promise<BuiltBase | SandboxOutcome> {
  const { job, tree, provision, caches } = task;
  const output = layerIn(draft);
  const unwritten = await writeTree(tree, output.tree);
  if (unwritten !== null) return { kind: "unavailable", ...unwritten };
  const sourcesAtMs = Date.now();
  await ageFiles(tree, output.tree, { atMs: sourcesAtMs, except: new Set() });
  for (const folder of [output.tree, output.home]) await changeOwner(folder, builder.owner);
  makeFolders(builder, draft, ["tmp", "tree-work", "home-work"]);
  const before = stampsIn(output.tree, tree);
  await sleep(clockTickMs);

  const step = { ...job, setup: `${copyGit}\n${job.setup}`, command: markIfContained };
  const watched = { ...provision, recordsReads: true };
  const built = job.setup ? await runWithinSpace(builder, step, watched, draft) : null;
  if (built && (built.kind !== "finished" || built.code !== 0)) return built;
  const isContained = built === null || isPresent(join(draft, "tmp/quorum-contained"));
  await removePaths(output.tree, [".git"]);
  const after = stampsIn(output.tree, tree);
  const rewritten = new Set([...before.keys()].filter((at) => before.get(at) !== after.get(at)));
  const read = filesRead(output.tree, [...before.keys()], sourcesAtMs);

  const filled = await fillCaches(builder, task, draft);
  if (filled && filled.kind !== "finished") return filled;
  const kept = await separateCaches(builder, caches, draft);
  await removePaths(
    output.tree,
    [...before.keys()].filter((path) => !rewritten.has(path)),
  );
  for (const name of ["fill", "tree-work", "home-work"]) await removeFolder(join(draft, name));

  const printed = built?.output ?? "";
  const isWhole =
    isContained &&
    provision.servers === undefined &&
    printed.length <= outputCharsMax &&
    // A job cannot leave out a single file of a submodule.
    rewritten.isSubsetOf(tree) &&
    (await specialFilesIn(output)).length === 0;
  if (!isWhole) for (const folder of [output.tree, output.home]) await removeFolder(folder);
  return {
    sourcesAtMs,
    endedAtMs: Date.now(),
    output: isWhole ? printed : "",
    ms: (built?.ms ?? 0) + (filled?.ms ?? 0),
    isWhole,
    rewritten: [...rewritten],
    caches: kept,
    used: read.length === 0 ? null : [...new Set([...read, ...rewritten])],
    emitsTests: await holdsTests(output.tree),
    isListed: isWhole && (await listOutput(draft)),
  };
}

/** Caches, and the declarations of types. */
const neverRuns = /\/node_modules\/|\.d\.[cm]?ts(?:\.map)?$/u;

async function holdsTests(folder: string): Promise<boolean> {
  let isFound = false;
  await walkFolder(folder, (path) => {
    const name = path.toString().slice(folder.length);
    isFound ||= /test|spec/iu.test(name) && !neverRuns.test(name) && lstatSync(path).isFile();
  });
  return isFound;
}

/** None on a file system that does not record reads. */
const filesRead = (folder: string, paths: readonly string[], sinceMs: number) =>
  paths.filter((path) => (statOf(join(folder, path))?.atimeMs ?? 0) > sinceMs + 1);

export const isPresent = (path: string): boolean => statOf(path) !== undefined;

/** Undefined also where a file has taken the place of a folder on the way. */
function statOf(path: string) {
  return orElse(() => lstatSync(path), undefined);
}

function stampsIn(folder: string, tree: Tree): ReadonlyMap<string, string | undefined> {
  const files = [...checkOutFiles(tree)].filter(([, { mode }]) => mode !== "160000");
  return new Map(
    files.map(([path]) => {
      const found = statOf(join(folder, path));
      return [path, found && stampOf(found)];
    }),
  );
}

function makeFolders({ owner }: Builder, top: string, names: readonly string[]): void {
  for (const path of names.map((name) => join(top, name))) {
    mkdirSync(path);
    chmodSync(path, 0o755);
    if (owner) lchownSync(path, owner.uid, owner.gid);
  }
}

/** Runs a job in a folder that keeps what it writes, with as much space as a workspace has. */
async function runWithinSpace(
  builder: Builder,
  job: SandboxJob,
  provision: Provision,
  top: string,
) {
  const done = new AbortController();
  const [bytes, share] = [await measureIdleSpace(top), shareBytes(builder)];
  const space = { bytes, bytesMax: bytes + share, shareBytes: share };
  const stop = await watchSpace(top, space, done.signal);
  const layers = provision.layers.length === 0 ? "none" : "overlay";
  const outcome = await builder
    .run(job, provision, { top, layers, stop })
    .finally(() => done.abort());
  const isTooLarge = stop.aborted || (await measureIdleSpace(top)) > space.bytesMax;
  return isTooLarge
    ? ({ kind: "unavailable", because: "The build is too large." } as const)
    : outcome;
}

/** Works in a layer of its own, so that nothing but the caches is kept of these commands. */
async function fillCaches(builder: Builder, { job, provision, caches }: BuildTask, draft: string) {
  const top = join(draft, "fill");
  makeFolders(builder, draft, ["fill"]);
  makeFolders(builder, top, ["tree", "home", "tree-work", "home-work"]);
  // The servers keep their data in /tmp, and these commands may need it.
  renameSync(join(draft, "tmp"), join(top, "tmp"));
  for (const { paths } of caches) movePaths(builder, paths, layerIn(draft), layerIn(top));
  const steps = caches.flatMap(({ fill }) => (fill === undefined ? [] : `(${fill}\n)`));
  if (steps.length === 0) return null;
  const step = { ...job, setup: copyGit, command: steps.join("; ") };
  return runWithinSpace(
    builder,
    step,
    { ...provision, layers: [...provision.layers, layerIn(draft)] },
    top,
  );
}

/** @returns the indexes of the caches that are kept. */
async function separateCaches(builder: Builder, caches: readonly BuildCache[], draft: string) {
  const kept: number[] = [];
  for (const [index, { paths, env }] of caches.entries()) {
    const layer = cacheLayerIn(draft, index);
    makeFolders(builder, draft, [`cache-${index}`, `cache-${index}/tree`, `cache-${index}/home`]);
    const isEmpty = movePaths(builder, paths, layerIn(join(draft, "fill")), layer) === 0;
    for (const path of await specialFilesIn(layer)) unlinkSync(path);
    // A cache that Quorum turns on must not use up a job's space when the job renews it.
    const isTooLarge = env && (await bytesIn(dirname(layer.tree))) > shareBytes(builder) / 8;
    if (isEmpty || isTooLarge) await removeFolder(dirname(layer.tree));
    else kept.push(index);
  }
  return kept;
}

/** @returns how many of the paths exist. */
function movePaths(builder: Builder, paths: readonly string[], from: Layer, to: Layer): number {
  let moved = 0;
  for (const path of paths) {
    const part = path.startsWith("~/") ? "home" : "tree";
    const names = path.replace(/^~\//u, "").split("/");
    const above = names.slice(0, -1).map((_, i) => names.slice(0, i + 1).join("/"));
    const isFolder = (layer: Layer, one: string) => statOf(join(layer[part], one))?.isDirectory();
    const source = join(from[part], ...names);
    if (!above.every((one) => isFolder(from, one)) || !isPresent(source)) continue;
    // Fails if a link is in the way.
    for (const one of above) if (!isFolder(to, one)) makeFolders(builder, to[part], [one]);
    renameSync(source, join(to[part], ...names));
    moved += 1;
  }
  return moved;
}

/** Sockets, pipes, and an overlay's marks for deleted files. A copy of a layer cannot have them. */
async function specialFilesIn(layer: Layer): Promise<readonly Buffer[]> {
  const found: Buffer[] = [];
  for (const folder of [layer.tree, layer.home]) {
    await walkFolder(folder, (path) => {
      const entry = lstatSync(path);
      if (!entry.isFile() && !entry.isDirectory() && !entry.isSymbolicLink()) found.push(path);
    });
  }
  return found;
}
