// An edit or a label starts a workflow again on the same commit, in a new suite. Such a run may
// skip the tests, so it cures a failure only if it has passed the very step that failed.
import { hasFailed, type Check, type Checks } from "../../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../../core/kernel.ts";
import type { Jobs } from "../../../engine/ports.ts";
import type { WorkflowRun } from "../api/responses.ts";

type Origin = Pick<WorkflowRun, "check_suite_id" | "path" | "event" | "head_branch">;

interface Sources {
  readonly checks: (head: Sha) => Promise<Checks>;
  readonly workflows: (head: Sha) => Promise<readonly Origin[]>;
  readonly jobs: Pick<Jobs, "steps">;
}

const knownMax = 500;

/** Reads checks without the failures of a suite, if a later one replaces all of them. */
export function makeCurrentChecks({ checks, workflows, jobs }: Sources): Sources["checks"] {
  const known = new Map<number, ReadonlyMap<string, string | null>>();
  async function stepsOf({ job = 0 }: Check) {
    const steps = known.get(job) ?? (await jobs.steps?.(job)) ?? new Map<string, null>();
    if (known.size >= knownMax) known.clear();
    if (steps.size > 0) known.set(job, steps);
    return steps;
  }
  /** A repeat that runs or has failed holds the gate by itself. */
  async function replaces(repeat: Check, old: Check): Promise<boolean> {
    if (repeat.conclusion !== "success") return true;
    const stopped = [...(await stepsOf(old))].filter(
      ([, end]) => end === "failure" || end === "cancelled",
    );
    if (stopped.length === 0) return old.conclusion === "cancelled";
    const steps = await stepsOf(repeat);
    return stopped.every(([name]) => steps.get(name) === "success");
  }
  return async (head) => {
    const all = await checks(head);
    const failed = all.filter((one) => one.job !== undefined && hasFailed(one));
    if (failed.every((one) => repeatsOf(one, all).length === 0)) return all;
    const runs = await workflows(head);
    async function isReplaced(old: Check): Promise<boolean> {
      const isAlike = (one: Check) => originOf(one, runs) === originOf(old, runs);
      const newest = repeatsOf(old, all)
        .filter(isAlike)
        .toSorted((a, b) => (b.job ?? 0) - (a.job ?? 0))[0];
      return newest !== undefined && (await replaces(newest, old));
    }
    const replaced: Check[] = [];
    for (const own of Map.groupBy(failed, ({ suite }) => suite).values()) {
      if ((await Promise.all(own.map(isReplaced))).every(Boolean)) replaced.push(...own);
    }
    return all.filter((one) => !replaced.includes(one));
  };
}

const repeatsOf = (old: Check, all: Checks): Checks =>
  all.filter(
    ({ job = 0, name, conclusion }) =>
      job > (old.job ?? 0) &&
      name === old.name &&
      [null, "success", "failure"].includes(conclusion),
  );

function originOf({ job, suite }: Check, runs: readonly Origin[]): string {
  const run = suite && runs.find((one) => one.check_suite_id === suite);
  return JSON.stringify(run ? [run.path, run.event, run.head_branch] : job);
}
