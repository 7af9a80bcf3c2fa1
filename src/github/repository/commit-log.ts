// The CommitLog over Git's protocol: in memory, and outside the API's rate limit.
import type { ChangedFile, CommitLog, LoggedCommit } from "../../engine/journal/outcomes.ts";
import { OutsideError } from "../../engine/ports.ts";
import type { Api } from "../api/request.ts";
import { gitFetch } from "./git-fetch.ts";
import { entriesOf, modeOf, notSent } from "./listing.ts";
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
export function makeCommitLog(api: Api, url: string): CommitLog {
  const fetch = async (lines: readonly string[], room = bytesMax): Promise<Pack> => {
    const request = { lines: [...lines, "filter blob:none"], bytesMax: room };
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
  const commits: LoggedCommit[] = [];
  const [seen, stack] = [new Set<string>(), [{ sha: head, isReady: false }]];
  const compare = comparer(pack, paths);
  for (let top = stack.pop(); top; top = stack.pop()) {
    const { sha, isReady } = top;
    if (!isReady && seen.has(sha)) continue;
    seen.add(sha);
    const commit = commitIn(pack, sha);
    if (commit === null) return null;
    const { at, message, tree, parents } = commit;
    if (at < since) continue;
    if (isReady) {
      const first = commitIn(pack, parents[0] ?? "");
      const files = first ? compare(first.tree, tree, "") : [];
      commits.push({ sha, at, message, isMerge: parents.length > 1, files });
    } else {
      stack.push({ sha, isReady: true });
      for (const parent of parents.toReversed()) stack.push({ sha: parent, isReady: false });
    }
  }
  return commits;
}

/** Source: Pro Git, "Git Objects". */
function commitIn({ objects }: Pack, id: string) {
  const text = objects.get(id)?.bytes.toString();
  if (text === undefined) return null;
  const [header = ""] = text.split("\n\n", 1);
  const lines = header.split("\n").map((line) => line.split(" "));
  const all = (name: string) => lines.filter(([first]) => first === name);
  return {
    tree: all("tree")[0]?.[1] ?? "",
    parents: all("parent").map(([, sha = ""]) => sha),
    at: Number(all("committer")[0]?.at(-2)) * 1000,
    message: text.slice(header.length).replaceAll("\r\n", "\n").trim(),
  };
}

/** Compares two trees, and enters only the folders that lead to one of the paths. */
function comparer({ objects }: Pack, paths: ReadonlySet<string>) {
  const wanted = new Set(paths);
  for (const path of paths) {
    for (const { index } of path.matchAll(/\//g)) wanted.add(path.slice(0, index + 1));
  }
  const list = (id: string | null, folder: string): Map<string, string> => {
    const entries = new Map<string, string>();
    if (id === null) return entries;
    const tree = objects.get(id);
    if (!tree) throw notSent(id);
    for (const entry of entriesOf(tree.bytes)) {
      const mode = modeOf(entry.bits);
      const path = `${folder}${entry.name}${mode === "folder" ? "/" : ""}`;
      const isRead = mode === "folder" || mode.startsWith("100");
      if (isRead && wanted.has(path)) entries.set(path, entry.id);
    }
    return entries;
  };
  const compare = (from: string | null, to: string | null, folder: string): ChangedFile[] => {
    const [old, now] = [list(from, folder), list(to, folder)];
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((path) => {
      const [before, after] = [old.get(path) ?? null, now.get(path) ?? null];
      if (before === after) return [];
      return path.endsWith("/") ? compare(before, after, path) : { path, before, after };
    });
  };
  return compare;
}
