// Workers with job queues, over models and sandboxes whose work a test ends by hand.
import { expect, onTestFinished, vi } from "vitest";
import { openDatabase, type Database } from "../../../../src/adapters/postgres/database.ts";
import { openJobs, type JobOptions } from "../../../../src/adapters/postgres/jobs/jobs.ts";
import { openQueue } from "../../../../src/adapters/postgres/jobs/queue.ts";
import type { LocalSandbox } from "../../../../src/adapters/postgres/jobs/sandbox.ts";
import { joinWorkers } from "../../../../src/adapters/postgres/worker-lease.ts";
import { assert, ok, parseSha } from "../../../../src/core/kernel.ts";
import type { Draw, Prompt, Sample } from "../../../../src/core/prompts/prompt.ts";
import { parseStoredPath, type Entry, type Tree } from "../../../../src/core/tree.ts";
import type {
  JobSignal,
  SandboxJob,
  SandboxOutcome,
  SandboxProject,
} from "../../../../src/core/verify/sandbox-port.ts";
import type { Model } from "../../../../src/engine/ports.ts";
import { openLog } from "../../../../src/service/log.ts";
import { worker } from "../stage.ts";

export const until = (check: () => unknown) =>
  vi.waitFor(check, { timeout: 150_000, interval: 20 });

/** Creates Quorum's tables and those of pg-boss. */
export async function withQueues(url: string): Promise<void> {
  const db = await openDatabase(url);
  const member = await joinWorkers(db, "worker");
  await (await openQueue({ db, member, log: openLog("silent", null) })).close();
  await member.leave();
  await db.close();
}

interface Setup extends JobOptions {
  readonly model?: Model;
  readonly sandbox?: LocalSandbox;
  readonly leaseMs?: number;
  /** Stands between the queue and its database. */
  readonly through?: (db: Database) => Database;
}

export async function jobWorker(url: string, setup: Setup = {}) {
  const { db, member } = await worker(url, setup.leaseMs ?? 60_000);
  const errors: unknown[] = [];
  const log = { debug() {}, info() {}, warn() {}, error: (fields: unknown) => errors.push(fields) };
  const local = { model: setup.model ?? heldModel().model, sandbox: setup.sandbox ?? null };
  const place = { db: setup.through?.(db) ?? db, member, log };
  const jobs = await openJobs(place, local, { pollMs: 200, abortMs: 30_000, ...setup });
  onTestFinished(async () => {
    await jobs.close();
    expect(errors).toEqual([]);
  });
  return { ...jobs, db, member };
}

export interface Held<In, Out> {
  readonly given: In;
  readonly signal: JobSignal | undefined;
  readonly end: (out: Out) => void;
}

const hold = <In, Out>(list: Held<In, Out>[], given: In, aborted: Out, signal?: JobSignal) =>
  new Promise<Out>((end) => {
    if (signal?.aborted) return end(aborted);
    list.push({ given, signal, end });
    signal?.addEventListener("abort", () => end(aborted));
  });

export const usage = { inputTokens: 3, outputTokens: 4, microUsd: 5 };
export const answered = (text: string): Sample => ({
  kind: "answered",
  text,
  finish: "stop",
  usage,
});
export const stopped: Sample = { kind: "failed", because: "stopped", retryAfterMs: null, usage };

export function heldModel(calls: Held<{ prompt: Prompt; draw: Draw }, Sample>[] = []) {
  const model: Model = {
    costMax: () => 900,
    sample: (prompt, draw, ended) => hold(calls, { prompt, draw }, stopped, ended),
  };
  return { model, calls };
}

export const passed = (output: string): SandboxOutcome => ({
  kind: "finished",
  code: 0,
  output,
  ms: 1,
});

export function heldSandbox(slots = 1) {
  const jobs: Held<SandboxJob, SandboxOutcome>[] = [];
  const prepared: SandboxProject[] = [];
  const sandbox: LocalSandbox = {
    slots,
    run: (job) => hold(jobs, job, { kind: "unavailable", because: "aborted" }, job.signal),
    prepare: (project) =>
      Promise.resolve(ok({ lines: [`${prepared.push(project)}`], warnings: [] })),
  };
  return { sandbox, jobs, prepared };
}

export function treeOf(files: Readonly<Record<string, string | Entry>>): Tree {
  return new Map(
    Object.entries(files).map(([name, content]) => {
      const path = parseStoredPath(name);
      assert(path !== null, name);
      return [path, typeof content === "string" ? { mode: "100644", content } : content];
    }),
  );
}

export function projectOf(id: string, tree: Tree): SandboxProject {
  const head = parseSha("a".repeat(40));
  assert(head !== null, "a sha");
  return { id, base: { head, tree }, manifests: tree, install: { scripts: false, enabled: false } };
}

export function jobOf(command: string, project = projectOf("a/a", treeOf({ a: "1" }))): SandboxJob {
  return { tree: project.base.tree, project, command, limitMs: 60_000 };
}

export async function count(db: Database, from: string): Promise<number | undefined> {
  return (await db.query<{ count: number }>(`select count(*) from ${from}`))[0]?.count;
}

/** Resolves when neither our table nor pg-boss's holds a job. */
export const emptied = (db: Database) =>
  until(async () => {
    expect([await count(db, "quorum.job"), await count(db, "quorum_queue.job")]).toEqual([0, 0]);
  });
