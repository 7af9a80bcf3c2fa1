// Makes the files of a workspace equal to a tree, and writes only those that differ. Commands have
// been in the folder, so no link in it is followed. None of their processes may be alive.
import { chmodSync, lchownSync, lstatSync, mkdirSync, rmdirSync, type Stats } from "node:fs";
import { symlinkSync, unlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate as breathe, setTimeout as sleep } from "node:timers/promises";
import { checkedOut } from "../../../core/checkout/files.ts";
import { toBytes } from "../../../core/text/encoding.ts";
import type { Entry, Tree } from "../../../core/tree.ts";
import { removeFolder } from "../disk.ts";
import type { Outside } from "../provision.ts";
import { makeFile } from "../write-tree.ts";

/** A workspace's checkout, and what Quorum knows about it. */
export interface Files {
  readonly root: string;
  readonly owner: Outside;
  /** What each path stands for, even if `setup` changed it. Null: it must be rewritten. */
  readonly held: Map<string, Entry | null>;
  /** Each file that is not ignored, as it was last seen. */
  readonly stamps: Map<string, string>;
}

const busyMaxMs = 20;

/** @returns a function to await in long loops, so that other work gets its turn. */
export function pacing(): () => Promise<void> | undefined {
  let since = performance.now();
  return () => {
    if (performance.now() - since < busyMaxMs) return undefined;
    return breathe().then(() => void (since = performance.now()));
  };
}

/** No program can set a file's change time, so an equal stamp means an unchanged file. */
export const stampOf = ({ ino, size, mode, ctimeMs }: Stats): string =>
  `${ino} ${size} ${mode} ${ctimeMs}`;

export const isSameEntry = (a: Entry, b: Entry | null | undefined): boolean =>
  a.mode === b?.mode &&
  (a.content === b.content || Buffer.compare(toBytes(a.content), toBytes(b.content)) === 0);

/** Undoes a `chmod 000`, which would hide a folder from the next command and from Quorum. */
export function openUp(folder: string, { mode }: Stats = lstatSync(folder)): void {
  if ((mode & 0o700) !== 0o700) chmodSync(folder, (mode & 0o777) | 0o700);
}

/** Throws when a file cannot be written. */
export async function syncFiles(files: Files, tree: Tree): Promise<void> {
  const { root, owner, held, stamps } = files;
  const pace = pacing();
  const wanted = new Map(checkedOut(tree));
  const folders = new Set(["."]);
  const give = (path: string) => owner && lchownSync(path, owner.uid, owner.gid);

  /** Replaces whatever else is in the way. */
  function makeFolder(path: string): void {
    if (folders.has(path)) return;
    makeFolder(dirname(path));
    const full = join(root, path);
    const found = lstatSync(full, { throwIfNoEntry: false });
    if (found?.isDirectory()) openUp(full, found);
    else {
      if (found !== undefined) unlinkSync(full);
      mkdirSync(full);
      chmodSync(full, 0o755);
      give(full);
    }
    folders.add(path);
  }

  for (const path of [...held.keys()].filter((one) => !wanted.has(one))) {
    await removePath(root, path);
    held.delete(path);
    stamps.delete(path);
    await pace();
  }
  for (const [path, entry] of wanted) {
    if (entry.mode === "160000") makeFolder(path);
    else if (!isSameEntry(entry, held.get(path))) {
      makeFolder(dirname(path));
      const full = join(root, path);
      const found = lstatSync(full, { throwIfNoEntry: false });
      if (found?.isDirectory()) {
        await removeFolder(full);
        folders.clear();
        folders.add(".");
      } else if (found !== undefined) {
        await awaitNextSecond(found, entry);
        unlinkSync(full);
      }
      if (entry.mode === "120000") symlinkSync(Buffer.from(entry.content), full);
      else makeFile(full, entry.content, entry.mode === "100755" ? 0o755 : 0o644);
      give(full);
      stamps.set(path, stampOf(lstatSync(full)));
    }
    held.set(path, entry);
    await pace();
  }
}

/** Python trusts its bytecode while the source has the same size and the same second. */
async function awaitNextSecond(old: Stats, entry: Entry): Promise<void> {
  const leftMs = (Math.floor(old.mtimeMs / 1000) + 1) * 1000 + 20 - Date.now();
  const isSameSize = old.size === Buffer.byteLength(entry.content);
  if (isSameSize && leftMs > 0 && leftMs <= 1020) await sleep(leftMs);
}

/** Removes a file, and the folders that held nothing else. */
async function removePath(root: string, path: string): Promise<void> {
  const above: string[] = [];
  let full = root;
  for (const name of path.split("/")) {
    if (!lstatSync(full, { throwIfNoEntry: false })?.isDirectory()) return;
    openUp(full);
    above.unshift(full);
    full = join(full, name);
  }
  const found = lstatSync(full, { throwIfNoEntry: false });
  if (found?.isDirectory()) await removeFolder(full);
  else if (found !== undefined) unlinkSync(full);
  try {
    for (const folder of above.slice(0, -1)) rmdirSync(folder);
  } catch {
    // The folder holds other files.
  }
}
