// What an agent's command leaves running, such as a server. Its sandbox is paused, and the next
// command runs in it too. Quorum never writes to a folder that such a process can reach: it hands
// the command and the agent's edits to the sandbox, which applies them itself.
import { chmodSync, mkdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { checkOutFiles } from "../../../core/checkout/files.ts";
import type { Tree } from "../../../core/tree.ts";
import type { SandboxJob } from "../../../core/verify/sandbox-port.ts";
import { insideNext } from "../bubblewrap.ts";
import { backgroundMaxMs } from "../job.ts";
import type { Mount, Provision } from "../provision.ts";
import type { PausedProgram } from "../supervise.ts";
import { makeFile, writeFiles } from "../write-tree.ts";
import { hasSameBytes, type WorkspaceFiles } from "./changed-files.ts";

export interface Background {
  paused?: PausedProgram | undefined;
  /** What its sandbox was started with, and when. */
  started?: { readonly terms: string; readonly atMs: number };
}

const termsOf = (job: SandboxJob, { mounts, path, env }: Provision): string =>
  JSON.stringify([mounts, path, env, job.env, job.registries]);

/**
 * Ends the paused processes if this job cannot join them. Call it before each command.
 * @returns whether processes have ended that the agent may count on.
 */
export async function endUnfit(background: Background, job: SandboxJob, provision: Provision) {
  const { paused, started } = background;
  const [terms, atMs] = [termsOf(job, provision), performance.now()];
  if (paused?.isAlive() && started?.terms === terms && atMs - started.atMs < backgroundMaxMs)
    return false;
  await endBackground(background);
  background.started = { terms, atMs };
  return paused !== undefined;
}

/** Throws if a process is left, because nothing may then touch the folder. */
export async function endBackground(background: Background): Promise<void> {
  if (background.paused && !(await background.paused.end()))
    throw new Error("a command's processes did not end after they were killed");
  background.paused = undefined;
}

/** The folder must exist before the sandbox starts, and only Quorum can write to it. */
export const nextMountOf = (top: string): Mount => ({ from: join(top, "next"), at: insideNext });

export async function handOverCommand(top: string, command: string): Promise<void> {
  const path = join(nextMountOf(top).from, "command");
  await rm(path, { force: true });
  makeFile(path, command, 0o644);
}

/** The paused sandbox makes its files equal to the tree before it runs its next command. */
export async function handOverEdits(top: string, { held, stamps }: WorkspaceFiles, tree: Tree) {
  const [files, removed] = [join(top, "next/files"), join(top, "next/removed")];
  const wanted = new Map(checkOutFiles(tree));
  const gone = [...held.keys()].filter((path) => !wanted.has(path));
  const written = [...wanted].filter(
    ([path, entry]) => entry.mode !== "160000" && !hasSameBytes(entry, held.get(path)),
  );
  for (const old of [files, removed]) await rm(old, { recursive: true, force: true });
  mkdirSync(files);
  chmodSync(files, 0o755);
  await writeFiles(written, files);
  const paths = [...gone, ...written.map(([path]) => path)];
  makeFile(removed, paths.map((path) => `${path}\0`).join(""), 0o644);
  for (const path of gone) for (const known of [held, stamps]) known.delete(path);
  for (const [path, entry] of written) held.set(path, entry);
}
