// Which workflow runs and check suites are waited for, with and without `actions: read`.
import { afterEach, beforeEach, expect, it } from "vitest";
import { readUpcoming } from "../../../../src/adapters/github/repository/ci-not-yet-started.ts";
import { nock } from "../../../nock.ts";
import { appId, bench, host, R, shaOf, tokensFor } from "../world.ts";

beforeEach(() => {
  tokensFor(2);
});
afterEach(() => nock.cleanAll());

const head = shaOf("a");
const suite = (status: string, runs: number) => ({
  id: 1,
  status,
  latest_check_runs_count: runs,
  app: { id: 9000, slug: "ci" },
});

const passed = {
  id: 1,
  name: "CI",
  path: "ci.yml",
  event: "pull_request",
  status: "completed",
  conclusion: "success",
  check_suite_id: 1,
};

function read(suites: object[], workflows: object[], status = 200) {
  const github = nock(host);
  github.get(`${R}/commits/${head}/check-suites`).query(true).reply(200, { check_suites: suites });
  github.get(`${R}/actions/runs`).query(true).times(3).reply(status, { workflow_runs: workflows });
  github.get(`${R}/commits/${head}/check-runs`).query(true).reply(200, { check_runs: [] });
  return readUpcoming(bench().api, appId, head, "beans");
}

it.each([
  ["queued without runs", 0, suite("queued", 0)],
  ["completed", 0, suite("completed", 1)],
  ["queued with runs", 1, suite("queued", 1)],
  ["pending without runs", 1, suite("pending", 0)],
])("counts a suite that is %s as %i running", async (_, count, one) => {
  expect((await read([one], [])).running).toHaveLength(count);
});

it.each([
  ["waiting", "completed", ["workflow CI"]],
  ["completed", "in_progress", []],
])("believes a %s workflow run over its %s suite", async (status, ofSuite, running) => {
  const run = { ...passed, status };
  expect(await read([suite(ofSuite, 1)], [run])).toEqual({ running, certain: true });
});

it("is not certain while only the push has a workflow run", async () => {
  const run = { ...passed, event: "push" };
  expect(await read([], [run])).toEqual({ running: [], certain: false });
});

it.each([200, 403, 404])("is not certain without workflow runs (%i)", async (status) => {
  expect(await read([], [], status)).toEqual({ running: [], certain: false });
});

it("does not take an outage for a missing permission", async () => {
  await expect(read([], [], 502)).rejects.toMatchObject({ lasting: false });
});

it.each([
  ["startup_failure", { path: "lint.yml" }, true],
  ["cancelled", { path: "lint.yml" }, true],
  ["skipped", { path: "lint.yml" }, false],
  ["startup_failure", { event: "push" }, true],
  ["cancelled", { event: "push" }, false],
  ["startup_failure", { id: 0 }, true],
  ["startup_failure", { id: 2 }, false],
])("%s without a job, while %j passes: waits is %s", async (conclusion, other, waits) => {
  const runs = [
    { ...passed, conclusion },
    { ...passed, id: 2, check_suite_id: 2, ...other },
  ];
  const { running } = await read(
    [suite("completed", 0), { ...suite("completed", 1), id: 2 }],
    runs,
  );
  expect(running).toEqual(waits ? [`workflow CI, which ran no job (${conclusion})`] : []);
});

it("leaves a failed workflow run that has check runs to those", async () => {
  const run = { ...passed, conclusion: "failure" };
  expect((await read([suite("completed", 1)], [run])).running).toEqual([]);
});
