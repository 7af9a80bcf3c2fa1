// Learns from the history of the base branch. No failure of this reaches the run.
import type { Instant, Sha } from "../../core/kernel.ts";
import { decodeText } from "../../core/text/encoding.ts";
import type { ActionContext, Performer } from "../../engine/actions/context.ts";
import { Aborted } from "../../engine/loop/loaded-run.ts";
import type { Clock, PastReader, Ports } from "../../engine/ports.ts";
import { dayOf } from "../../engine/stores.ts";
import { untilAborted, wait } from "../../engine/wait.ts";
import {
  openTracer,
  riskFromHistory,
  textIdsOf,
  unavailableRisk,
  type LandedCommit,
  type MinedHistory,
  type PastChange,
  type Risk,
} from "./model.ts";

interface Memory {
  /** By repository and branch. */
  readonly known: Map<string, { readonly risk: Risk; readonly until: Instant }>;
  /** An engine mines one history at a time, which bounds its memory. */
  queue: Promise<unknown>;
}

const memories = new WeakMap<Ports, Memory>();
const keptMs = 24 * 3_600_000;

export const learnRisk: Performer<"learnRisk"> = async (_, context) => {
  const { ports, signal, now } = context;
  const memory = memories.get(ports) ?? { known: new Map(), queue: Promise.resolve() };
  memories.set(ports, memory);
  // Histories are arbitrary input, so any error means that this one cannot be read.
  const mining = memory.queue
    .then(() => recallOrLearn(memory, context))
    .catch(() => unavailableRisk);
  memory.queue = mining;
  const risk = await unlessAborted(signal, () => mining);
  if (risk === null) throw new Aborted();
  return [{ kind: "riskLearned", at: now(), risk }];
};

async function recallOrLearn({ known }: Memory, context: ActionContext): Promise<Risk> {
  const { run, github, ports, signal, now } = context;
  const { repository, base } = run.started;
  for (const [key, { until }] of known) if (until <= now()) known.delete(key);
  const key = `${repository?.id}/${base.branch}`;
  const kept = known.get(key);
  if (kept) return kept.risk;
  if (!github.past) return unavailableRisk;
  const mined = await mineHistory(github.past, base.head, { clock: ports.clock, stop: signal });
  const risk = riskFromHistory(mined, dayOf);
  known.set(key, { risk, until: now() + keptMs });
  return risk;
}

const mebibyte = 1024 * 1024;
/** After this long, mining pauses for the process's other work. */
const sliceMs = 50;

/** `requests`, `files` and `allBytes` are about files; one more request lists the commits. */
export const miningLimits = {
  commits: 2000,
  requests: 20,
  files: 400,
  bytes: 64 * mebibyte,
  allBytes: 256 * mebibyte,
  ms: 60_000,
};

/**
 * Reads a history from its newest commit backwards, so that a limit only costs the oldest commits.
 * Throws what `past` throws, and Aborted as soon as `stop` is aborted.
 */
export async function mineHistory(
  past: PastReader,
  head: Sha,
  { clock, stop }: { readonly clock: Clock; readonly stop: AbortSignal },
  limits = miningLimits,
): Promise<MinedHistory> {
  const late = new AbortController();
  const cancel = clock.at(clock.now() + limits.ms, () => late.abort());
  const signal = AbortSignal.any([stop, late.signal]);
  const bounds = { bytesMax: limits.bytes, signal };
  const inTime = async <T>(job: () => Promise<T>): Promise<T | null> => {
    const result = await unlessAborted(signal, job);
    if (stop.aborted) throw new Aborted();
    return result;
  };
  try {
    const listed = await inTime(() => past.landed(head, limits.commits, bounds));
    const { commits, cut } = listed ?? { commits: [], cut: "limit" };
    const trace = openTracer();
    const changes: PastChange[] = [];
    const mined = { changes, newestAt: commits[0]?.at ?? 0 };
    let [bytes, pausedAt] = [0, clock.now()];
    for (const [n, { ids, batch }] of batchesOf(commits, limits.files).entries()) {
      const mayAsk = n < limits.requests && bytes < limits.allBytes;
      const files = mayAsk ? await inTime(() => past.files([...ids], bounds)) : null;
      if (files === null) return { ...mined, cut: "limit" };
      const texts = new Map([...files].map(([id, file]) => [id, decodeText(file)]));
      for (const file of files.values()) bytes += file.length;
      for (const commit of batch) {
        const change = trace(commit, texts);
        if (change) changes.push(change);
        if (clock.now() - pausedAt < sliceMs) continue;
        if ((await inTime(() => wait(clock, 0))) === null) return { ...mined, cut: "limit" };
        pausedAt = clock.now();
      }
    }
    return { ...mined, cut };
  } finally {
    cancel();
  }
}

/** Consecutive commits that need at most `filesMax` texts together, or a single commit. */
function batchesOf(commits: readonly LandedCommit[], filesMax: number) {
  const all: { readonly ids: Set<string>; readonly batch: LandedCommit[] }[] = [];
  for (const commit of commits) {
    const [ids, last] = [textIdsOf(commit), all.at(-1)];
    if (last && last.ids.size + ids.length <= filesMax) {
      last.batch.push(commit);
      for (const id of ids) last.ids.add(id);
    } else all.push({ ids: new Set(ids), batch: [commit] });
  }
  return all;
}

/** Null as soon as the signal is aborted, whether or not the job heeds it. */
function unlessAborted<T>(signal: AbortSignal, job: () => Promise<T>): Promise<T | null> {
  if (signal.aborted) return Promise.resolve(null);
  return untilAborted(job(), signal);
}
