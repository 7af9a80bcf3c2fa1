// Reads CI on one commit: the checks, and once they have passed, whether more will come.
import {
  ciSummary,
  confirmGreen,
  hasFailed,
  nothingUpcoming,
  readCi,
  reliesOnSkip,
  setAside,
  type Checks,
  type CiReading,
  type UnapprovedRun,
} from "../../core/ci/ci-passed-or-failed.ts";
import { isCi, unheardSystems } from "../../core/ci/what-counts-as-ci.ts";
import type { Sha } from "../../core/kernel.ts";
import { duration } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";
import { ciRunsTheRest, usesSandbox } from "../../core/run/unit/terms.ts";
import { actionsApp } from "../../core/run/workflow-token.ts";
import {
  findChecksToSetAside,
  triageRedCi,
  triageWaitingCi,
  type PolledCi,
} from "../../features/red-ci/engine/choose-remedy.ts";
import type { GitHubContext } from "./context.ts";

interface CiQuery {
  readonly head: Sha;
  readonly pull: number;
  /** The branch of the pull request. */
  readonly branch: string;
  readonly target: string;
  readonly isApproved: boolean;
  /** The previous reading, which may be of another commit. */
  readonly last: (CiReading & { readonly head: Sha }) | null;
  /** False where no workflow runs and the sandbox gates. A failure counts all the same. */
  readonly demanded: boolean;
  /** Nothing else has changed since `last`, so the same checks cannot open the gate. */
  readonly isIdle?: boolean;
  /** An earlier pull request had this head, so its checks do not show that this one's began. */
  readonly isReused?: boolean;
  /** The failed checks that do not count. */
  readonly ignored?: Checks;
}

/** With GitHub's pace, another CI system has 10 minutes to post its first check. */
const pollsForFirstReport = 5;

const bySandbox = { ci: "green", because: "the sandbox gates this unit", failed: [] } as const;

/** Red only for a failure of the change itself. Throws OutsideError when GitHub cannot be read. */
export async function pollCi(query: CiQuery, context: GitHubContext): Promise<PolledCi> {
  const { head, pull } = query;
  const last = query.last?.head === head ? query.last : null;
  const all = await readChecks({ ...query, last }, context);
  const ignored = all.ci === "red" ? await findChecksToSetAside(all.failed, query, context) : [];
  const found = ignored[0] ? await readChecks({ ...query, last, ignored }, context) : all;
  const judged =
    found.ci === "red" ? await triageRedCi(found.failed, { head, pull, last }, context) : found;
  return { ...judged, ...(ignored[0] && { setsAside: true }) };
}

async function checksOf({ head, ignored = [] }: CiQuery, { github }: GitHubContext) {
  return (await github.checks(head)).map((one) =>
    hasFailed(one) && isNamed(one, ignored) ? { ...one, conclusion: setAside } : one,
  );
}

async function readChecks(query: CiQuery, context: GitHubContext): Promise<PolledCi> {
  const { run } = context;
  const { config, otherCi } = run.started;
  const { last } = query;
  const checks = await checksOf(query, context);
  const verdict = readCi(checks, config.checks.required);
  const because = ciSummary(verdict);
  if (verdict.kind === "red") return { ci: "red", because, failed: verdict.failed };
  if (!query.demanded && !otherCi) return bySandbox;
  const { required } = config.checks;
  const counts = required.length === 0 ? isCi : (one: Checks[number]) => isNamed(one, required);
  const isAbsent = !query.demanded && usesSandbox(run) && !checks.some(counts);
  if (isAbsent) return holdForFirstReport([], last, context, () => bySandbox);
  if (query.isIdle && last?.ci === "green" && last.because === because) {
    return { ci: "green", because, failed: [], ...(last.silent && { silent: last.silent }) };
  }
  return await readDemandedChecks(checks, query, context);
}

const isNamed = (check: Checks[number], names: readonly { readonly name: string }[]): boolean =>
  names.some(({ name }) => name === check.name);

