// Creates and reopens the bare copy that a local run works on. The original is only read.
import { existsSync, globSync, rmSync } from "node:fs";
import { join } from "node:path";
import { deserialize } from "node:v8";
import { z } from "zod";
import { ifLasting } from "../../engine/ports.ts";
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
 * @param forgeState the file in which earlier versions stored pull requests.
 */
export async function reopenCopy(dir: string, forgeState: string): Promise<void> {
  for (const lock of globSync(["*.lock", "refs/**/*.lock"], { cwd: dir })) {
    rmSync(join(dir, lock), { force: true });
  }
  if (!hasRecords(dir) && existsSync(forgeState)) await migrateForgeState(dir, forgeState);
  // Reports a damaged copy before the run makes any model call.
  readRecords(dir);
}

const forgePull = z.object({
  headRef: z.string(),
  headSha: z.string(),
  baseRef: z.string(),
  mergeCommit: z.string().nullable(),
});
const forgeIssue = z.object({
  number: z.number(),
  body: z.string().nullable(),
  state: z.string(),
  pull: forgePull.nullable(),
});
const forgeRepository = z.object({ issues: z.map(z.number(), forgeIssue) });
const forgeShape = z.object({
  version: z.literal(1),
  store: z.object({ repositories: z.map(z.number(), forgeRepository) }),
  refs: z.map(z.number(), z.map(z.string(), z.string())),
});

/** Resets branches to the saved state, which undoes a merge that was never recorded. */
async function migrateForgeState(dir: string, file: string): Promise<void> {
  const { store, refs } = readSaved(file, (bytes) => forgeShape.parse(deserialize(bytes)));
  const saved = [...refs.values()].flatMap((one) => [...one]);
  const input = saved.map(([name, id]) => `update ${name} ${id}\n`).join("");
  await git(dir, ["update-ref", "--stdin"], { input });
  const all = [...store.repositories.values()].flatMap(({ issues }) => [...issues.values()]);
  const pulls = all.flatMap(({ number, state, pull }) => {
    if (pull === null) return [];
    const merge = pull.mergeCommit ? { head: pull.headSha, commit: pull.mergeCommit } : null;
    return { number, head: pull.headRef, base: pull.baseRef, closed: state === "closed", merge };
  });
  const issues = all.flatMap(({ number, body, pull }) =>
    pull ? [] : { number, body: body ?? "" },
  );
  writeRecords(dir, { pulls, issues });
}
