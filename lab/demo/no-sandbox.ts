// Runs commands WITHOUT isolation: for answer-book answers on the bundled sample and nothing else.
import { chmodSync, mkdirSync, mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { availableParallelism, constants, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { agentShell } from "../../src/adapters/sandbox/bubblewrap.ts";
import { plainEnvironment, variableRefusalOf } from "../../src/adapters/sandbox/environment.ts";
import { openSlots } from "../../src/adapters/sandbox/job-slots.ts";
import { amaroFolder, withPrograms } from "../../src/adapters/sandbox/programs.ts";
import { combineProvisions } from "../../src/adapters/sandbox/provision.ts";
import { abortedOutcome, supervise } from "../../src/adapters/sandbox/supervise.ts";
import { openWorkspaces } from "../../src/adapters/sandbox/workspaces/workspaces.ts";
import { writeTree } from "../../src/adapters/sandbox/write-tree.ts";
import type { Sandbox, SandboxJob, SandboxOutcome } from "../../src/core/verify/sandbox-port.ts";

const script = 'exec 2>&1; if [ -n "$1" ]; then sh -c "$1" || exit; fi; exec "$3" -c "$2"';
const memoryMaxBytes = 1024 * 1024 * 1024;

/**
 * The Sandbox contract without a sandbox: a private copy of the tree, an environment without the
 * caller's variables, wall, output and memory limits, and the process group killed at the end.
 * What runs can read and write everything that Quorum can. It must never see an answer of a model
 * or somebody's repository: its texts must have come with Quorum itself. Whoever opens it says so.
 * @param wanted slots = jobs side by side; by default one per processor. folder = where the copies
 * are made, and removed again; by default the machine's temporary one.
 */
export function openPlain(wanted: { readonly slots?: number; readonly folder?: string }): Sandbox {
  const places = openSlots(Math.max(1, Math.trunc(wanted.slots ?? availableParallelism())));
  const newFolder = (): string => mkdtempSync(join(wanted.folder ?? tmpdir(), "plain-"));
  async function inSlot(work: () => Promise<SandboxOutcome>): Promise<SandboxOutcome> {
    const slot = await places.take();
    return work().finally(() => places.give(slot));
  }
  const workspaces = openWorkspaces({
    newFolder,
    launch: (job, _, { top, stop }) => inSlot(() => runCommand(job, top, stop)),
    canOverlay: async () => false,
    owner: null,
    memoryMaxMb: 1024,
    generated: new Map(),
    spaceMaxMb: 1024,
  });
  return {
    run(job) {
      if (job.workspace !== undefined) return workspaces.run(job, combineProvisions());
      return inSlot(async () => {
        const folder = newFolder();
        return runPlain(job, folder).finally(() => rm(folder, { recursive: true, force: true }));
      });
    },
    release: (name) => workspaces.release(name),
  };
}

async function runPlain(job: SandboxJob, folder: string): Promise<SandboxOutcome> {
  const refused = variableRefusalOf(job.env ?? {});
  if (refused !== null) return { kind: "unavailable", because: refused };
  for (const name of ["tree", "home", "tmp"]) {
    mkdirSync(join(folder, name));
    chmodSync(join(folder, name), 0o755);
  }
  const unwritten = await writeTree(withPrograms(job).tree, join(folder, "tree"));
  return unwritten === null ? runCommand(job, folder) : { kind: "unavailable", ...unwritten };
}

async function runCommand(
  job: SandboxJob,
  folder: string,
  stop?: AbortSignal,
): Promise<SandboxOutcome> {
  if (job.signal?.aborted) return abortedOutcome;
  const path = [dirname(process.execPath), "/usr/local/bin", "/usr/bin", "/bin"].join(":");
  const ended = await supervise({
    program: "/bin/sh",
    args: ["-c", script, "sh", job.setup ?? "", job.command, job.workspace ? agentShell : "sh"],
    env: {
      ...plainEnvironment(path, join(folder, "home"), join(folder, "tmp")),
      ...(job.programs && { QUORUM_AMARO: amaroFolder() }),
      ...job.env,
    },
    folder: join(folder, "tree"),
    files: [],
    reports: false,
    returnsFile: job.returnsFile,
    limitMs: job.limitMs,
    reportMark: job.printsReport ? "\0" : undefined,
    memoryMaxBytes,
    ends: [job.signal, stop],
  });
  if (job.signal?.aborted) return abortedOutcome;
  const { limit, output, ms, code, signal, file } = ended;
  if (limit !== null) return { kind: "limit", which: limit, output, ms };
  const exit = signal === null ? code : 128 + constants.signals[signal];
  if (exit !== null) return { kind: "finished", code: exit, output, ms, ...(file && { file }) };
  return { kind: "unavailable", because: `The command could not be started: ${ended.complaint}` };
}
