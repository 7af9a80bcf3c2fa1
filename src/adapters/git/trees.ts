// Reads and writes git trees without a working directory, so attributes and filters never apply.
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { lfsPointer } from "../../core/checkout/lfs.ts";
import { sha } from "../../core/kernel.ts";
import type { Entry, Path, Tree } from "../../core/tree.ts";
import type { CommitDraft } from "../../engine/ports.ts";
import { decode, requireWithin, treeLimits } from "../../engine/tree/limits.ts";
import { lfsFileIn, submoduleIn } from "./external.ts";
import { git } from "./git.ts";
import { listFiles, readBlobs } from "./objects.ts";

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
  const files = await listFiles(dir, at);
  requireWithin(files, treeLimits);
  const unread = files.filter(({ mode, id }) => !known.has(mode + id));
  for (const { mode, id, bytes } of await readBlobs(dir, unread)) {
    known.set(mode + id, withLfs(dir, { mode, content: decode(bytes, treeLimits) }));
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
export async function writeTree(dir: string, { onto, changes }: CommitDraft): Promise<string> {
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

const writeEntry = async (dir: string, { mode, content }: Entry): Promise<string> =>
  mode === submodule
    ? sha(String(content))
    : await git(dir, ["hash-object", "-w", "--no-filters", "--stdin"], { input: content });
