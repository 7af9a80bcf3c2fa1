// A later run of a workflow on the same commit never hides a fault of the code.
import { expect, it } from "vitest";
import { makeCurrentChecks } from "../../../../src/adapters/github/repository/repeated-jobs.ts";
import { hasFailed, type Check } from "../../../../src/core/ci/ci-passed-or-failed.ts";
import { commit } from "../../../core/run/facts.ts";

const logs: Readonly<Record<string, string>> = {
  meta: "##[error]No release type found in pull request title",
  test: "not ok 1 - rounds half up",
  slow: "##[error]The job has exceeded the maximum execution time of 10m0s",
};

const suiteOf = (suite: number, jobs: string): Check[] =>
  jobs.split(" ").map((one, i) => {
    const [name = "", conclusion = "failure"] = one.split(":");
    const fixed = { app: "github-actions", status: "completed", url: null, summary: "" } as const;
    return { ...fixed, name, conclusion, suite, job: suite * 10 + i };
  });

it.each([
  ["meta", "meta:success", "pull_request", ""],
  ["meta ci-ok", "meta:success ci-ok:success", "pull_request", ""],
  ["build:cancelled", "build:success", "pull_request", ""],
  ["meta", "meta:success", "push", "meta"],
  ["meta", "meta:skipped", "pull_request", "meta"],
  ["meta", "meta:neutral", "pull_request", "meta"],
  ["meta", "meta:cancelled", "pull_request", "meta meta"],
  ["test", "test:success", "pull_request", "test"],
  ["build", "build:success", "pull_request", "build"],
  ["slow:cancelled", "slow:success", "pull_request", "slow"],
  ["test ci-ok", "test:skipped ci-ok:success", "pull_request", "test ci-ok"],
  ["all-checks", "all-checks:success", "pull_request", "all-checks"],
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
      log: (id) => Promise.resolve(logs[all.find(({ job }) => job === id)?.name ?? ""] ?? null),
    },
  });
  const failed = (await read(commit("a"))).filter(hasFailed);
  expect(failed.map(({ name }) => name).join(" ")).toBe(red);
});
