// Reads the page of a pull request for the agents that work on it, and its place in the queue.
import { hasFailed, type Checks } from "../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../core/kernel.ts";
import { baseReadingOf, finalNumberOf } from "../../core/pull-request/state.ts";
import type { Run } from "../../core/run/state.ts";
import type { GitHubContext } from "../../engine/actions/context.ts";
import { OutsideError } from "../../engine/ports.ts";
import { readJobLog } from "../red-ci/model/failure-logs.ts";
import type { PullPage, ShownCheck } from "./model.ts";

/** Each explained check costs one or two requests. */
const explainedMax = 5;

/** The commit that Quorum pushed last to one of the run's pull requests. */
const headOf = (run: Run, pull: number): Sha | null =>
  pull === finalNumberOf(run)
    ? run.branch.head
    : (run.units.find((one) => one.pull === pull)?.branch ?? null);

/**
 * Nothing for a number that is no pull request of the run.
 * @param first the names of the checks that are explained before others.
 */
export async function readPullPage(
  pull: number | null | undefined,
  context: GitHubContext,
  first: readonly string[] = [],
): Promise<{ readonly page?: PullPage }> {
  const { run, github } = context;
  const head = pull ? headOf(run, pull) : null;
  if (!pull || !head || !github.page) return {};
  const hasQueue = run.started.rules?.base.mergeQueue;
  const removal = hasQueue && (await github.page.removal(pull).catch(unlessPassing));
  const inQueue = removal && removal.tested ? await github.checks(removal.tested) : [];
  const queue = removal && {
    because: removal.because,
    checks: await explain(inQueue.filter(hasFailed), context),
  };
  const checks = (await github.checks(head)).toSorted(
    (a, b) => Number(first.includes(b.name)) - Number(first.includes(a.name)),
  );
  const threads = (await github.page.openThreads(pull).catch(unlessPassing)) ?? [];
  const page = { number: pull, threads, checks: await explain(checks, context) };
  return { page: { ...page, ...(queue && { queue }) } };
}

/** The page only helps, so a part that GitHub refuses for good is left out. */
function unlessPassing(error: unknown): null {
  if (error instanceof OutsideError && error.lasting) return null;
  throw error;
}

async function explain(checks: Checks, { github }: GitHubContext): Promise<readonly ShownCheck[]> {
  const chosen = checks.filter(hasFailed).slice(0, explainedMax);
  const shown: ShownCheck[] = [];
  for (const check of checks) {
    const { job, annotated } = chosen.includes(check) ? check : {};
    const log = job && (await github.jobs?.log(job));
    const annotations =
      annotated && (await github.page?.annotations(annotated).catch(unlessPassing));
    shown.push({
      ...check,
      ...(log && { log: readJobLog(log).excerpt }),
      ...(annotations && { annotations }),
    });
  }
  return shown;
}

/** Where a ready pull request stands with the merge queue, to which only people add it. */
export async function pollQueue(pull: number, head: Sha, { run, github }: GitHubContext) {
  if (!run.started.rules?.base.mergeQueue || !github.page) return undefined;
  const last = baseReadingOf(run);
  const known = last?.head === head ? last.queue : undefined;
  const isQueued = (await github.mergeState(pull)) === "queued";
  const { because = "", tested = null } = (await github.page.removal(pull)) ?? {};
  // A removal that the first reading of a head finds was that of an earlier head.
  if (isQueued || !known || !tested || /^manual$/iu.test(because)) return { isQueued, tested };
  if (tested === known.tested) return { ...known, isQueued };
  const failed = (await github.checks(tested)).filter(hasFailed).map(({ name }) => name);
  return { isQueued, tested, refusal: failed[0] ? `${failed.join(", ")} failed there` : because };
}
