// The commits in a pack, and the files in which their trees differ.
import type { ChangedFile } from "../../../features/risk/model/fixes.ts";
import { entriesOf, modeOf } from "./listing.ts";
import type { Pack } from "./pack.ts";

export interface PackedCommit {
  readonly tree: string;
  readonly parents: readonly string[];
  readonly at: number;
  readonly message: string;
}

/** A few tree objects that repeat each other can describe billions of entries. */
const entriesMax = 3_000_000;
const pathCharsMax = 4096;
const filesMax = 200_000;

/** Null if the pack lacks it. Source: Pro Git, "Git Objects". */
export function commitIn({ objects }: Pack, id: string): PackedCommit | null {
  const text = objects.get(id)?.bytes.toString();
  if (text === undefined) return null;
  const [header = ""] = text.split("\n\n", 1);
  const lines = header.split("\n");
  const all = (name: string) =>
    lines.filter((line) => line.startsWith(`${name} `)).map((line) => line.split(" "));
  return {
    tree: all("tree")[0]?.[1] ?? "",
    parents: all("parent").map(([, sha = ""]) => sha),
    at: Number(all("committer")[0]?.at(-2)) * 1000,
    message: text.slice(header.length).replaceAll("\r\n", "\n").trim(),
  };
}

/**
 * @param isWanted of a file, or of a folder, whose path ends with a slash.
 * @returns a function from two trees to the files that differ. It returns null where the pack lacks
 * a tree, and once all its calls together exceed the limits.
 */
export function comparer({ objects }: Pack, isWanted: (path: string) => boolean = () => true) {
  let [entriesLeft, filesLeft] = [entriesMax, filesMax];
  /** The ids of folders and of regular files, by name. */
  const list = (id: string | null): Map<string, string> | null => {
    const entries = new Map<string, string>();
    if (id === null) return entries;
    const tree = objects.get(id);
    if (!tree) return null;
    for (const entry of entriesOf(tree.bytes)) {
      // A long name costs as much as many short ones.
      if ((entriesLeft -= 1 + (entry.name.length >> 8)) < 0) return null;
      const mode = modeOf(entry.bits);
      if (mode !== "folder" && !mode.startsWith("100")) continue;
      entries.set(mode === "folder" ? `${entry.name}/` : entry.name, entry.id);
    }
    return entries;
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
        if (before === after || path.length > pathCharsMax || !isWanted(path)) continue;
        if ((filesLeft -= 1) < 0) return null;
        (path.endsWith("/") ? folders : files).push({ path, before, after });
      }
    }
    return files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  };
}
