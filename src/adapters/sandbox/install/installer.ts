// Provides the layer of an install: from the cache, or by installing it once.
import { hash, randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { memoizeWeakly, no, ok, type Result } from "../../../core/kernel.ts";
import { storedContent } from "../../../core/text/file-content.ts";
import type { Entry } from "../../../core/tree.ts";
import type { JobSignal, PrepareFailure } from "../../../core/verify/sandbox-port.ts";
import { untilAborted } from "../../../engine/wait.ts";
import type { Workbench } from "../provision.ts";
import {
  downloadsIn,
  evictFromCache,
  holdFolder,
  keyOf,
  makeCacheFolder,
  openDownloads,
  publishDraft,
  takeEntry,
  withDraft,
} from "./cache.ts";
import { installFailure } from "./explain-failure.ts";
import { runInstall, type InstallTask } from "./install.ts";
import type { InstallSettings } from "./registries.ts";

type InstallLookup = Result<
  {
    readonly folder: string;
    readonly warnings: readonly string[];
    readonly isCached: boolean;
    readonly isComplete: boolean;
  },
  PrepareFailure
>;

const rememberedMax = 1000;
/** One run prepares many times, and an install that waits for a registry takes minutes. */
const incompleteLifeMs = 10 * 60_000;
const digestOfEntry = memoizeWeakly(
  (entry: Entry) => entry.mode + hash("sha256", storedContent(entry)),
);
const digestOf = (entry: Entry | undefined): string | null => (entry ? digestOfEntry(entry) : null);

/**
 * The registries count, so that a repository that loses one also loses its packages.
 * @param scope the project's id and the versions of its toolchains.
 */
export function cacheKey(task: InstallTask, scope: readonly string[]): string {
  const { install, tree, routes, env = {} } = task;
  return keyOf([
    [process.arch, ...scope],
    [install.command, install.build, install.precompile, install.programs],
    Object.entries(env).toSorted(([a], [b]) => (a < b ? -1 : 1)),
    install.inputs.toSorted().map((path) => [path, digestOf(tree.get(path))]),
    routes.map(({ url, upstream, authorization }) => [url, upstream, authorization !== null]),
  ]);
}

/** An install with failed builds or downloads is cached only until a possible cause changes. */
function keyWithGaps(key: string, { routes }: InstallTask, settings: InstallSettings): string {
  return keyOf([
    [key, settings.limitMs, process.env["NODE_EXTRA_CA_CERTS"]],
    routes.map(({ authorization }) => authorization),
    ["cc", "c++", "make", "python3-config"].map((name) => existsSync(`/usr/bin/${name}`)),
  ]);
}

/** Adds to a map that forgets everything when it is full. @returns the value. */
export function remember<T>(known: Map<string, T>, key: string, value: T): T {
  if (known.size >= rememberedMax) known.clear();
  known.set(key, value);
  return value;
}

/** Touches no file until something is to be installed. */
export function openInstaller(workshop: Workbench) {
  const { settings } = workshop;
  const share = openSharedWork<InstallLookup>();
  /** Lasting failures and incomplete installs. Jobs reuse them; the next run tries again. */
  const setbacks = new Map<string, InstallLookup & { readonly at?: number }>();

  async function find(key: string, task: InstallTask, signal: AbortSignal): Promise<InstallLookup> {
    const cache = makeCacheFolder(settings.folder, workshop.owner);
    const setback = setbacks.get(key);
    if (setback?.ok === false) return setback;
    const [whole, withGaps] = [join(cache, key), join(cache, keyWithGaps(key, task, settings))];
    for (const folder of setback ? [setback.value.folder] : [whole, withGaps]) {
      const entry = await takeEntry(folder);
      if (entry === null) continue;
      return ok({ folder, warnings: entry.warnings, isCached: true, isComplete: !setback });
    }
    setbacks.delete(key);
    const kept = task.owner && downloadsIn(cache, task.owner);
    // They count as just used, so that they are the last to go.
    if (kept) holdFolder(kept)();
    await evictFromCache(cache, settings.cacheBytesMax);
    const room = Math.min(settings.installBytesMax, settings.cacheBytesMax);
    const downloads = kept === undefined ? undefined : openDownloads(kept, room);
    return withDraft(cache, async (draft) => {
      const result = await runInstall(workshop, task, { draft, signal, downloads });
      signal.throwIfAborted();
      if (!result.ok) return result.error.lasting ? remember(setbacks, key, result) : result;
      const { warnings, isComplete, hasGaps } = result.value;
      const lasting = hasGaps ? withGaps : whole;
      const folder = isComplete ? lasting : join(cache, randomBytes(16).toString("hex"));
      await publishDraft(draft, folder, warnings);
      const installed = ok({ folder, warnings, isCached: false, isComplete });
      return isComplete ? installed : remember(setbacks, key, { ...installed, at: Date.now() });
    });
  }

  return {
    /** Lets the next `obtain` retry what failed. */
    forget: (key: string): void => void setbacks.delete(key),
    /** The same, but an incomplete install that was just made stays. */
    forgetUnlessFresh(key: string): void {
      if (Date.now() - (setbacks.get(key)?.at ?? 0) > incompleteLifeMs) setbacks.delete(key);
    },
    /** Never rejects. The caller must `hold` the folder while it uses it. */
    async obtain(key: string, task: InstallTask, signal?: JobSignal): Promise<InstallLookup> {
      try {
        const result = await share(key, signal, (stop) => find(key, task, stop));
        return result ?? no(installFailure(task.install, "The install was aborted.", false));
      } catch (error) {
        const cause = error instanceof Error ? error.message : String(error);
        const isLasting = !/^(?:ENOSPC|EMFILE|ENFILE|ENOMEM|EAGAIN|EIO)\b/u.test(cause);
        return no(
          installFailure(task.install, `${cause}. Check QUORUM_CACHE and HTTPS_PROXY.`, isLasting),
        );
      }
    },
  };
}

interface Work<T> {
  readonly result: Promise<T>;
  readonly stop: AbortController;
  waiting: number;
}

/**
 * Does work once for all who ask at the same time, and aborts it when the last of them has left.
 * @returns a function that joins or starts the work of a key; it gives null once aborted.
 */
export function openSharedWork<T>() {
  const running = new Map<string, Work<T>>();
  return async function join(
    key: string,
    signal: JobSignal | undefined,
    start: (signal: AbortSignal) => Promise<T>,
  ): Promise<T | null> {
    if (signal?.aborted) return null;
    const stop = new AbortController();
    const work = running.get(key) ?? { result: start(stop.signal), stop, waiting: 0 };
    running.set(key, work);
    work.waiting += 1;
    try {
      return await untilAborted(work.result, signal);
    } finally {
      work.waiting -= 1;
      if (work.waiting === 0) {
        running.delete(key);
        work.stop.abort();
        // The last to leave waits for the cleanup.
        await Promise.allSettled([work.result]);
      }
    }
  };
}
