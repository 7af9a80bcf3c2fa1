// Runs each job once. Whoever asks for the same job on the same tree gets the same outcome, also
// while it is still running. Only a caller that asks for a second run gets one.
import type { Sandbox, SandboxJob, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { secretFingerprint } from "../tree/digest.ts";
import { jobKey } from "./sandbox.ts";

interface JobRequest {
  /** Counts the runs of the same job from 1. */
  readonly time: number;
  /** It is about a base commit, whose outcomes no number of changes pushes out. */
  readonly isBase?: boolean;
  /** The id of the repository that the job belongs to. */
  readonly owner?: number | null;
}

interface KeptOutcome {
  readonly outcome: Promise<SandboxOutcome>;
  readonly owner: JobRequest["owner"];
  chars: number;
}

type Shelf = Map<string, KeptOutcome>;

const [basesMax, changesMax] = [4096, 512];
const shelfCharsMax = 32_000_000;

/** A quicker key than `jobKey`, which holds only within this process. */
export const processKey = (job: SandboxJob): string =>
  JSON.stringify([jobKey(job, secretFingerprint), job.isExclusive, job.env, job.workspace?.name]);

/** The least recently used outcomes go first. A job that threw or had no sandbox is not kept. */
export function openJobOutcomes() {
  const [bases, changes]: [Shelf, Shelf] = [new Map(), new Map()];

  function drop(key: string, kept: KeptOutcome): void {
    for (const shelf of [bases, changes]) if (shelf.get(key) === kept) shelf.delete(key);
  }

  function keep(key: string, kept: KeptOutcome): KeptOutcome {
    const ended = (outcome: SandboxOutcome): void => {
      if (outcome.kind === "unavailable") return drop(key, kept);
      kept.chars = outcome.output.length;
      trim(bases, basesMax);
      trim(changes, changesMax);
    };
    kept.outcome.then(ended, () => drop(key, kept));
    return kept;
  }

  return {
    /** @param start runs the job, if its outcome is not known. */
    once(job: SandboxJob, request: JobRequest, start: () => Promise<SandboxOutcome>) {
      const { time, isBase, owner } = request;
      const key = `${time} ${processKey(job)}`;
      // A change that was merged is asked for as a base, and is kept as one from then on.
      const shelf = isBase || bases.has(key) ? bases : changes;
      const known = bases.get(key) ?? changes.get(key);
      const kept = known ?? keep(key, { outcome: start(), owner, chars: 0 });
      drop(key, kept);
      shelf.set(key, kept);
      return kept.outcome;
    },
    forget(owner: JobRequest["owner"], which?: "changes"): void {
      const all = which === "changes" ? [...changes] : [...bases, ...changes];
      for (const [key, kept] of all) if (kept.owner === owner) drop(key, kept);
    },
  };
}

function trim(shelf: Shelf, sizeMax: number): void {
  let chars = [...shelf.values()].reduce((sum, kept) => sum + kept.chars, 0);
  for (const [key, kept] of shelf) {
    if (shelf.size <= 1 || (shelf.size <= sizeMax && chars <= shelfCharsMax)) return;
    shelf.delete(key);
    chars -= kept.chars;
  }
}

/**
 * For steps that do not count their runs themselves.
 * @returns a function that wraps the sandbox of one step. Where two steps ask for the same job, it
 * runs once. A step that asks twice, to confirm an outcome, still gets two runs.
 */
export function shareJobs(): (sandbox: Sandbox) => Sandbox {
  const outcomes = openJobOutcomes();
  return (sandbox) => {
    const asked = new Map<string, number>();
    return {
      ...sandbox,
      run(job) {
        if (job.workspace) return sandbox.run(job);
        const key = processKey(job);
        const time = (asked.get(key) ?? 0) + 1;
        asked.set(key, time);
        return outcomes.once(job, { time }, () => sandbox.run(job));
      },
    };
  };
}
