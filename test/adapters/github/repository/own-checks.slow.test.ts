// Quorum's own checks, workflow runs and commits among those of GitHub Actions.
import { afterEach, describe, expect, it, vi } from "vitest";
import { makeChecks } from "../../../../src/adapters/github/repository/ci-and-own-checks.ts";
import { readUpcoming } from "../../../../src/adapters/github/repository/ci-not-yet-started.ts";
import { sha } from "../../../../src/core/kernel.ts";
import { actionsApp } from "../../../../src/core/run/workflow-token.ts";
import { name, tearDown } from "../../../flows/stage.ts";
import { tokenRepository } from "../../../flows/token-stage.ts";
import { nock } from "../../../nock.ts";
import { appId, bench, host, R, shaOf, tokensFor } from "../world.ts";

afterEach(async () => {
  nock.cleanAll();
  await tearDown();
});

const head = shaOf("a");
const gateId = `42/7-k3fa:u1:${head.slice(0, 12)}`;
const actions = { id: actionsApp.id, slug: actionsApp.slug };
const check = (more: object) => ({
  id: 1,
  name: "quorum/gate",
  external_id: gateId,
  status: "completed",
  conclusion: "failure",
  app: actions,
  check_suite: { id: 1 },
  ...more,
});
const workflow = { id: 1, name: "CI", path: "ci.yml", event: "pull_request", check_suite_id: 1 };

/** What Quorum reads as the app `as`, when the commit has one suite. */
async function read(as: number, checks: object[], workflows: object[] = [], status = "completed") {
  tokensFor(2);
  const suite = { id: 1, status, latest_check_runs_count: checks.length, app: actions };
  const answers = {
    [`commits/${head}/check-runs`]: { check_runs: checks },
    [`commits/${head}/check-suites`]: { check_suites: [suite] },
    [`commits/${head}/status`]: { statuses: [] },
    "actions/runs": { workflow_runs: workflows },
  };
  for (const [path, body] of Object.entries(answers)) {
    nock(host).get(`${R}/${path}`).query(true).times(2).reply(200, body);
  }
  const { api } = bench();
  const names = (await makeChecks(api, as).checks(head)).map((one) => one.name);
  return { names, ...(await readUpcoming(api, as, head, "beans")) };
}

describe.each([
  ["an App", appId],
  ["a workflow", actionsApp.id],
])("as %s", (_, as) => {
  it.each([
    ["the token's gate", {}, false],
    ["an App's gate", { app: { id: appId } }, false],
    ["a neutral gate", { external_id: "neutral", conclusion: "neutral", app: { id: 5 } }, false],
    ["a job of Actions", { name: "test", external_id: "3f2c" }, true],
    ["another check of the same App", { name: "test", app: { id: appId } }, true],
    ["a job named like the gate", { external_id: "3f2c" }, true],
    ["the gate's id under another name", { name: "test" }, true],
    ["the id of another commit's gate", { external_id: "42/7-k3fa:u1:bbbbbbbbbbbb" }, true],
    ["the id of another repository's gate", { external_id: `1${gateId}` }, true],
    ["a failure with the neutral gate's id", { external_id: "neutral" }, true],
    ["a failure with the merge group's id", { external_id: "group" }, true],
    ["a failure with the suite's id", { name: "quorum", external_id: "suite" }, true],
  ])("takes %s %j for CI: %s", async (_what, more, isCi) => {
    const { names, running } = await read(as, [check(more)], [], "in_progress");
    expect([names.length, running.length]).toEqual(isCi ? [1, 1] : [0, 0]);
  });

  it.each([
    ["issue_comment", "in_progress", null],
    ["issues", "completed", "cancelled"],
    ["schedule", "completed", "failure"],
    ["workflow_run", "completed", "skipped"],
    ["workflow_dispatch", "queued", null],
    ["pull_request", "in_progress", null],
    ["pull_request_target", "completed", "failure"],
  ])("ignores its own job for %s that is %s, %s", async (event, status, conclusion) => {
    const job = check({ name: "quorum", external_id: "3f2c", status, conclusion });
    const own = { name: "Quorum", path: ".github/workflows/quorum.yml" };
    const run = { ...workflow, ...own, event, status, conclusion };
    expect(await read(as, [job], [run], status)).toEqual({
      names: [],
      running: [],
      certain: false,
    });
  });

  it("sees a pull request's job that is named like its own", async () => {
    const job = check({ name: "quorum", external_id: "3f2c" });
    const run = { ...workflow, path: "quorum.yml", status: "completed", conclusion: "failure" };
    expect((await read(as, [job], [run])).names).toEqual(["quorum"]);
  });

  it("does not take its gate for a job of a workflow that failed to start", async () => {
    const run = { ...workflow, status: "completed", conclusion: "startup_failure" };
    expect((await read(as, [check({})], [run])).running).toHaveLength(1);
  });

  const held = { ...workflow, status: "completed", conclusion: "action_required" };
  it.each([
    ["on this pull request", [{ ...held, head_branch: "beans" }], 1],
    ["on an earlier one with this head", [{ ...held, head_branch: "peas" }], 0],
    ["before a person reopened it", [held, { ...held, id: 2, conclusion: "success" }], 0],
    ["here, but not on another", [held, { ...held, id: 2, head_branch: "peas" }], 1],
  ])("asks for a run that was held %s: %j", async (_where, runs, count) => {
    const { unapproved = [], running } = await read(as, [check({})], runs);
    expect([unapproved.length, running]).toEqual([count, []]);
  });
});

