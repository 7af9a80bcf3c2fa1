// Makes the host's files readable for jobs, by hard links or copies. The originals never change.
import {
  chmodSync,
  constants,
  copyFileSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
  utimesSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { setImmediate as breathe } from "node:timers/promises";

const entriesAtOnce = 200;

interface Mirroring {
  /** Whether a relative path is left out. */
  readonly without?: (path: string) => boolean;
  /** Whether a file with this owner may be linked instead of copied. */
  readonly mayLink?: (owner: { readonly uid: number; readonly gid: number }) => boolean;
  /** The target of a symbolic link as jobs see it. */
  readonly retarget?: (target: string) => string;
}

/** Fills an empty folder with the same files and symbolic links, none of which is followed. */
export async function mirror(from: string, to: string, how: Mirroring = {}): Promise<void> {
  const { without, mayLink, retarget = (target) => target } = how;
  const open = [""];
  let entries = 0;
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    for (const entry of readdirSync(join(from, folder), { withFileTypes: true })) {
      const path = join(folder, entry.name);
      const [old, made] = [join(from, path), join(to, path)];
      if (without?.(path)) continue;
      if (entry.isDirectory()) {
        makeFolders(dirname(made), entry.name);
        open.push(path);
      } else if (entry.isFile()) linkOrCopy(old, made, mayLink);
      else if (entry.isSymbolicLink()) symlinkSync(retarget(readlinkSync(old)), made);
      entries += 1;
      if (entries % entriesAtOnce === 0) await breathe();
    }
  }
}

/** Folders that everybody may read, whatever the umask. Throws if a link is in the way. */
export function makeFolders(top: string, path: string): void {
  if (path === ".") return;
  makeFolders(top, dirname(path));
  if (lstatSync(join(top, path), { throwIfNoEntry: false })?.isDirectory()) return;
  mkdirSync(join(top, path));
  chmodSync(join(top, path), 0o755);
}

/** A hard link where everybody may already read the file; otherwise a copy that everybody may. */
export function linkOrCopy(from: string, to: string, mayLink?: Mirroring["mayLink"]): void {
  const { mode, atime, mtime, uid, gid } = lstatSync(from);
  const wanted = (mode & 0o100) === 0 ? 0o004 : 0o005;
  if ((mode & wanted) === wanted && (mayLink?.({ uid, gid }) ?? true)) {
    try {
      linkSync(from, to);
      return;
    } catch {
      // Another file system, or links forbidden there: a copy serves as well.
    }
  }
  copyFileSync(from, to, constants.COPYFILE_FICLONE);
  // Python recompiles a source whose time is not the one in its bytecode.
  utimesSync(to, atime, mtime);
  chmodSync(to, (mode & 0o100) === 0 ? 0o644 : 0o755);
}
