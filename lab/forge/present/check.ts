// Check runs, check suites, workflow runs and commit statuses as GitHub shows them.
import type { WorkflowRun } from "../ci/workflow.ts";
import type { JsonObject } from "../json.ts";
import type { Commit } from "../objects.ts";
import type { CheckRun, Conclusion, Repository, Status, Suite } from "../store.ts";
import { htmlUrl, iso, isoOrNull, nodeId, repositoryUrl, type World } from "../world.ts";
import { presentApp, presentUser } from "./account.ts";
import { presentSimpleCommit } from "./commit.ts";
import { presentRepository } from "./repository.ts";

/** Open pull requests whose head is this commit, as "pull-request-minimal". */
function pullsAt(world: World, repository: Repository, sha: string): JsonObject[] {
  const url = repositoryUrl(world, repository);
  const repo: JsonObject = { id: repository.id, url, name: repository.name };
  return [...repository.issues.values()]
    .flatMap((issue) => issue.pull ?? [])
    .filter((pull) => pull.headSha === sha && pull.issue.state === "open")
    .map((pull) => ({
      id: pull.id,
      number: pull.issue.number,
      url: `${url}/pulls/${pull.issue.number}`,
      head: { ref: pull.headRef, sha: pull.headSha, repo },
      base: { ref: pull.baseRef, sha: pull.baseSha, repo },
    }));
}

/** "check-run". */
export function presentCheckRun(world: World, repository: Repository, run: CheckRun): JsonObject {
  const url = `${repositoryUrl(world, repository)}/check-runs/${run.id}`;
  const { workflow } = run.suite;
  const page = run.isJob && workflow ? `actions/runs/${workflow.id}/job` : "runs";
  const html = `${htmlUrl(world, repository)}/${page}/${run.id}`;
  return {
    id: run.id,
    name: run.name,
    node_id: nodeId("CheckRun", run.id),
    head_sha: run.suite.headSha,
    external_id: run.externalId,
    url,
    html_url: html,
    details_url: run.detailsUrl ?? html,
    status: run.status,
    conclusion: run.conclusion,
    started_at: iso(run.startedAt),
    completed_at: isoOrNull(run.completedAt),
    output: {
      title: run.output.title,
      summary: run.output.summary,
      text: run.output.text,
      annotations_count: run.output.annotations.length,
      annotations_url: `${url}/annotations`,
    },
    check_suite: { id: run.suite.id },
    app: presentApp(world, run.suite.app),
    pull_requests: pullsAt(world, repository, run.suite.headSha),
  };
}

/** "job". The local CI runs all of a job's commands as one step. */
export function presentJob(world: World, repository: Repository, job: CheckRun): JsonObject {
  const { id, name, status, conclusion, suite } = job;
  const [api, run] = [repositoryUrl(world, repository), suite.workflow?.id ?? 0];
  return {
    id,
    name,
    status,
    conclusion,
    node_id: nodeId("CheckRun", id),
    head_sha: suite.headSha,
    head_branch: null,
    run_id: run,
    run_url: `${api}/actions/runs/${run}`,
    url: `${api}/actions/jobs/${id}`,
    html_url: null,
    check_run_url: `${api}/check-runs/${id}`,
    created_at: iso(job.createdAt),
    started_at: iso(job.startedAt),
    completed_at: isoOrNull(job.completedAt),
    steps: [{ number: 1, name: "Run the commands", status, conclusion }],
    labels: [],
    runner_id: null,
    runner_name: null,
    runner_group_id: null,
    runner_group_name: null,
    workflow_name: null,
  };
}

export const runsOf = (repository: Repository, suite: Suite): CheckRun[] =>
  [...repository.runs.values()].filter((run) => run.suite === suite && !run.isReplaced);

const worstFirst: readonly Conclusion[] = [
  "failure",
  "timed_out",
  "action_required",
  "cancelled",
  "success",
  "neutral",
  "skipped",
];

export const worstOf = (runs: readonly CheckRun[]): Conclusion | null =>
  worstFirst.find((one) => runs.some((run) => run.conclusion === one)) ?? null;

