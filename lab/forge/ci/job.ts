// One job of the local CI: its checkout, and the runner that is given it.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { git } from "../git.ts";
import type { Repository } from "../store.ts";

export interface CiJob {
  /** The checked-out tree, in a folder of its own that is removed afterwards. */
  readonly dir: string;
  readonly commands: readonly string[];
  readonly name: string;
  readonly limitMs: number;
  readonly sha: string;
  readonly branch: string;
  /** From 1; each re-run of its workflow run counts. */
  readonly attempt: number;
}

export interface CiResult {
  readonly conclusion: "success" | "neutral" | "failure" | "timed_out" | "cancelled";
  readonly output: string;
}

export type CiRunner = (job: CiJob) => Promise<CiResult>;

/** The result of a job that is flaky or broken; null for one that runs as usual. */
export type Disturbance = (job: Omit<CiJob, "dir">) => CiResult | null;

export async function resultOf(
  repository: Repository,
  tree: string,
  job: Omit<CiJob, "dir">,
  run: CiRunner,
): Promise<CiResult> {
  if (job.commands.length === 0) return { conclusion: "success", output: "No commands to run." };
  const dir = await mkdtemp(join(tmpdir(), "forge-ci-"));
  try {
    await checkOut(repository, tree, dir);
    return await run({ dir, ...job });
  } catch (error) {
    const because = error instanceof Error ? error.message : String(error);
    return { conclusion: "failure", output: `The job could not be run: ${because}` };
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

/** Unpacks a tree. Attributes that hide files from archives do not apply to a checkout. */
async function checkOut(repository: Repository, tree: string, dir: string): Promise<void> {
  const index = join(dir, "..", `${dir.split("/").at(-1)}.index`);
  const env = { GIT_INDEX_FILE: index, GIT_WORK_TREE: dir };
  try {
    await git(repository.dir, ["read-tree", tree], { env });
    await git(repository.dir, ["checkout-index", "--all", "--force", `--prefix=${dir}/`], { env });
  } finally {
    await rm(index, { force: true });
  }
}
