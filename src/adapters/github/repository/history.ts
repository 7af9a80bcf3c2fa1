// The CommitLog over Git's protocol: in memory, and outside the API's rate limit.
import type { CommitLog, LoggedCommit } from "../../../features/outcomes/engine.ts";
import { OutsideError } from "../../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import { commitIn, comparer, type PackedCommit } from "./commits.ts";
import { gitFetch } from "./git-protocol.ts";
import { notSent } from "./listing.ts";
import type { Pack } from "./pack.ts";
import { readHead } from "./refs.ts";

const bytesMax = 256 * 1024 * 1024;
/** Each is tried until one reaches back far enough. */
const depths = [100, 1000, 10_000];
const wantsMax = 500;

const lasting = (message: string) => new OutsideError(message, { outcome: "none", lasting: true });
const tooLong = () =>
  lasting("The history is too large to read here. Run `quorum odds --repo` on a clone.");

/** @param url where the server serves Git, without a slash at its end. */
export function makeCommitLog(api: Api, url: string, signal: AbortSignal): CommitLog {
  const fetch = async (lines: readonly string[], room = bytesMax): Promise<Pack> => {
    const request = { lines: [...lines, "filter blob:none"], bytesMax: room, signal };
    const pack = await gitFetch(api, url, { doing: "reading the history", ...request });
    if (!pack.isComplete) throw tooLong();
    return pack;
  };
  return {
    async commits(branch, since, paths) {
      const head = await readHead(api, branch);
      if (head === null) throw lasting("The branch no longer exists.");
      for (const depth of depths) {
        const pack = await fetch([`want ${head}`, `deepen ${depth}`]);
        const commits = commitsIn(pack, head, since, paths);
        if (commits) return commits;
      }
      throw tooLong();
    },
    async texts(ids) {
      const texts = new Map<string, string>();
      for (let [from, room] = [0, bytesMax]; from < ids.length; from += wantsMax) {
        const some = ids.slice(from, from + wantsMax);
        const { objects } = await fetch(
          some.map((id) => `want ${id}`),
          room,
        );
        for (const id of some) {
          const bytes = objects.get(id)?.bytes;
          if (!bytes) throw notSent(id);
          room -= bytes.length;
          texts.set(id, bytes.toString());
        }
      }
      return texts;
    },
  };
}

/** Parents first. Null if the pack ends before the instant is reached. */
function commitsIn(pack: Pack, head: string, since: number, paths: ReadonlySet<string>) {
  const wanted = new Set(paths);
  for (const path of paths) {
    for (const { index } of path.matchAll(/\//g)) wanted.add(path.slice(0, index + 1));
  }
  const compare = comparer(pack, (path) => wanted.has(path));
  const commits: LoggedCommit[] = [];
  const [seen, stack] = [new Map<string, PackedCommit>(), [{ sha: head, isReady: false }]];
  for (let top = stack.pop(); top; top = stack.pop()) {
    const { sha, isReady } = top;
    if (!isReady && seen.has(sha)) continue;
    const commit = seen.get(sha) ?? commitIn(pack, sha);
    if (commit === null) return null;
    seen.set(sha, commit);
    const { at, message, tree, parents } = commit;
    if (at < since) continue;
    if (isReady) {
      const first = seen.get(parents[0] ?? "");
      const files = first ? compare(first.tree, tree) : [];
      if (files === null) throw tooLong();
      commits.push({ sha, at, message, isMerge: parents.length > 1, files });
    } else {
      stack.push({ sha, isReady: true });
      for (const parent of parents.toReversed()) stack.push({ sha: parent, isReady: false });
    }
  }
  return commits;
}
