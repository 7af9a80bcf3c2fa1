// A job as the API shows it: a workflow run with one check run, on the head that it is about.
import { randomUUID } from "node:crypto";
import { addRun, addSuite, editRun, type CheckEdit } from "../checks.ts";
import { workflowRunCompleted } from "../ci/completed.ts";
import type { Repository } from "../store.ts";
import { actionsApp } from "../workflow-token.ts";
import { inTurn, type World } from "../world.ts";
import type { Job } from "./attempt.ts";
import { reviewedIn } from "./triggers.ts";

/** @returns what shows the job's state after each change. */
export function showJob(world: World, repository: Repository, job: Job): () => Promise<void> {
  const app = actionsApp(world.store, world.now());
  const scene = { world, repository, actor: { user: app.bot, app } };
  const { id, workflow, event } = job;
  const { ref: branch, sha } = reviewedIn(event)?.head ?? {
    ref: repository.defaultBranch,
    sha: job.sha,
  };
  const suite =
    [...repository.suites.values()].find((one) => one.workflow?.id === id) ??
    addSuite(scene, app, { sha, branch, before: null });
  const { name, path: file } = workflow;
  suite.workflow = { id, name, file, event: event.name, jobs: 1, heldFor: null };
  const first = { isJob: true, externalId: randomUUID() } as const;
  const jobName = workflow.job.name ?? workflow.job.key;
  const created = inTurn(repository, () => addRun(scene, suite, jobName, first));
  return async () => {
    const edit = editOf(job);
    const check = await created;
    await inTurn(repository, () => editRun(scene, check, edit));
    if (edit.conclusion) await workflowRunCompleted(scene, suite);
  };
}

function editOf({ state }: Job): CheckEdit {
  if (state === "queued" || state === "running") return { status: "in_progress" };
  return { conclusion: state === "killed" ? "failure" : state };
}
