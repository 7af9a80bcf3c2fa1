// Creates folders: one with its parents, which fails immediately if it must, or a temporary one.
import { existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";

/**
 * One level after the other: `recursive` of node:fs never ends where the system answers ENOENT
 * although the folder above is there, as below /proc.
 * @param mode of the folders that are new. Throws what the machine says.
 */
export function makeFolder(path: string, mode = 0o777): void {
  const missing = [resolve(path)];
  for (let at = dirname(resolve(path)); !existsSync(at); at = dirname(at)) missing.push(at);
  for (const folder of missing.toReversed()) {
    try {
      mkdirSync(folder, { mode });
    } catch (error) {
      if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) throw error;
    }
  }
}

/** Gives `work` a new folder, and removes it afterwards. */
export async function withTemporaryFolder<T>(prefix: string, work: (dir: string) => Promise<T>) {
  const dir = mkdtempSync(join(tmpdir(), prefix));
  return await work(dir).finally(() => rmSync(dir, { recursive: true, force: true }));
}
