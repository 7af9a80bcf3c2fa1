// Reads and writes git trees without a working directory, so attributes and filters never apply.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { sha, type Sha } from "../core/kernel.ts";
import { parsePath, type Entry, type Path, type Tree } from "../core/tree.ts";
import type { CommitDraft } from "../engine/ports.ts";
import { decode, parseMode, tooLarge, treeLimits } from "../engine/tree/limits.ts";
import { fields, git, gitBytes } from "./git.ts";

const submodule = "160000";

/** Leaves out files with unsafe paths. Throws OutsideError for a tree beyond the limits. */
export async function readTree(dir: string, at: Sha): Promise<Tree> {
  const files = fields(await git(dir, ["ls-tree", "-rlz", at])).map((line) => {
    const [mode = "", , id = "", size] = line.split(/\s+/, 4);
    const path = parsePath(line.slice(line.indexOf("\t") + 1));
    return { path, mode: parseMode(mode), id, size: mode === submodule ? 0 : Number(size) };
  });
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  if (files.length > treeLimits.entriesMax || bytes > treeLimits.bytesMax) {
    throw tooLarge(`${files.length} files of ${bytes} bytes`, treeLimits);
  }
  const input = files.map(({ mode, id }) => (mode === submodule ? "" : `${id}\n`)).join("");
  const blobs = await gitBytes(dir, ["cat-file", "--batch"], { input });
  let offset = 0;
  const nextBlob = (size: number) => {
    const start = blobs.indexOf("\n", offset) + 1;
    offset = start + size + 1;
    return decode(blobs.subarray(start, start + size), treeLimits);
  };
  const tree = new Map<Path, Entry>();
  for (const { path, mode, id, size } of files) {
    const content = mode === submodule ? id : nextBlob(size);
    if (path !== null && mode !== null) tree.set(path, { mode, content });
  }
  return tree;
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
