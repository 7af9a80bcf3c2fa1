// The route that lists the workflow runs of the local CI, newest first.
import { reads } from "../access.ts";
import { presentWorkflowRun } from "../present/check.ts";
import { page, reading, type Route } from "../route.ts";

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
];