it("sees a failed job of the gate's name after the gate has joined its suite", async () => {
  const text = "on: push\njobs: {a: {name: quorum/gate, steps: [{run: check}]}}\n";
  const { admin, github, ref } = await tokenRepository({
    files: { ".github/workflows/ci.yml": text },
    ci: async () => ({ conclusion: "failure", output: "" }),
  });
  await admin.settled();
  const main = (await github.head("main")) ?? head;
  const externalId = `${ref.id}/7-k3fa:u1:${main.slice(0, 12)}`;
  const passed = { status: "completed", conclusion: "success", title: "t", summary: "s" } as const;
  await github.check({ head: main, name: "quorum/gate", externalId, ...passed });
  expect(await github.checks(main)).toMatchObject([{ conclusion: "failure" }]);
});

it("tells another workflow's commit from its own, although the account is the same", async () => {
  const { admin, github } = await tokenRepository();
  const main = sha(await admin.pushDirectory(name, { a: "a" }, "Two"));
  const commit = async (onto: typeof main, message: string) => {
    const expected = onto === main ? null : onto;
    const draft = { branch: "quorum/7-k3fa", onto, changes: [], message, expected };
    const made = await github.commit({ ...draft, parents: [onto] });
    return made.ok ? made.value : head;
  };
  const last = await commit(await commit(main, "Add\n\nQuorum-Run: 1/7-k3fa"), "Format");
  expect((await github.compare(main, last)).commits).toEqual([
    { sha: last, by: actionsApp.login, subject: "Format" },
  ]);
});

it("shows a gate as running again after it had a conclusion, also after a restart", async () => {
  const { api, github, check: shown } = await tokenRepository();
  const main = (await github.head("main")) ?? head;
  const gate = { head: main, name: "quorum/gate", externalId: "id", title: "t", summary: "s" };
  const passed = { ...gate, status: "completed", conclusion: "success" } as const;
  const running = { ...gate, status: "in_progress", conclusion: null } as const;
  const seen = [];
  for (const draft of [passed, running, passed, running, running]) {
    await (seen.length < 2 ? github : makeChecks(api, actionsApp.id)).check(draft);
    seen.push((await shown(main, gate.name))?.status);
  }
  expect(seen.join(" ")).toBe("completed in_progress completed in_progress in_progress");
});

it("completes the gate that is shown, although another process has posted it since", async () => {
  const { api, github, check: shown } = await tokenRepository();
  const main = (await github.head("main")) ?? head;
  const gate = { head: main, name: "quorum/gate", externalId: "id", title: "t", summary: "s" };
  const passed = { ...gate, status: "completed", conclusion: "success" } as const;
  await github.check(passed);
  await makeChecks(api, actionsApp.id).check({ ...gate, status: "in_progress", conclusion: null });
  await github.check({ ...passed, title: "again" });
  expect((await shown(main, gate.name))?.conclusion).toBe("success");
});

it("cuts a summary to GitHub's limit in bytes, between characters", async () => {
  const { github, check: shown } = await tokenRepository();
  const main = (await github.head("main")) ?? head;
  const gate = { head: main, name: "quorum/gate", externalId: "id", title: "t" };
  const summary = `a${"错🎉".repeat(15_000)}`;
  await github.check({ ...gate, summary, status: "completed", conclusion: "failure" });
  expect((await shown(main, gate.name))?.output.summary).toBe(`a${"错🎉".repeat(8571)}`);
});

it("writes nothing to the console when GitHub announces the end of the API's version", async () => {
  const { github } = await tokenRepository();
  const warn = vi.spyOn(console, "warn");
  await github.openPulls("main");
  expect(warn).not.toHaveBeenCalled();
  warn.mockRestore();
});
