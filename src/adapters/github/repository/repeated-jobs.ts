// An edit or a label starts a workflow again on the same commit, in a new suite. That can cure a
// formality or a cancellation. It never cures a fault of the code, since it may skip the tests.
import { hasFailed, type Check, type Checks } from "../../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../../core/kernel.ts";
import type { Jobs } from "../../../engine/ports.ts";
import { readJobLog } from "../../../features/red-ci/model/failure-logs.ts";
import { formalityOf, isSummaryJob } from "../../../features/red-ci/model/formalities.ts";
import type { WorkflowRun } from "../api/responses.ts";

type Origin = Pick<WorkflowRun, "check_suite_id" | "path" | "event" | "head_branch">;

interface Sources {
  readonly checks: (head: Sha) => Promise<Checks>;
  readonly workflows: (head: Sha) => Promise<readonly Origin[]>;
  readonly jobs: Pick<Jobs, "log">;
}

const knownMax = 500;

/** Reads checks without the failures of a suite, if a later one replaces all of them. */
export function makeCurrentChecks({ checks, workflows, jobs }: Sources): Sources["checks"] {
  const known = new Map<number, boolean>();
  const isCurable = async ({ job = 0, ...check }: Check): Promise<boolean> => {
    const log = known.has(job) ? null : await jobs.log(job);
    if (log && known.size >= knownMax) known.clear();
    if (log) known.set(job, sparesCode(check, log));
    return known.get(job) ?? sparesCode(check, null);
  };
  return async (head) => {
    const all = await checks(head);
    const failed = all.filter((one) => one.job !== undefined && hasFailed(one));
    if (failed.every((one) => repeatsOf(one, all).length === 0)) return all;
    const runs = await workflows(head);
    const isRepeated = (old: Check): boolean =>
      repeatsOf(old, all).some((one) => originOf(one, runs) === originOf(old, runs));
    const replaced: Check[] = [];
    for (const suite of new Set(failed.map((one) => one.suite))) {
      const own = failed.filter((one) => one.suite === suite);
      const causes = own.filter((one) => !isSummaryJob(one));
      let isReplaced = causes.length > 0 && own.every(isRepeated);
      for (const one of causes) isReplaced &&= await isCurable(one);
      if (isReplaced) replaced.push(...own);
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

/** GitHub also cancels a job that exceeds its time, which may be the fault of the code. */
function sparesCode(check: Check, log: string | null): boolean {
  const read = log === null ? null : readJobLog(log);
  if (check.conclusion === "cancelled") return read?.cause !== "time";
  return formalityOf(read ? { ...check, summary: read.line, log: read.excerpt } : check) !== null;
}
