// Starts jobs from a snapshot of their built tree, which is cached like an install, so that they
// skip `setup`. Where compilers have caches, only the base gets a snapshot: a changed tree runs
// `setup` with the caches that are valid for it. Without a snapshot, a job does the whole build.
import { hash } from "node:crypto";
import { join } from "node:path";
import { isDocument } from "../../../core/context/documents.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges, type Change, type Tree } from "../../../core/tree.ts";
import {
  cachesOf,
  isRenewedIn,
  isValidAfter,
  toolCacheOf,
} from "../../../core/verify/dependencies.ts";
import type {
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../../core/verify/sandbox-port.ts";
import { changesBetween } from "../../../engine/tree/merge.ts";
import { isJobFile } from "../../../core/verify/own-recipe.ts";
import { shellWord } from "../../../languages/manifests.ts";
import { insideTree } from "../bubblewrap.ts";
import { layerIn, whileHeld } from "../install/cache.ts";
import { remember } from "../install/installer.ts";
import { combineProvisions, type Provision } from "../provision.ts";
import { abortedOutcome } from "../supervise.ts";
import { cacheLayerIn, isPresent, type Builder } from "./build.ts";
import { listMount, runUnbuilt } from "./skip-unread-build.ts";
import { isWholeBuild, openStore, type Request, type Snapshot, type Store } from "./store.ts";
import { fillToolCache } from "./tool-cache.ts";
import { openVersions, type Versions } from "./versions.ts";

/** Keeping or skipping a shorter build would cost more than it saves. */
const slowBuildMs = 1000;
/** A longer build is not made for a job that is dispensable. */
const longBuildMs = 3000;
const dispensed: SandboxOutcome = { kind: "finished", code: 126, output: "", ms: 0 };
/** Linux takes no argument of 128 KiB. */
const pathBytesMax = 100_000;
const insideBuilt = "/opt/built";

/** A generator must write its files itself, and online jobs change what is installed. */
const mayUseSnapshot = ({ workspace, registries }: SandboxJob, project: SandboxProject): boolean =>
  project.recipe !== undefined && workspace?.name !== null && registries === undefined;

/** @param scope what else decides a build: the project's id and the versions of its toolchains. */
export type RunFromSnapshot = (
  job: SandboxJob,
  provision: Provision,
  scope: readonly string[],
) => Promise<SandboxOutcome>;

export function openSnapshots(builder: Builder): RunFromSnapshot {
  const store = openStore(builder);
  const runOnDemand = openOnDemand(builder);
  const versions = openVersions(store);

  /** Runs a job whose tree differs from the snapshot's in nothing that the build reads. */
  async function runBuilt(request: Request, snapshot: Snapshot): Promise<SandboxOutcome> {
    const built = { ...request.job, tree: withoutRewritten(request, snapshot), setup: null };
    const provision = provisionFor(request, snapshot, true);
    const outcome = await whileHeld([snapshot.folder], () => builder.run(built, provision));
    if (outcome.kind === "unavailable") return outcome;
    const [output, ms] = [snapshot.output + outcome.output, snapshot.ms + outcome.ms];
    return { ...outcome, output, ms, savedMs: snapshot.ms, setupChars: snapshot.output.length };
  }

  /** @returns null if no such version has a snapshot, or can be built. */
  async function runOnVersion(request: Request, ofBase: Snapshot, mayBuild: boolean) {
    const found = await versions(request, ofBase, mayBuild);
    return found && runBuilt(found.request, found.snapshot);
  }

  /** Runs a job without a build, beside that of its code if one is kept, or else of the base. */
  async function runBesideNearest(request: Request, ofBase: Snapshot) {
    const { code = [], tests = [] } = Object.groupBy(request.changes, ({ path }) =>
      isTestPath(path, request.base) ? "tests" : "code",
    );
    const mayBeKept = code.length > 0 && request.caches.length === 0;
    const found = mayBeKept ? await versions({ ...request, changes: code }, ofBase, false) : null;
    if (!found) return runOnDemand(request, ofBase);
    const own = { ...request, base: withChanges(request.base, code), changes: tests };
    return whileHeld([found.snapshot.folder], () => runOnDemand(own, found.snapshot));
  }

  async function runFrom(request: Request, snapshot: Snapshot): Promise<SandboxOutcome> {
    const { job, changes, caches } = request;
    if (job.workspace !== undefined) return builder.run(...startWorkspace(request, snapshot));
    const runPlainly = () => builder.run(job, provisionFor(request, snapshot, false));
    // An exclusive job settles a doubt, which may come from a build that was kept or skipped.
    if (!snapshot.isWhole || (job.isExclusive && job.setup)) return runPlainly();
    if (changes.length === 0) return runBuilt(request, snapshot);
    if (!job.setup || snapshot.ms < slowBuildMs) return runPlainly();
    // With a compiler's cache, a build only repeats the work for the changed files.
    const keepsVersions = caches.length === 0;
    return (
      (keepsVersions ? await runOnVersion(request, snapshot, false) : null) ??
      (job.buildsOnDemand ? await runBesideNearest(request, snapshot) : null) ??
      (keepsVersions && job.isDispensable && snapshot.ms > longBuildMs ? dispensed : null) ??
      (keepsVersions ? await runOnVersion(request, snapshot, true) : null) ??
      runPlainly()
    );
  }

  const run: RunFromSnapshot = async (job, provision, scope) => {
    const { project } = job;
    if (job.wantsBuild) return runBesideBuild({ builder, store, versions }, job, provision, scope);
    if (!project || !mayUseSnapshot(job, project)) return builder.run(job, provision);
    const request = requestOf(job, project, provision, scope);
    const { caches, changes } = request;
    const isSkippable = Boolean(job.setup) && (!provision.servers || job.buildsWithoutServers);
    const hasCaches = caches.some(({ fill }) => fill !== undefined || job.setup);
    if (!isSkippable && !hasCaches) return builder.run(job, provision);
    const isWorthBuilding = changes.length === 0 || hasCaches || job.buildsOnDemand === true;
    const found = await store(request, isWorthBuilding);
    if (job.signal?.aborted) return abortedOutcome;
    if (found === null || "kind" in found) {
      // On the unchanged base, the job would reach the same limit as the build did.
      const isFinal = found?.kind === "limit" && changes.length === 0 && !job.workspace;
      return isFinal ? found : builder.run(job, provision);
    }
    const outcome = await whileHeld([found.folder], () => runFrom(request, found));
    const isSpoiled = outcome.kind === "unavailable" && !job.signal?.aborted;
    return isSpoiled ? builder.run(job, provision) : outcome;
  };

  return async (job, provision, scope) => {
    const { project } = job;
    const cache = project && mayUseSnapshot(job, project) && toolCacheOf(job, project);
    if (!project || !cache) return run(job, provision, scope);
    const filled = await fillToolCache(store, cache, requestOf(job, project, provision, scope));
    const warm = filled.map((folder) => cacheLayerIn(folder, 0));
    return whileHeld(filled, () => run(job, { ...provision, warm }, scope));
  };
}

function requestOf(
  job: SandboxJob,
  project: SandboxProject,
  provision: Provision,
  scope: readonly string[],
): Request {
  // The base may not build with the packages of other manifests.
  const base = project.manifests;
  const caches = cachesOf(project).filter((cache) => isRenewedIn(cache, job));
  const changes = changesBetween(base, job.tree).filter(
    ({ path }) => base.has(path) || !isJobFile(path),
  );
  return { job, provision, caches, base, changes, scope: [project.base.head, ...scope] };
}

/** Shows a generator's job the build that the tests of the same tree start from. */
async function runBesideBuild(
  { builder, store, versions }: { builder: Builder; store: Store; versions: Versions },
  ...[job, provision, scope]: Parameters<RunFromSnapshot>
): Promise<SandboxOutcome> {
  const { project, workspace: _, ...rest } = job;
  const building = { ...rest, setup: job.wantsBuild ?? null, ...(project && { project }) };
  if (!project || job.setup || provision.servers || !mayUseSnapshot(building, project)) {
    return builder.run(job, provision);
  }
  const request = requestOf(building, project, provision, scope);
  const ofBase = request.caches.length === 0 ? await store(request, true) : null;
  if (!isWholeBuild(ofBase)) return builder.run(job, provision);
  // Make goes by the times of files, which only a run of its own can set.
  const paths = ofBase.used ?? [...request.base.keys()];
  if (paths.some((path) => /(?:^|\/)(?:gnu)?makefile$/iu.test(path)))
    return builder.run(job, provision);
  // A build that writes committed code gets all files, because it may only list their names.
  const shared = ofBase.rewritten.every((path) => isDocument(path))
    ? await versions(request, ofBase, true)
    : null;
  const whole = { ...request, base: withChanges(request.base, request.changes), changes: [] };
  const found = shared?.snapshot ?? (await store(whole, true));
  if (!isWholeBuild(found)) return builder.run(job, provision);
  const { tree: from, home } = layerIn(found.folder);
  // A folder cannot show that a file was deleted.
  const isComplete = found.rewritten.every((path) => isPresent(join(from, path)));
  const env = { QUORUM_BUILT: insideBuilt, QUORUM_BUILT_HOME: `${insideBuilt}-home` };
  const mounts = [
    { from, at: env.QUORUM_BUILT },
    { from: home, at: env.QUORUM_BUILT_HOME },
  ];
  const shown = combineProvisions(provision, isComplete ? { mounts, env } : {});
  return whileHeld([found.folder], () => builder.run(job, shown));
}

/** @returns a function that runs a job without a build, or gives null if it cannot. */
function openOnDemand(builder: Builder) {
  /** The commands that need the build, by the test files left out. */
  const needBuild = new Map<string, true>();
  /** The bases whose build is short, and takes far less time than a job that was run in vain. */
  const buildAlways = new Map<string, true>();

  return async (request: Request, snapshot: Snapshot): Promise<SandboxOutcome | null> => {
    const { job, base, changes, caches } = request;
    const { folder } = snapshot;
    const deleted = changes.flatMap(({ path, entry }) => (entry === null ? path : []));
    const isWatchable =
      snapshot.isListed &&
      !snapshot.caches.some((index) => caches[index]?.holdsOutput) &&
      deleted.every((path) => isTestPath(path, base));
    // A build may read the tests, but makes no committed source of them.
    const current = changes.every(({ path }) => isTestPath(path, base))
      ? snapshot.rewritten.filter((path) => !isTestPath(path, base))
      : [];
    // All probes have the same command, and only some of them read the output.
    const script = [...job.tree].find(([path]) => path.startsWith(".quorum-script"))?.[1].content;
    const key = hash("sha256", JSON.stringify([folder, job.command, script, deleted, current]));
    const build = JSON.stringify([request.scope, job.setup]);
    if (!isWatchable || needBuild.has(key) || buildAlways.has(build)) return null;
    let ranMs = 0;
    const provision = combineProvisions(provisionFor(request, snapshot, true), {
      mounts: [listMount(folder)],
      recordsReads: true,
    });
    const outcome = await runUnbuilt({
      ...request,
      job: { ...job, tree: withoutRewritten(request, snapshot) },
      folder,
      current,
      async run(one) {
        const ran = await builder.run(one, provision);
        if (ran.kind === "finished") ranMs = ran.ms;
        return ran;
      },
    });
    if (outcome === null) remember(needBuild, key, true);
    const isCheaper = snapshot.ms < Math.min(longBuildMs, ranMs / 2);
    if (outcome === null && isCheaper) remember(buildAlways, build, true);
    return outcome;
  };
}

/**
 * A workspace has its own copy of every file of the tree, which hides the build's version. So in
 * place of the build, it copies those that the build wrote, and removes those that it deleted.
 */
function startWorkspace(request: Request, snapshot: Snapshot): [SandboxJob, Provision] {
  const { job, base, changes } = request;
  const { isWhole, rewritten, folder } = snapshot;
  const { start = job.tree, mayLackEdits } = job.workspace ?? {};
  // Test files that are set aside call for a new build only if it would have output of them.
  const affectsBuild = ({ path, entry }: Change): boolean =>
    entry !== null || snapshot.emitsTests || !isTestPath(path, base);
  const unbuilt =
    mayLackEdits && changes.length > 0 ? changesBetween(base, start).filter(affectsBuild) : changes;
  const paths = rewritten
    .filter((path) => !changes.some((one) => one.path === path))
    .map((path) => shellWord(`./${path}`))
    .join(" ");
  if (unbuilt.length > 0 || !isWhole || Buffer.byteLength(paths) > pathBytesMax) {
    return [job, provisionFor(request, snapshot, false)];
  }
  const provision = provisionFor(request, snapshot, true);
  if (paths === "") return [{ ...job, setup: null }, provision];
  const setup = `set -- ${paths}; rm -f "$@" && cd ${insideBuilt} || exit
    for p; do [ ! -e "$p" ] && [ ! -L "$p" ] || cp -a --parents "$p" ${insideTree} || exit; done`;
  const mounts = [{ from: layerIn(folder).tree, at: insideBuilt }];
  return [{ ...job, setup }, combineProvisions(provision, { mounts })];
}

/** Leaves out unchanged files that the build wrote or deleted, so that its result shows. */
function withoutRewritten({ job, changes }: Request, { rewritten }: Snapshot): Tree {
  if (rewritten.length === 0) return job.tree;
  const hidden = new Set(rewritten);
  for (const { path } of changes) hidden.delete(path);
  return new Map([...job.tree].filter(([path]) => !hidden.has(path)));
}

function provisionFor(request: Request, snapshot: Snapshot, hasOutput: boolean): Provision {
  const { provision, base, changes } = request;
  const { folder, sourcesAtMs, rewritten } = snapshot;
  const all = [...request.caches.entries()].filter(([index]) => snapshot.caches.includes(index));
  // Such a cache was made from the build's version of those files, which the job does not have.
  const fitsTree = rewritten.length === 0 || (hasOutput && changes.length === 0);
  const valid = all.filter(
    ([, one]) => one.sources === undefined || (fitsTree && isValidAfter(one, base, changes)),
  );
  const fresh = [
    ...changes.map(({ path }) => path),
    ...valid.flatMap(([, one]) => one.volatile ?? []),
  ];
  return combineProvisions(provision, ...all.map(([, { env = {} }]) => ({ env })), {
    snapshot: {
      id: `${folder} ${sourcesAtMs}`,
      layers: [
        ...(hasOutput ? [layerIn(folder)] : []),
        ...valid.map(([index]) => cacheLayerIn(folder, index)),
      ],
      ages: { atMs: sourcesAtMs, except: new Set(fresh) },
    },
  });
}
