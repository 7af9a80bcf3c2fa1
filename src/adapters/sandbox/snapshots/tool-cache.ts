// The cache of a job's tool. Only its `fill` command writes it: on the base, and then on top of
// that for the job's version. So nothing that one version's code does reaches another's jobs.
import { isDocument } from "../../../core/context/documents.ts";
import { isTestPath } from "../../../core/red-flags/test-and-protected-paths.ts";
import { withChanges } from "../../../core/tree.ts";
import type { ToolCache } from "../../../languages/testing.ts";
import { combineProvisions } from "../provision.ts";
import { cacheLayerIn } from "./build.ts";
import type { Request, Store } from "./store.ts";

/** @returns the folders of the snapshots that hold it, the lowest first. */
export async function fillToolCache(store: Store, cache: ToolCache, request: Request) {
  const { job, provision, base, changes } = request;
  // The project's own cache of the same tool has most of the work done.
  const index = request.caches.findIndex(({ paths }) => paths.join() === cache.paths.join());
  const shared = index < 0 ? null : await store(request, true);
  const below = shared && "folder" in shared ? [cacheLayerIn(shared.folder, index)] : [];
  const own = job.cache ? [...job.tree].filter(([at]) => at.startsWith(".quorum-programs/")) : [];
  const code = changes.filter(({ path }) => !isTestPath(path, base) && !isDocument(path));
  const filled: string[] = [];
  const versions = [
    ...(below[0] ? [] : [[]]),
    ...(cache.isForEachVersion && code[0] ? [code] : []),
  ];
  for (const some of versions) {
    const layers = [...below, ...filled.map((folder) => cacheLayerIn(folder, 0))];
    const found = await store(
      {
        ...request,
        job: { ...job, setup: null },
        provision: combineProvisions(provision, { layers }),
        caches: [cache],
        base: new Map([...withChanges(base, some), ...own]),
      },
      true,
    );
    if (found === null || "kind" in found) break;
    if (found.caches.length > 0) filled.push(found.folder);
  }
  return filled;
}
