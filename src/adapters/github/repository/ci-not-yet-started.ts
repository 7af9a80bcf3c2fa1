// Whether more CI is to come on a commit: jobs that have not started, and workflows that wait for
// approval.
import * as answers from "../api/responses.ts";
import {
  hasFailed,
  type UnapprovedRun,
  type UpcomingChecks,
} from "../../../core/ci/ci-passed-or-failed.ts";
import { shortSha, type Sha } from "../../../core/kernel.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { Api } from "../api/request.ts";
import { isOwnWorkflow, listCheckRuns, listWorkflowRuns, wasHeld } from "./ci-and-own-checks.ts";

/** GitHub shows a run that waits for "Approve workflows to run" as completed, without a job. */
const needsApproval = (one: answers.WorkflowRun | answers.CheckSuite): boolean =>
  one.conclusion === "action_required";

// Whether a commit will get more checks, according to its workflow runs and check suites.

type Suite = answers.CheckSuite;
type WorkflowRun = answers.WorkflowRun;

/**
 * Works without `actions: read`, but is never certain then. Throws OutsideError when a read fails.
 * @param appId the app that Quorum acts as.
 * @param branch of the pull request that is asked about; an earlier one may have had this head.
 */
export async function readUpcoming(
  api: Api,
  appId: number,
  head: Sha,
  branch: string,
): Promise<UpcomingChecks> {
  const { workflows, suites, hasChecks } = await readWorkflowsAndSuites(api, appId, head);
  const isHere = (one: WorkflowRun | Suite): boolean => (one.head_branch ?? branch) === branch;
  const jobless = workflows.filter((run) => mayLackJobs(run) && !hasChecks(run.check_suite_id));
  const unapproved: UnapprovedRun[] = [
    ...jobless
      .filter((run) => mayBeHeld(run) && isHere(run))
      .filter((run) => !workflows.some((other) => isHere(other) && replaces(other, run)))
      .map((run) => ({ name: nameOf(run), url: run.html_url ?? null })),
    ...suites
      .filter((suite) => suite.app?.id === actionsApp.id && needsApproval(suite))
      .filter((suite) => isHere(suite) && !hasChecks(suite.id))
      .map(() => ({ name: "GitHub Actions", url: null })),
  ];
  const running = [
    // Pending, not failed: no job ran, so a new election could not fix it.
    ...jobless
      .filter((run) => !mayBeHeld(run) && !workflows.some((other) => replaces(other, run)))
      .map((run) => `workflow ${nameOf(run)}, which ran no job (${run.conclusion})`),
    ...workflows
      .filter((run) => run.status !== "completed")
      .map((run) => `workflow ${nameOf(run)}`),
    ...suites
      .filter((suite) => suite.status !== "completed")
      // Every app that may write checks gets a suite, which stays queued if the app posts none.
      .filter((suite) =>
        suite.latest_check_runs_count > 0
          ? hasChecks(suite.id)
          : (suite.status ?? idleStatus) !== idleStatus,
      )
      .map((suite) => `the check suite of ${suite.app?.slug ?? "an unknown app"}`),
  ];
  // The runs of a push can end before GitHub has created those of the pull request.
  const certain = workflows.some((run) => run.event === "pull_request" && isHere(run));
  return { running: [...new Set(running)], certain, ...(unapproved.length > 0 && { unapproved }) };
}

/** The workflow runs that are not Quorum's, and the suites that belong to no workflow run. */
async function readWorkflowsAndSuites(api: Api, appId: number, head: Sha) {
  const [runs, all] = await Promise.all([
    listWorkflowRuns(api, head),
    api.list({
      route: "GET /repos/{owner}/{repo}/commits/{ref}/check-suites",
      doing: `reading the check suites of ${shortSha(head)}`,
      parameters: { ref: head },
      shape: answers.checkSuites,
    }),
  ]);
  const workflows = runs.filter((run) => !isOwnWorkflow(run));
  const suites = all.filter((suite) => !runs.some((run) => run.check_suite_id === suite.id));
  const filled = new Set(all.filter((one) => one.latest_check_runs_count > 0).map(({ id }) => id));
  const doubtful = [
    ...workflows.filter(mayLackJobs).flatMap((run) => run.check_suite_id ?? []),
    ...suites.filter((one) => one.status !== "completed" || needsApproval(one)).map(({ id }) => id),
  ];
  // GitHub puts a check that a workflow's token posts into the suite of any workflow.
  if (doubtful.some((id) => filled.has(id))) {
    const { own, others } = await listCheckRuns(api, appId, head);
    for (const { check_suite: suite } of own) if (suite) filled.delete(suite.id);
    for (const { check_suite: suite } of others) if (suite) filled.add(suite.id);
  }
  const hasChecks = (suite: number | undefined) => suite !== undefined && filled.has(suite);
  return { workflows, suites, hasChecks };
}

const idleStatus = "queued";

const nameOf = (run: WorkflowRun): string => run.name || run.path;

/** A gate that joins the suite of a held run may replace that run's conclusion with its own. */
const mayBeHeld = (run: WorkflowRun): boolean =>
  needsApproval(run) ||
  (wasHeld(run) && run.run_attempt === 1 && ![null, "startup_failure"].includes(run.conclusion));

const mayLackJobs = (run: WorkflowRun): boolean => hasFailed(run) || mayBeHeld(run);

/** A concurrency group can also cancel a run in favour of one for another event. */
function replaces(other: WorkflowRun, run: WorkflowRun): boolean {
  if (other.path !== run.path) return false;
  if (run.conclusion === "cancelled" && !hasFailed(other)) return true;
  return other.event === run.event && other.id > run.id;
}
