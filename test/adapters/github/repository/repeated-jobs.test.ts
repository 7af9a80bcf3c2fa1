// A later run of a workflow on the same commit never hides a fault of the code.
import { expect, it } from "vitest";
import { makeCurrentChecks } from "../../../../src/adapters/github/repository/repeated-jobs.ts";
import { hasFailed, type Check } from "../../../../src/core/ci/ci-passed-or-failed.ts";
import { commit } from "../../../core/run/facts.ts";

const suiteOf = (suite: number, jobs: string): Check[] =>
  jobs.split(" ").map((one, i) => {
    // A job's only step ends as the job does, unless a third word says otherwise.
    const [name = "", conclusion = "failure", summary = conclusion] = one.split(":");
    const fixed = { app: "github-actions", status: "completed", url: null } as const;
    return { ...fixed, name, conclusion, summary, suite, job: suite * 10 + i };
  });

it.each([
  ["meta", "meta:success", "pull_request", ""],
  ["meta ci-ok", "meta:success ci-ok:success", "pull_request", ""],
  ["build:cancelled", "build:success", "pull_request", ""],
  ["meta", "meta:success", "push", "meta"],
  ["meta", "meta:skipped", "pull_request", "meta"],
  ["meta", "meta:neutral", "pull_request", "meta"],
  ["meta", "meta:cancelled", "pull_request", "meta meta"],
  ["test", "test:success:skipped", "pull_request", "test"],
  ["test:failure:", "test:success", "pull_request", "test"],
  ["slow:cancelled", "slow:success:skipped", "pull_request", "slow"],
  ["queued:cancelled:", "queued:success", "pull_request", ""],
  ["test ci-ok", "test:skipped ci-ok:success", "pull_request", "test ci-ok"],
])("%s, then %s on %s, leaves %j red", async (first, second, later, red) => {
  const all = [...suiteOf(1, first), ...suiteOf(2, second)];
  const origin = { path: "ci.yml", head_branch: "topic" };
  const runs = ["pull_request", later].map((event, i) => ({
    ...origin,
    event,
    check_suite_id: i + 1,
  }));
  const read = makeCurrentChecks({
    checks: () => Promise.resolve(all),
    workflows: () => Promise.resolve(runs),
    jobs: {
      async steps(id) {
        const end = all.find(({ job }) => job === id)?.summary;
        return new Map(end ? [["Run it", end]] : []);
      },
    },
  });
  const failed = (await read(commit("a"))).filter(hasFailed);
  expect(failed.map(({ name }) => name).join(" ")).toBe(red);
});
