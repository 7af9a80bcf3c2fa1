// Operations on whole folders whose contents are untrusted: no link is followed.
import { chmodSync, lchownSync, lstatSync, readdirSync } from "node:fs";
import { setImmediate as breathe } from "node:timers/promises";
import type { Outside } from "./provision.ts";

const entriesAtOnce = 500;
const pageBytes = 4096;

/** Paths are bytes, because a name need not be valid UTF-8. */
export async function walk(top: string, visit: (path: Buffer) => void): Promise<void> {
  const open = [Buffer.from(top)];
  let entries = 0;
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    visit(folder);
    for (const entry of readdirSync(folder, { withFileTypes: true, encoding: "buffer" })) {
      const path = Buffer.concat([folder, Buffer.from("/"), entry.name]);
      if (entry.isDirectory()) open.push(path);
      else visit(path);
      entries += 1;
      if (entries % entriesAtOnce === 0) await breathe();
    }
  }
}

/** The folder must hold no hard links to files that are not Quorum's own. */
export async function changeOwner(folder: string, owner: Outside): Promise<void> {
  if (owner !== null) await walk(folder, (path) => lchownSync(path, owner.uid, owner.gid));
}

/** Undoes a strict umask. */
export const makeReadable = (folder: string): Promise<void> =>
  walk(folder, (path) => {
    const entry = lstatSync(path);
    if (!entry.isSymbolicLink()) chmodSync(path, entry.isDirectory() ? 0o755 : 0o644);
  });

/** MiB that copies of these folders take in memory. */
export async function sizeMb(folders: readonly string[]): Promise<number> {
  let pages = 0;
  for (const folder of folders) {
    await walk(folder, (path) => (pages += Math.ceil(lstatSync(path).size / pageBytes)));
  }
  return Math.ceil((pages * pageBytes) / 1024 / 1024);
}
