// Creates the cache folder, which only Quorum and the sandbox's user may enter.
import { chmodSync, chownSync, existsSync, lstatSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import type { Outside } from "../provision.ts";
import { isOpen } from "../stage.ts";

/** Started as root, the sandbox runs as another user, who cannot enter root's private folders. */
const rootFolder = "/var/cache/quorum-dependencies";

/** @returns the folder to use. Throws if it cannot be created or belongs to someone else. */
export function makeCacheFolder(wanted: string, owner: Outside): string {
  const missing: string[] = [];
  let above = dirname(wanted);
  for (; !existsSync(above); above = dirname(above)) missing.unshift(above);
  if (owner !== null && wanted !== rootFolder && !isOpen(above)) {
    return makeCacheFolder(rootFolder, owner);
  }
  for (const folder of missing) {
    create(folder);
    if (owner !== null) chmodSync(folder, 0o711);
  }
  create(wanted);
  if (lstatSync(wanted).uid !== process.getuid?.()) {
    throw new Error(`${wanted} belongs to another user`);
  }
  if (owner !== null) chownSync(wanted, 0, owner.gid);
  chmodSync(wanted, owner === null ? 0o700 : 0o710);
  return wanted;
}

function create(folder: string): void {
  try {
    mkdirSync(folder, { mode: 0o700 });
  } catch (error) {
    if (!existsSync(folder)) throw error;
  }
}
