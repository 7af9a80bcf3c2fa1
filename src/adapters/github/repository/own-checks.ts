// Which check runs and workflow runs on a commit are Quorum's, and so are not CI.
import type { Sha } from "../../../core/kernel.ts";
import { checkName, gateName, runOfCheck } from "../../../core/run/names.ts";
import { actionsApp } from "../../../core/run/workflow-token.ts";
import type { Api } from "../api/request.ts";
import * as answers from "../api/responses.ts";

/** The check that completes a suite which GitHub created for Quorum. */
export const suiteCheck = { name: "quorum", externalId: "suite" } as const;

/** The check on a pull request that changes the settings. */
export const settingsCheck = { name: "quorum/settings", externalId: "settings" } as const;

/** The external ids of gates that no run posts. */
export const gateIds = { neutral: "neutral", group: "group" } as const;

interface Where {
  /** The app that Quorum acts as now. */
  readonly appId: number;
  readonly repositoryId: number;
  readonly head: Sha;
}

/**
 * By name and external id, whichever app posted it: CI may be the same app, and Quorum may have
 * been another. A job can take the gate's name, but GitHub sets its external id.
 */
export function isOwnCheck(run: answers.CheckRun, { appId, repositoryId, head }: Where): boolean {
  const id = run.external_id ?? "";
  const isNeutral = run.conclusion === "neutral";
  if (run.name === suiteCheck.name) return id === suiteCheck.externalId && isNeutral;
  if (run.name !== gateName && run.name !== checkName) return false;
  if (run.app?.id === appId && appId !== actionsApp.id) return true;
  if (id === gateIds.neutral) return isNeutral;
  if (id === gateIds.group) return isNeutral || run.conclusion === "success";
  const isOfRepository = runOfCheck(id)?.startsWith(`${repositoryId}/`) === true;
  return isOfRepository && id.endsWith(`:${head.slice(0, 12)}`);
}

/** GitHub puts their runs on the default branch's head, whatever they are about. */
const quorumEvents = new Set([
  "issues",
  "issue_comment",
  "workflow_run",
  "check_suite",
  "status",
  "repository_dispatch",
  "schedule",
]);

/** Other workflows use these too. */
const sharedEvents = ["workflow_dispatch", "pull_request_target", "pull_request_review"];
const quorumWorkflow = /(?:^|\/)quorum\.ya?ml$/;

/** Whether it is a run of Quorum's workflow, or of another that no push or pull request starts. */
export function isOwnWorkflow({ event, path, name }: answers.WorkflowRun): boolean {
  if (quorumEvents.has(event)) return true;
  // CI uses `pull_request`, so the file's name alone must not keep its failures from counting.
  const isShared = sharedEvents.includes(event) || (event === "pull_request" && name === "Quorum");
  return isShared && quorumWorkflow.test(path);
}

/** GitHub shows a run that waits for "Approve workflows to run" as completed, without a job. */
export const needsApproval = (one: answers.WorkflowRun | answers.CheckSuite): boolean =>
  one.conclusion === "action_required";

/** Whether a workflow's token caused the run. Its first attempt then only waits for approval. */
export const wasHeld = ({ event, actor }: answers.WorkflowRun): boolean =>
  event === "pull_request" && actor?.login === actionsApp.login;

/** Empty without `actions: read`. Throws OutsideError when GitHub fails. */
export const listWorkflowRuns = (api: Api, head: Sha): Promise<readonly answers.WorkflowRun[]> =>
  api.listIfPermitted({
    route: "GET /repos/{owner}/{repo}/actions/runs",
    phase: "actions",
    doing: `reading the workflow runs of ${head.slice(0, 12)}`,
    parameters: { head_sha: head },
    shape: answers.workflowRuns,
  });

/** The check runs of a commit, parted into Quorum's and others'. Throws OutsideError. */
export async function listCheckRuns(api: Api, appId: number, head: Sha) {
  const runs = await api.list({
    route: "GET /repos/{owner}/{repo}/commits/{ref}/check-runs",
    phase: "read",
    doing: `reading the checks of ${head.slice(0, 12)}`,
    // In a suite of CI, the gate would hide an older job of the same name.
    parameters: { ref: head, ...(appId === actionsApp.id && { filter: "all" }) },
    shape: answers.checkRuns,
  });
  const where = { appId, repositoryId: api.repository.id, head };
  return {
    own: runs.filter((run) => isOwnCheck(run, where)),
    others: runs.filter((run) => !isOwnCheck(run, where)),
  };
}

/** The check runs that are neither Quorum's nor the jobs of its workflow. Throws OutsideError. */
export async function listCiRuns(api: Api, appId: number, head: Sha) {
  const { others } = await listCheckRuns(api, appId, head);
  // Most repositories of an App have no such workflow, so only a job's name makes it ask.
  const isSuspect = ({ app, name }: answers.CheckRun): boolean =>
    app?.id === actionsApp.id && (appId === actionsApp.id || /quorum/i.test(name));
  if (!others.some(isSuspect)) return others;
  const own = (await listWorkflowRuns(api, head)).filter(isOwnWorkflow);
  const suites = new Set(own.flatMap((run) => run.check_suite_id ?? []));
  return others.filter(({ check_suite: suite }) => !suite || !suites.has(suite.id));
}
