// Creates and reopens the bare copy that a local run works on. The original is only read.
import { existsSync, globSync, rmSync } from "node:fs";
import { join } from "node:path";
import { deserialize } from "node:v8";
import { ifLasting } from "../../engine/ports.ts";
import { fromForgeState } from "../../migrations/forge-state.ts";
import { copyCommit, git } from "./git.ts";
import { hasRecords, readRecords, readSaved, writeRecords } from "./repository.ts";
import { copyExternal } from "./trees.ts";

export const baseBranch = "main";

/** Copies the history of `head` to the base branch of a new repository. Paths are absolute. */
export async function createCopy(dir: string, from: string, head: string): Promise<void> {
  await copyCommit(dir, from, head, { branch: baseBranch }).catch(
    // A partial clone lacks the files of older commits, which a run does not need.
    ifLasting(() => copyCommit(dir, from, head, { branch: baseBranch, shallow: true })),
  );
  await copyExternal(dir, from, head);
  writeRecords(dir, { pulls: [], issues: [] });
}

/**
 * Recovers a copy whose process may have been killed. The caller must be its only user.
 * @param forgeState the file that has the pull requests of a copy without records.
 */
export async function reopenCopy(dir: string, forgeState: string): Promise<void> {
  for (const lock of globSync(["*.lock", "refs/**/*.lock"], { cwd: dir })) {
    rmSync(join(dir, lock), { force: true });
  }
  if (!hasRecords(dir) && existsSync(forgeState)) await migrateForgeState(dir, forgeState);
  // Reports a damaged copy before the run makes any model call.
  readRecords(dir);
}

/** Resets branches to the saved state, which undoes a merge that was never recorded. */
async function migrateForgeState(dir: string, file: string): Promise<void> {
  const { refs, records } = readSaved(file, (bytes) => fromForgeState(deserialize(bytes)));
  const input = refs.map(([name, id]) => `update ${name} ${id}\n`).join("");
  await git(dir, ["update-ref", "--stdin"], { input });
  writeRecords(dir, records);
}
