// Routes of the local CI: its workflow runs, newest first, their re-runs, and the logs of jobs.
import { z } from "zod";
import { reads, writes } from "../access.ts";
import { presentJob, presentWorkflowRun } from "../present/check.ts";
import { notFound, Refusal } from "../refusal.ts";
import { answer, numberIn, page, reading, writing, type Route } from "../route.ts";

export const actionsRoutes: readonly Route[] = [
  reading("/repos/{owner}/{repo}/actions/runs", reads("actions"), (request) => {
    const { world, repository, query } = request;
    const runs = [...repository.suites.values()]
      .filter((suite) => (query.get("head_sha") ?? suite.headSha) === suite.headSha)
      .flatMap((suite) => (suite.workflow ? [{ suite, run: suite.workflow }] : []));
    const { items, total, headers } = page(request, runs.toReversed());
    const shown = items.map(({ suite, run }) => presentWorkflowRun(world, repository, suite, run));
    return { status: 200, body: { total_count: total, workflow_runs: shown }, headers };
  }),
  writing(
    "POST /repos/{owner}/{repo}/actions/runs/{run_id}/rerun-failed-jobs",
    writes("actions"),
    z.object({}),
    async ({ world, repository, params }) => {
      const id = numberIn(params, "run_id");
      const suite = [...repository.suites.values()].find((one) => one.workflow?.id === id);
      if (suite === undefined) throw notFound();
      if (await world.ci?.rerunFailed(suite)) return answer({}, 201);
      throw new Refusal(403, "This workflow run cannot be retried");
    },
  ),
  reading("/repos/{owner}/{repo}/actions/jobs/{job_id}", reads("actions"), (request) => {
    const { world, repository, params } = request;
    const job = repository.runs.get(numberIn(params, "job_id"));
    if (!job?.isJob) throw notFound();
    return answer(presentJob(world, repository, job));
  }),
  reading("/repos/{owner}/{repo}/actions/jobs/{job_id}/logs", reads("actions"), (request) => {
    const { world, repository, params } = request;
    const log = repository.runs.get(numberIn(params, "job_id"))?.log;
    if (log === undefined || world.ci === null) throw notFound();
    if (log === null) throw new Refusal(410, "Gone");
    return { status: 302, bytes: Buffer.alloc(0), headers: { location: world.ci.logUrl(log) } };
  }),
];
