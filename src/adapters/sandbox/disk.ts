// File operations on what an install wrote. None of them follows a link.
import { execFile, spawnSync } from "node:child_process";
import { lstat, readdir, rmdir, unlink } from "node:fs/promises";
import { dirname, join } from "node:path";

const env = { PATH: "/usr/bin:/bin" };

/** Coreutils handle any depth, any name, and folders that change meanwhile; node:fs does not. */
const coreutil = (program: string, ...args: string[]): Promise<string> =>
  new Promise((resolve) => {
    execFile(program, args, { env }, (_, output) => resolve(output));
  });

/** Disk usage of all that can be read. */
export const bytesIn = async (folder: string): Promise<number> =>
  (Number.parseInt(await coreutil("du", "-sk", "--", folder), 10) || 0) * 1024;

/** The number of files and folders that can be read. */
export const entriesIn = async (folder: string): Promise<number> =>
  Number.parseInt(await coreutil("du", "-s", "--inodes", "--", folder), 10) || 0;

/** Makes every folder readable, and changes no file. Nothing may write meanwhile. */
export async function revealFolders(folder: string): Promise<void> {
  const closed = ["-type", "d", "!", "-perm", "-500"];
  await coreutil("find", folder, ...closed, "-exec", "chmod", "u+rx", "{}", ";");
}

/** Package managers leave read-only folders. The path itself must not be a link. */
export async function makeWritable(folder: string): Promise<void> {
  await coreutil("chmod", "-fR", "u+rwX", "--", folder);
}

/** The path itself must not be a link. */
export async function removeFolder(folder: string): Promise<void> {
  await makeWritable(folder);
  await coreutil("rm", "-rf", "--", folder);
}

/** The same for a caller that cannot wait. */
export function removeFolderNow(folder: string): void {
  spawnSync("chmod", ["-fR", "u+rwX", "--", folder], { env, stdio: "ignore" });
  spawnSync("rm", ["-rf", "--", folder], { env, stdio: "ignore" });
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
