// The private folder from which the sandbox mounts: what the dropped uid could not reach otherwise.
import { chmodSync, chownSync, lstatSync, mkdtempSync, realpathSync, statSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { linkOrCopy, mirror } from "./mirror.ts";
import { claim, stagePrefix, sweep } from "./sweep.ts";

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
    gid === null && deviceOf(near) === deviceOf(tmpdir()) ? tmpdir() : traversable(near);
  sweep(temporary);
  const folder = mkdtempSync(join(temporary, stagePrefix));
  claim(folder);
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
      if (statSync(real).isDirectory()) return mirror(real, staged, { without }).then(() => staged);
      linkOrCopy(real, join(staged, "file"));
      return join(staged, "file");
    },
    newFolder,
    close: () => rm(folder, { recursive: true, force: true }),
  };
}

const deviceOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.dev;

/** A temporary folder that everybody may pass through, if possible on the same file system. */
function traversable(near: string): string {
  const open = [tmpdir(), "/var/tmp", "/tmp"].filter(isOpen);
  return open.find((folder) => deviceOf(folder) === deviceOf(near)) ?? open[0] ?? tmpdir();
}

/** Whether every folder on the way lets everybody pass. */
export function isOpen(path: string): boolean {
  try {
    const real = realpathSync(path);
    const passable = (lstatSync(real).mode & 0o001) !== 0;
    return passable && (real === "/" || isOpen(dirname(real)));
  } catch {
    return false;
  }
}
