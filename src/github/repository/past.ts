// Past commits and their files over Git's protocol, in memory and outside the API's rate limit.
import type { ChangedFile, Landed } from "../../core/risk/fixes.ts";
import type { PastReader } from "../../engine/risk/past.ts";
import type { Api } from "../api/request.ts";
import { gitFetch } from "./git-fetch.ts";
import { entriesOf, modeOf, notSent } from "./listing.ts";
import type { Pack } from "./pack.ts";

/** A few tree objects that repeat each other can describe billions of entries. */
const entriesMax = 3_000_000;
const pathCharsMax = 4096;
const filesMax = 200_000;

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
  while (commit?.parent && commits.length < countMax) {
    const parent = commitIn(pack, commit.parent);
    const files = parent && compare(parent.tree, commit.tree);
    if (!files) break;
    commits.push({ at: commit.at, message: commit.message, files });
    commit = parent;
  }
  return { commits, cut: commit && !commit.parent ? null : ("limit" as const) };
}

/** Source: Pro Git, "Git Objects". */
function commitIn({ objects }: Pack, id: string) {
  const text = objects.get(id)?.bytes.toString();
  if (text === undefined) return null;
  const [header = ""] = text.split("\n\n", 1);
  const lines = header.split("\n");
  const words = (name: string) => lines.find((one) => one.startsWith(`${name} `))?.split(" ") ?? [];
  return {
    tree: words("tree")[1] ?? "",
    parent: words("parent")[1],
    at: Number(words("committer").at(-2)) * 1000,
    message: text.slice(header.length + 2),
  };
}

/** @returns a function from two trees to the files that differ; null beyond the pack or limits. */
function comparer({ objects }: Pack) {
  let [entriesLeft, filesLeft] = [entriesMax, filesMax];
  /** The ids of folders, whose names end with a slash, and of regular files. */
  const list = (id: string | null): Map<string, string> | null => {
    const entries = new Map<string, string>();
    if (id === null) return entries;
    const tree = objects.get(id);
    if (!tree) return null;
    for (const entry of entriesOf(tree.bytes)) {
      const mode = modeOf(entry.bits);
      if (mode === "folder") entries.set(`${entry.name}/`, entry.id);
      else if (mode.startsWith("100")) entries.set(entry.name, entry.id);
      entriesLeft -= 1;
    }
    return entriesLeft < 0 ? null : entries;
  };
  return (from: string, to: string): readonly ChangedFile[] | null => {
    const files: ChangedFile[] = [];
    const folders: ChangedFile[] = [{ path: "", before: from, after: to }];
    for (let folder = folders.pop(); folder; folder = folders.pop()) {
      const [old, now] = [list(folder.before), list(folder.after)];
      if (!old || !now) return null;
      for (const name of new Set([...old.keys(), ...now.keys()])) {
        const [before, after] = [old.get(name) ?? null, now.get(name) ?? null];
        const path = folder.path + name;
        if (before === after || path.length > pathCharsMax) continue;
        if ((filesLeft -= 1) < 0) return null;
        (name.endsWith("/") ? folders : files).push({ path, before, after });
      }
    }
    return files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  };
}
