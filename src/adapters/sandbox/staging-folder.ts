// The private folder that holds what the sandbox mounts and the dropped uid could not otherwise
// reach.
import {
  chmodSync,
  chownSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { z } from "zod";
import { readOrEmpty } from "../read-limited.ts";
import { linkOrCopy, mirrorFolder, removeFolder } from "./folders.ts";

/** One sandbox's folder; everything in it is gone after close(). */
export interface Stage {
  readonly folder: string;
  /** A path under which the dropped uid reads this file or folder; a copy only where needed. */
  reachable(path: string, unneeded?: RegExp): Promise<string>;
  /** A new empty folder that jobs can read. */
  newFolder(): string;
  close(): Promise<void>;
}

/**
 * Bubblewrap opens the sources of its mounts after the uid was dropped, so a checkout or a Node
 * below a 0700 folder is linked (or copied) here. Only the given group may enter.
 * @param gid the dropped uid's group; null when no uid is dropped: then everything is reachable.
 * @param near what will be staged: a temporary folder of its file system allows hard links.
 * Throws when there is no temporary folder that can be written.
 */
export function openStage(gid: number | null, near: string): Stage {
  const temporary =
    gid === null && deviceOf(near) === deviceOf(tmpdir()) ? tmpdir() : findTraversableFolder(near);
  removeOrphans(temporary);
  const folder = mkdtempSync(join(temporary, stagePrefix));
  claimStage(folder);
  if (gid !== null) {
    chownSync(folder, 0, gid);
    chmodSync(folder, 0o710);
  }
  const newFolder = (): string => {
    const made = mkdtempSync(join(folder, "part-"));
    chmodSync(made, 0o755);
    return made;
  };
  return {
    folder,
    async reachable(path, unneeded) {
      const real = realpathSync(path);
      if (gid === null || real.startsWith("/usr/")) return real;
      const staged = newFolder();
      const without = (below: string): boolean => unneeded?.test(below) === true;
      if (statSync(real).isDirectory())
        return mirrorFolder(real, staged, { without }).then(() => staged);
      linkOrCopy(real, join(staged, "file"));
      return join(staged, "file");
    },
    newFolder,
    close: () => rm(folder, { recursive: true, force: true }),
  };
}

const deviceOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.dev;

/** A temporary folder that everybody may pass through, if possible on the same file system. */
function findTraversableFolder(near: string): string {
  const open = [tmpdir(), "/var/tmp", "/tmp"].filter(isTraversable);
  return open.find((folder) => deviceOf(folder) === deviceOf(near)) ?? open[0] ?? tmpdir();
}

/** Whether every folder on the way lets everybody pass. */
export function isTraversable(path: string): boolean {
  try {
    const real = realpathSync(path);
    const passable = (lstatSync(real).mode & 0o001) !== 0;
    return passable && (real === "/" || isTraversable(dirname(real)));
  } catch {
    return false;
  }
}

// A process that is killed leaves its stage behind. The next one to open a stage removes it.

const stagePrefix = "stage-";
const ownerFile = "owner";
const removing = new Set<string>();

/** A process of this machine, told apart from later ones with the same number. */
const owner = z.object({ pid: z.number(), started: z.string(), namespace: z.string() });

/** When a process started, in clock ticks since boot; null when there is none of this number. */
function startedAt(pid: number): string | null {
  const stat = readOrEmpty(`/proc/${pid}/stat`);
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19] ?? null;
}

const namespace = (): string => readlinkSync("/proc/self/ns/pid");

/** Says in a stage's folder whose it is. */
function claimStage(folder: string): void {
  const mine = { pid: process.pid, started: startedAt(process.pid), namespace: namespace() };
  writeFileSync(join(folder, ownerFile), JSON.stringify(mine), { mode: 0o600 });
}

/**
 * Removes stages in a temporary folder that were claimed by processes which are gone. Another
 * user's, another container's (their process numbers mean nothing here) and unclaimed ones stay.
 */
function removeOrphans(temporary: string): void {
  for (const name of readdirSync(temporary)) {
    const folder = join(temporary, name);
    if (!name.startsWith(stagePrefix) || removing.has(folder) || !isOrphan(folder)) continue;
    removing.add(folder);
    // Installed packages and workspaces can take minutes to remove, so nothing waits for that.
    void removeStage(folder)
      .catch(() => undefined)
      .finally(() => removing.delete(folder));
  }
}

/** The owner's file goes last, so that the next process finishes a removal that was interrupted. */
async function removeStage(folder: string): Promise<void> {
  for (const name of await readdir(folder)) {
    if (name !== ownerFile) await removeFolder(join(folder, name));
  }
  await removeFolder(folder);
}

function isOrphan(folder: string): boolean {
  try {
    const status = lstatSync(folder);
    if (!status.isDirectory() || status.uid !== process.getuid?.()) return false;
    const claimed = owner.parse(JSON.parse(readFileSync(join(folder, ownerFile), "utf8")));
    return claimed.namespace === namespace() && startedAt(claimed.pid) !== claimed.started;
  } catch {
    return false;
  }
}
