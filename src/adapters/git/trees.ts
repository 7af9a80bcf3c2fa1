// Reads and writes git trees without a working directory, so attributes and filters never apply.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { lstat, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { lfsPointer } from "../../core/checkout/files.ts";
import { sha } from "../../core/kernel.ts";
import { storedContent } from "../../core/text/file-content.ts";
import type { Entry, Path, Tree } from "../../core/tree.ts";
import { OutsideError, type CommitDraft } from "../../engine/ports.ts";
import {
  decodeContent,
  requireWithinTreeLimits,
  treeLimits,
} from "../../engine/tree/size-limits.ts";
import { copyCommit, git, listCommitFiles, readBlobs, type StoredFile } from "./git.ts";

const submodule = "160000";

/**
 * Throws OutsideError for a tree beyond the limits.
 * @param known entries by mode and object id, so that commits share their unchanged files.
 */
export async function readTree(
  dir: string,
  at: string,
  known = new Map<string, Entry>(),
): Promise<Tree> {
  const files = await listCommitFiles(dir, at);
  requireWithinTreeLimits(files, treeLimits);
  const unread = files.filter(({ mode, id }) => !known.has(mode + id));
  for (const { mode, id, bytes } of await readBlobs(dir, unread)) {
    known.set(mode + id, withLfs(dir, { mode, ...decodeContent(bytes, treeLimits) }));
  }
  const tree = new Map<Path, Entry>();
  for (const { path, mode, id } of files) {
    const entry = known.get(mode + id) ?? (await readSubmodule(submoduleIn(dir, id), id));
    known.set(mode + id, entry);
    tree.set(path, entry);
  }
  return tree;
}

function withLfs(dir: string, entry: Entry): Entry {
  const pointer = lfsPointer(entry);
  const file = pointer && lfsFileIn(dir, pointer.id);
  return file && existsSync(file) ? { ...entry, lfs: readFileSync(file) } : entry;
}

async function readSubmodule(copy: string, commit: string): Promise<Entry> {
  const entry: Entry = { mode: submodule, content: commit };
  return existsSync(copy) ? { ...entry, submodule: await readTree(copy, commit) } : entry;
}

/** Returns the id of the draft's tree. Uses the index, so calls must not overlap. */
export async function writeTree(
  dir: string,
  { onto, changes }: Pick<CommitDraft, "onto" | "changes">,
): Promise<string> {
  let input = "";
  for (const { path, entry } of changes) {
    const object = entry ? `${entry.mode} ${await writeEntry(dir, entry)}` : `0 ${"0".repeat(40)}`;
    input += `${object}\t${path}\0`;
  }
  rmSync(join(dir, "index.lock"), { force: true });
  await git(dir, ["read-tree", onto]);
  await git(dir, ["update-index", "-z", "--index-info"], { input });
  return await git(dir, ["write-tree"]);
}

const writeEntry = async (dir: string, entry: Entry): Promise<string> =>
  entry.mode === submodule
    ? sha(String(entry.content))
    : await git(dir, ["hash-object", "-w", "--no-filters", "--stdin"], {
        input: storedContent(entry),
      });

// Copies what a commit only points to: submodules and Git LFS files. Both are taken from the
// checkout by their hash, so nothing is downloaded and no uncommitted change gets in.

export const submoduleIn = (dir: string, commit: string): string => join(dir, "modules", commit);
const lfsFileIn = (dir: string, id: string): string => join(dir, "lfs", id);

/** Reserves room within the tree limits; false if there is not enough. */
type Reserve = (files: readonly { readonly size: number }[]) => boolean;

/** Skips what the checkout lacks or the limits exclude. The sandbox downloads such submodules. */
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
  const files = await listCommitFiles(dir, commit);
  if (!reserve(files)) return false;
  for (const { path, id } of files.filter(({ mode }) => mode === submodule)) {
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

async function copyLfsFiles(
  dir: string,
  from: string,
  files: readonly StoredFile[],
  reserve: Reserve,
) {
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
