// Walks, mirrors, measures and removes folders whose contents are untrusted. No link is followed.
import { execFile } from "node:child_process";
import {
  chmodSync,
  constants,
  copyFileSync,
  lchownSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  symlinkSync,
  utimesSync,
} from "node:fs";
import { lstat, readdir, rmdir, unlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setImmediate as breathe } from "node:timers/promises";
import type { HostUser } from "./provision.ts";

const walkedAtOnce = 500;
export const pageBytes = 4096;

/** Paths are bytes, because a name need not be valid UTF-8. */
export async function walkFolder(top: string, visit: (path: Buffer) => void): Promise<void> {
  const open = [Buffer.from(top)];
  let entries = 0;
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    visit(folder);
    for (const entry of readdirSync(folder, { withFileTypes: true, encoding: "buffer" })) {
      const path = Buffer.concat([folder, Buffer.from("/"), entry.name]);
      if (entry.isDirectory()) open.push(path);
      else visit(path);
      entries += 1;
      if (entries % walkedAtOnce === 0) await breathe();
    }
  }
}

/** The folder must hold no hard links to files that are not Quorum's own. */
export async function changeOwner(folder: string, owner: HostUser): Promise<void> {
  if (owner !== null) await walkFolder(folder, (path) => lchownSync(path, owner.uid, owner.gid));
}

/** Undoes a strict umask. */
export const makeReadable = (folder: string): Promise<void> =>
  walkFolder(folder, (path) => {
    const entry = lstatSync(path);
    if (!entry.isSymbolicLink()) chmodSync(path, entry.isDirectory() ? 0o755 : 0o644);
  });

/** MiB that copies of these folders take in memory. */
export async function sizeMb(folders: readonly string[]): Promise<number> {
  let pages = 0;
  for (const folder of folders) {
    await walkFolder(folder, (path) => (pages += Math.ceil(lstatSync(path).size / pageBytes)));
  }
  return Math.ceil((pages * pageBytes) / 1024 / 1024);
}

// A mirror makes the host's files readable for jobs, by hard links or copies. The originals never
// change.

const mirroredAtOnce = 200;

interface Mirroring {
  /** Whether a relative path is left out. */
  readonly without?: (path: string) => boolean;
  /** Whether a file with this owner may be linked instead of copied. */
  readonly mayLink?: (owner: { readonly uid: number; readonly gid: number }) => boolean;
  /** The target of a symbolic link as jobs see it. */
  readonly retarget?: (target: string) => string;
}

/** Fills an empty folder with the same files and symbolic links, none of which is followed. */
export async function mirrorFolder(from: string, to: string, how: Mirroring = {}): Promise<void> {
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
      if (entries % mirroredAtOnce === 0) await breathe();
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

// Operations on what an install or a command wrote.

const env = { PATH: "/usr/bin:/bin" };

/** Coreutils handle any depth, any name, and folders that change meanwhile; node:fs does not. */
const runCoreutil = (program: string, ...args: string[]): Promise<string> =>
  new Promise((resolve) => {
    execFile(program, args, { env }, (_, output) => resolve(output));
  });

/** Disk usage of all that can be read. */
export const bytesIn = async (folder: string): Promise<number> =>
  (Number.parseInt(await runCoreutil("du", "-sk", "--", folder), 10) || 0) * 1024;

/** The number of files and folders that can be read. */
export const entriesIn = async (folder: string): Promise<number> =>
  Number.parseInt(await runCoreutil("du", "-s", "--inodes", "--", folder), 10) || 0;

/** Makes every folder readable, and changes no file. Nothing may write meanwhile. */
export async function revealFolders(folder: string): Promise<void> {
  const closed = ["-type", "d", "!", "-perm", "-500"];
  await runCoreutil("find", folder, ...closed, "-exec", "chmod", "u+rx", "{}", ";");
}

/** Package managers leave read-only folders. The path itself must not be a link. */
export async function makeWritable(folder: string): Promise<void> {
  await runCoreutil("chmod", "-fR", "u+rwX", "--", folder);
}

/** The path itself must not be a link. */
export async function removeFolder(folder: string): Promise<void> {
  await makeWritable(folder);
  await runCoreutil("rm", "-rf", "--", folder);
}

/** Removes these paths, and the folders that held nothing else. Nothing may write meanwhile. */
export async function removePaths(root: string, paths: Iterable<string>): Promise<void> {
  const children = new Map<string, Set<string>>();
  for (const path of paths) {
    for (let at = path; at !== "."; at = dirname(at)) {
      children.set(dirname(at), (children.get(dirname(at)) ?? new Set<string>()).add(at));
    }
  }
  async function remove(path: string): Promise<void> {
    const full = join(root, path);
    const status = await lstat(full).catch(() => null);
    if (status === null) return;
    if (!status.isDirectory()) return unlink(full);
    const below = children.get(path);
    if (below === undefined) return removeFolder(full);
    for (const child of below) await remove(child);
    if ((await readdir(full)).length === 0) await rmdir(full);
  }
  for (const path of children.get(".") ?? []) await remove(path);
}
