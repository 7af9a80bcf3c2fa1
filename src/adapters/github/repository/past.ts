// Past commits and their files over Git's protocol, in memory and outside the API's rate limit.
import type { Landed } from "../../../features/risk/model/fixes.ts";
import type { PastReader } from "../../../engine/past.ts";
import type { Api } from "../api/request.ts";
import { commitIn, comparer } from "./commits.ts";
import { gitFetch } from "./git-protocol.ts";
import { notSent } from "./listing.ts";
import type { Pack } from "./pack.ts";

/** @param url where the server serves Git, without a slash at its end. */
export function makePast(api: Api, url: string): PastReader {
  const doing = "reading the history of the base branch";
  return {
    isShallow: () => Promise.resolve(false),
    async landed(head, countMax, bounds) {
      const lines = [`want ${head}`, `deepen ${countMax + 1}`, "filter blob:none"];
      return landedIn(await gitFetch(api, url, { doing, lines, ...bounds }), head, countMax);
    },
    async files(ids, bounds) {
      if (ids.length === 0) return new Map();
      const lines = [...ids.map((id) => `want ${id}`), "filter blob:none"];
      const { objects, isComplete } = await gitFetch(api, url, { doing, lines, ...bounds });
      if (!isComplete) return null;
      const missing = ids.find((id) => !objects.has(id));
      if (missing) throw notSent(missing);
      return new Map([...objects].map(([id, { bytes }]) => [id, bytes]));
    },
  };
}

/** Ends at the first commit of which the pack lacks a part. */
function landedIn(pack: Pack, head: string, countMax: number) {
  const commits: Landed[] = [];
  const compare = comparer(pack);
  let commit = commitIn(pack, head);
  while (commit?.parents[0] && commits.length < countMax) {
    const parent = commitIn(pack, commit.parents[0]);
    const files = parent && compare(parent.tree, commit.tree);
    if (!files) break;
    commits.push({ at: commit.at, message: commit.message, files });
    commit = parent;
  }
  return { commits, cut: commit?.parents.length === 0 ? null : ("limit" as const) };
}