/** Reads the checks of a commit whose CI must pass, and asks GitHub whether more will come. */
async function readDemandedChecks(
  first: Checks,
  query: CiQuery,
  context: GitHubContext,
): Promise<PolledCi> {
  const { head, branch, last, isReused, demanded } = query;
  const { run, github, now } = context;
  const { config, pace } = run.started;
  const { required } = config.checks;
  const early = readCi(first, required);
  // A required job that one workflow run skipped may have yet to start in another.
  const asks = early.kind === "green" && (required.length === 0 || reliesOnSkip(early));
  const mayBeHeld = early.kind === "pending" && demanded && mayAwaitApproval(first, last, run);
  const upcoming = asks || mayBeHeld ? await github.upcoming(head, branch) : nothingUpcoming;
  const { running, certain, unapproved } = upcoming;
  // Where the sandbox gates a unit, the final pull request runs these workflows.
  if (unapproved && demanded) return awaitingApproval(unapproved);
  const soon = Math.ceil(pace.pollMs / 4);
  // No event tells a job that GitHub has created the runs since, so it looks once more.
  if (mayBeHeld && !certain && last === null) {
    return { ...pendingReading(ciSummary(early)), confirmAt: now() + soon };
  }
  // A workflow that ended between the two reads must not hide its last check.
  const checks = asks && running.length === 0 ? await checksOf(query, context) : first;
  const verdict = readCi(checks, required, running);
  const because = ciSummary(verdict);
  if (verdict.kind === "red") return { ci: "red", because, failed: verdict.failed };
  if (verdict.kind === "pending")
    return await triageWaitingCi(pendingReading(because, verdict.awaited), checks, query, context);
  const ran = verdict.passed.filter((one) => required.length > 0 || isCi(one));
  const hasSuccess = ran.some(({ conclusion }) => conclusion === "success");
  if (!usesSandbox(run) && !hasSuccess) {
    return pendingReading(`no check has run the code, and there is no sandbox (${because})`);
  }
  if (run.baseTests.findings?.test.part && ciRunsTheRest(run) && !hasSuccess) {
    return pendingReading(`no check has run the tests that the sandbox left out (${because})`);
  }
  if (demanded && mayLackPushJobs(run, verdict.passed)) {
    return pendingReading(
      `no job has succeeded, and a workflow's token starts none by a push (${because})`,
    );
  }
  const passed = (): PolledCi => ({
    ...(certain && !isReused ? { ci: "green", because } : confirmGreen(because, last, now(), soon)),
    failed: [],
  });
  return required.length > 0 ? passed() : holdForFirstReport(checks, last, context, passed);
}

/** Whether the checks that are missing could be those of workflow runs that wait for approval. */
function mayAwaitApproval(checks: Checks, last: CiReading | null, { started }: Run): boolean {
  const { required } = started.config.checks;
  const isMissing = ({ name, app }: (typeof required)[number]): boolean =>
    (app ?? actionsApp.slug) === actionsApp.slug && !checks.some((one) => one.name === name);
  if (required.length > 0 && !required.some(isMissing)) return false;
  // An App meets them only after a change of token, so it asks only when CI stands still.
  const isStill = last !== null && checks.every(({ status }) => status === "completed");
  return started.workflowToken !== undefined || isStill;
}

const awaitingApproval = (unapproved: readonly UnapprovedRun[]): PolledCi => ({
  ...pendingReading(`approval is needed to run ${unapproved.map(({ name }) => name).join(", ")}`),
  unapproved,
});

/** Workflows often skip a pull request's jobs because its push runs them. That must not merge. */
function mayLackPushJobs({ started }: Run, passed: Checks): boolean {
  const { merge, checks } = started.config;
  if (!started.workflowToken || merge.into !== "base") return false;
  const counted = passed.filter(({ app }) => checks.required.length > 0 || app === actionsApp.slug);
  return !counted.some(({ conclusion }) => conclusion === "success");
}

const pendingReading = (because: string, awaited?: readonly string[]): PolledCi => ({
  ci: "pending",
  because,
  ...(awaited && { awaited }),
  failed: [],
});

/** Holds `otherwise` back for a while if an expected CI system has posted none of the checks. */
function holdForFirstReport(
  checks: Checks,
  last: CiReading | null,
  { run, now }: GitHubContext,
  otherwise: () => PolledCi,
): PolledCi {
  const { otherCi = [], config, pace } = run.started;
  const silent = unheardSystems(otherCi, checks);
  if (silent.length === 0) return otherwise();
  const awaited = silent.filter((name) => !run.ci.silent.includes(name));
  if (awaited.length === 0) return { ...otherwise(), silent };
  const waitMs = Math.min(pollsForFirstReport * pace.pollMs, config.limits.ciMinutes * 60_000);
  const limit = `Quorum goes on without it after ${duration(waitMs)}`;
  const because = `waiting for a first report from ${awaited.join(", ")}; ${limit}`;
  const confirmAt = (last?.because === because ? last.confirmAt : undefined) ?? now() + waitMs;
  return now() < confirmAt ? { ...pendingReading(because), confirmAt } : { ...otherwise(), silent };
}
