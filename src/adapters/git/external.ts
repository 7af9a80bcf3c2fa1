// Copies what a commit only points to: submodules and Git LFS files. Both are taken from the
// checkout by their hash, so nothing is downloaded and no uncommitted change gets in.
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { lstat, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { lfsPointer } from "../../core/checkout/lfs.ts";
import { OutsideError } from "../../engine/ports.ts";
import { treeLimits } from "../../engine/tree/limits.ts";
import { copyCommit, listFiles, readBlobs, type Listed } from "./objects.ts";

export const submoduleIn = (dir: string, commit: string): string => join(dir, "modules", commit);
export const lfsFileIn = (dir: string, id: string): string => join(dir, "lfs", id);

/** Reserves room within the tree limits; false if there is not enough. */
type Reserve = (files: readonly { readonly size: number }[]) => boolean;

/** Skips what the checkout lacks or the limits exclude; `cautionsOf` reports that. */
export async function copyExternal(dir: string, from: string, commit: string): Promise<void> {
  let { entriesMax: entries, bytesMax: bytes } = treeLimits;
  const reserve: Reserve = (files) => {
    const total = files.reduce((sum, { size }) => sum + size, 0);
    if (files.length > entries || total > bytes) return false;
    [entries, bytes] = [entries - files.length, bytes - total];
    return true;
  };
  await copyWithin(dir, from, commit, reserve);
}

/** @returns whether the commit's own files fit. */
async function copyWithin(
  dir: string,
  from: string,
  commit: string,
  reserve: Reserve,
): Promise<boolean> {
  const files = await listFiles(dir, commit);
  if (!reserve(files)) return false;
  for (const { path, id } of files.filter(({ mode }) => mode === "160000")) {
    const [source, copy] = [join(from, path), submoduleIn(dir, id)];
    if (!existsSync(join(source, ".git")) || existsSync(copy)) continue;
    try {
      await copyCommit(copy, source, id, { shallow: true });
      if (await copyWithin(copy, source, id, reserve)) continue;
    } catch (error) {
      // A submodule that was not updated lacks the commit.
      if (!(error instanceof OutsideError && error.lasting)) throw error;
    }
    await rm(copy, { recursive: true });
  }
  await copyLfsFiles(dir, from, files, reserve);
  return true;
}

async function copyLfsFiles(dir: string, from: string, files: readonly Listed[], reserve: Reserve) {
  const pointerSized = files.filter(({ size }) => size > 120 && size < 150);
  for (const { path, mode, bytes } of await readBlobs(dir, pointerSized)) {
    const pointer = lfsPointer({ mode, content: bytes.toString() });
    if (pointer === null) continue;
    const file = await lstat(join(from, path)).catch(() => null);
    if (!file?.isFile() || file.size !== pointer.size || !reserve([pointer])) continue;
    const content = await readFile(join(from, path)).catch(() => null);
    if (!content || createHash("sha256").update(content).digest("hex") !== pointer.id) continue;
    const copy = lfsFileIn(dir, pointer.id);
    await mkdir(dirname(copy), { recursive: true });
    await writeFile(copy, content);
  }
}