/** "check-suite". */
export function presentSuite(
  world: World,
  repository: Repository,
  suite: Suite,
  head: Commit,
): JsonObject {
  const url = `${repositoryUrl(world, repository)}/check-suites/${suite.id}`;
  return {
    id: suite.id,
    node_id: nodeId("CheckSuite", suite.id),
    head_branch: suite.headBranch,
    head_sha: suite.headSha,
    status: suite.status,
    conclusion: suite.conclusion,
    url,
    before: suite.before,
    after: suite.headSha,
    pull_requests: pullsAt(world, repository, suite.headSha),
    app: presentApp(world, suite.app),
    created_at: iso(suite.createdAt),
    updated_at: iso(suite.updatedAt),
    rerequestable: true,
    runs_rerequestable: true,
    latest_check_runs_count: runsOf(repository, suite).length,
    check_runs_url: `${url}/check-runs`,
    head_commit: presentSimpleCommit(head),
    repository: presentRepository(world, repository),
  };
}

export function heldConclusion(repository: Repository, suite: Suite): Conclusion {
  const takesGate = repository.policy?.heldRuns === "take the gate's conclusion";
  return (takesGate ? runsOf(repository, suite).at(-1)?.conclusion : null) ?? "action_required";
}

/** Completed when every job has a completed check run, and also while it waits for approval. */
function standing(repository: Repository, suite: Suite, run: WorkflowRun) {
  if (run.heldFor !== null)
    return { status: "completed", conclusion: heldConclusion(repository, suite) };
  const jobs = runsOf(repository, suite).filter((one) => one.isJob);
  const ended = jobs.filter((one) => one.status === "completed");
  if (ended.length === run.jobs) return { status: "completed", conclusion: worstOf(ended) };
  const status = jobs.every((one) => one.status === "queued") ? "queued" : "in_progress";
  return { status, conclusion: null };
}

/** "workflow-run". */
export function presentWorkflowRun(
  world: World,
  repository: Repository,
  suite: Suite,
  run: WorkflowRun,
): JsonObject {
  const root = repositoryUrl(world, repository);
  const url = `${root}/actions/runs/${run.id}`;
  const same = [...repository.suites.values()].filter((one) => one.workflow?.file === run.file);
  const workflow = same[0]?.id ?? suite.id;
  return {
    id: run.id,
    node_id: nodeId("WorkflowRun", run.id),
    name: run.name,
    display_title: run.name,
    path: run.file,
    event: run.event,
    workflow_id: workflow,
    run_number: same.indexOf(suite) + 1,
    run_attempt: run.attempt ?? 1,
    actor: presentUser(world, run.release ? suite.app.bot : repository.owner),
    check_suite_id: suite.id,
    head_branch: suite.headBranch,
    head_sha: suite.headSha,
    head_commit: null,
    ...standing(repository, suite, run),
    pull_requests: pullsAt(world, repository, suite.headSha),
    created_at: iso(suite.createdAt),
    updated_at: iso(suite.updatedAt),
    url,
    html_url: `${htmlUrl(world, repository)}/actions/runs/${run.id}`,
    jobs_url: `${url}/jobs`,
    logs_url: `${url}/logs`,
    artifacts_url: `${url}/artifacts`,
    cancel_url: `${url}/cancel`,
    rerun_url: `${url}/rerun`,
    check_suite_url: `${root}/check-suites/${suite.id}`,
    workflow_url: `${root}/actions/workflows/${workflow}`,
    repository: presentRepository(world, repository),
    head_repository: presentRepository(world, repository),
  };
}

/** "simple-commit-status", and with its creator "status". */
export function presentStatus(world: World, repository: Repository, one: Status): JsonObject {
  return {
    url: `${repositoryUrl(world, repository)}/statuses/${one.sha}`,
    avatar_url: `${world.url}/avatars/${one.author.user.id}`,
    id: one.id,
    node_id: nodeId("StatusContext", one.id),
    state: one.state,
    description: one.description,
    target_url: one.targetUrl,
    context: one.context,
    created_at: iso(one.createdAt),
    updated_at: iso(one.createdAt),
    creator: presentUser(world, one.author.user),
  };
}
