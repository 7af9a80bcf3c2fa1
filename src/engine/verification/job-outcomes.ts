// Runs each job once. Whoever asks for the same job on the same tree gets the same outcome, also
// while it is still running. Only a caller that asks for a second run gets one.
import { isProtectedPath } from "../../core/red-flags/test-and-protected-paths.ts";
import { isSameEntry, pathsReplaced } from "../../core/tree.ts";
import { installsOf } from "../../core/verify/dependencies.ts";
import type { Sandbox, SandboxJob, SandboxOutcome } from "../../core/verify/sandbox-port.ts";
import { readOutcome } from "../../core/verify/test-report.ts";
import { namesWith } from "../../core/verify/usable-test-command.ts";
import { secretFingerprint } from "../tree/digest.ts";
import { jobKey } from "./sandbox.ts";

type JobRequest = {
  /** Counts the runs of the same job from 1. */
  readonly time: number;
  /** It is about a base commit, whose outcomes no number of changes pushes out. */
  readonly isBase?: boolean;
  /** It is a probe or a linter, whose outcome no run of the tests pushes out or puts in doubt. */
  readonly isCommand?: boolean;
  /** The id of the repository that the job belongs to. */
  readonly owner?: number | null;
};

interface KeptOutcome {
  readonly outcome: Promise<SandboxOutcome>;
  readonly owner: JobRequest["owner"];
  /** Present once the job has ended. */
  ended?: SandboxOutcome;
  chars: number;
}

type Shelf = Map<string, KeptOutcome>;

const [basesMax, changesMax, commandsMax] = [4096, 512, 4096];
const shelfCharsMax = 32_000_000;

/** A quicker key than `jobKey`, which holds only within this process. */
export const processKey = (job: SandboxJob): string =>
  JSON.stringify([jobKey(job, secretFingerprint), job.isExclusive, job.env, job.workspace?.name]);

/**
 * Equal for the job on a change and the job on the commit that the change becomes. Null where that
 * commit may get other toolchains or packages.
 */
function keyOnAnyCommit({ project, ...job }: SandboxJob): string | null {
  if (!project) return null;
  const { id, manifests, install, folder, recipe } = project;
  const inputs = new Set<string>(installsOf(project).flatMap((one) => one.inputs));
  const installsAlike = pathsReplaced(manifests, job.tree)
    .filter((path) => isProtectedPath(path, manifests) || inputs.has(path))
    .every((path) => isSameEntry(manifests.get(path), job.tree.get(path)));
  return installsAlike ? JSON.stringify([processKey(job), id, install, folder, recipe]) : null;
}

/** Otherwise a test that failed by chance would be allowed to fail in the next change. */
function failsOnlyAsBase(change: SandboxOutcome, base: SandboxOutcome): boolean {
  if (change.kind !== "finished" || base.kind !== "finished") return false;
  if (change.code !== base.code && change.code !== 0) return false;
  const [before, after] = [readOutcome(base), readOutcome(change)];
  if (before.complete && !after.complete) return false;
  return namesWith(after, "failed").every((name) => before.tests.get(name) === "failed");
}

export type JobOutcomes = Pick<ReturnType<typeof openJobOutcomes>, "once" | "forget">;

/** The least recently used outcomes go first. A job that threw or had no sandbox is not kept. */
export function openJobOutcomes() {
  const [bases, changes, commands]: [Shelf, Shelf, Shelf] = [new Map(), new Map(), new Map()];

  function drop(key: string, kept: KeptOutcome): void {
    for (const shelf of [bases, changes, commands]) if (shelf.get(key) === kept) shelf.delete(key);
  }

  function keep(key: string, kept: KeptOutcome): KeptOutcome {
    const ended = (outcome: SandboxOutcome): void => {
      if (outcome.kind === "unavailable") return drop(key, kept);
      kept.ended = outcome;
      kept.chars = outcome.output.length + (outcome.file?.length ?? 0);
      trim(bases, basesMax);
      trim(changes, changesMax);
      trim(commands, commandsMax);
    };
    kept.outcome.then(ended, () => drop(key, kept));
    return kept;
  }

  const find = (key: string | null): KeptOutcome | undefined =>
    key === null ? undefined : (bases.get(key) ?? changes.get(key) ?? commands.get(key));

  return {
    /** @param start runs the job, if its outcome is not known. */
    once(job: SandboxJob, request: JobRequest, start: () => Promise<SandboxOutcome>) {
      const { time, isBase, isCommand, owner } = request;
      const key = `${time} ${processKey(job)}`;
      // A change that was merged is asked for as a base, and is kept as one from then on.
      const shelf = isBase || bases.has(key) ? bases : isCommand ? commands : changes;
      const known = find(key) ?? (isBase && time === 1 ? find(keyOnAnyCommit(job)) : undefined);
      const kept = known ?? keep(key, { outcome: start(), owner, chars: 0 });
      drop(key, kept);
      shelf.set(key, kept);
      return kept.outcome;
    },
    /** The outcome that `once` would give at once for the first run on a base. */
    known: (job: SandboxJob): SandboxOutcome | null =>
      (find(`1 ${processKey(job)}`) ?? find(keyOnAnyCommit(job)))?.ended ?? null,
    /** Lets the first run of the suite on a change serve a later run that starts from that tree. */
    async passOn(change: SandboxJob, base: SandboxJob): Promise<void> {
      const key = keyOnAnyCommit(change);
      const [after, before] = [change, base].map((job) => find(`1 ${processKey(job)}`));
      if (key === null || !after || !before || find(key) === after) return;
      const both = await Promise.all([after.outcome, before.outcome]).catch(() => null);
      if (both && failsOnlyAsBase(...both)) changes.set(key, after);
    },
    forget(owner: JobRequest["owner"], which?: "changes"): void {
      const all = which === "changes" ? [...changes] : [...bases, ...changes, ...commands];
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
