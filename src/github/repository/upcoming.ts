// Whether a commit will get more checks, according to its workflow runs and check suites.
import { hasFailed, type Upcoming } from "../../core/gate/checks.ts";
import type { Sha } from "../../core/kernel.ts";
import * as answers from "../api/responses.ts";
import type { Api } from "../api/request.ts";

/**
 * Works without `actions: read`, but is never certain then. Throws OutsideError when a read fails.
 * @param appId Quorum's own app, whose suite is not waited for.
 */
export async function readUpcoming(api: Api, appId: number, head: Sha): Promise<Upcoming> {
  const [workflows, suites] = await Promise.all([
    api.listIfPermitted({
      route: "GET /repos/{owner}/{repo}/actions/runs",
      phase: "actions",
      doing: `reading the workflow runs of ${head.slice(0, 12)}`,
      parameters: { head_sha: head },
      shape: answers.workflowRuns,
    }),
    api.list({
      route: "GET /repos/{owner}/{repo}/commits/{ref}/check-suites",
      phase: "read",
      doing: `reading the check suites of ${head.slice(0, 12)}`,
      parameters: { ref: head },
      shape: answers.checkSuites,
    }),
  ]);
  const ofWorkflows = new Set(workflows.map((run) => run.check_suite_id));
  const hasChecks = (run: answers.WorkflowRun): boolean =>
    suites.some((suite) => suite.id === run.check_suite_id && suite.latest_check_runs_count > 0);
  const running = [
    // Pending, not failed: no job ran, so a new election could not fix it.
    ...workflows
      .filter((run) => hasFailed(run) && !hasChecks(run))
      .filter((run) => !workflows.some((other) => replaces(other, run)))
      .map((run) => `workflow ${run.name || run.path}, which ran no job (${run.conclusion})`),
    ...workflows
      .filter((run) => run.status !== "completed")
      .map((run) => `workflow ${run.name || run.path}`),
    ...suites
      .filter((suite) => suite.app?.id !== appId && !ofWorkflows.has(suite.id))
      .filter((suite) => suite.status !== "completed")
      // Every app that may write checks gets a suite, which stays queued if the app posts none.
      .filter((suite) => suite.latest_check_runs_count > 0 || (suite.status ?? idle) !== idle)
      .map((suite) => `the check suite of ${suite.app?.slug ?? "an unknown app"}`),
  ];
  // The runs of a push can end before GitHub has created those of the pull request.
  const certain = workflows.some((run) => run.event === "pull_request");
  return { running: [...new Set(running)], certain };
}

const idle = "queued";

/** A concurrency group can also cancel a run in favour of one for another event. */
function replaces(other: answers.WorkflowRun, run: answers.WorkflowRun): boolean {
  if (other.path !== run.path) return false;
  if (run.conclusion === "cancelled" && !hasFailed(other)) return true;
  return other.event === run.event && other.id > run.id;
}
