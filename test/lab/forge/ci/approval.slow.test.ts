// What a workflow's token starts in the local CI, and what a person must allow first.
import { afterEach, expect, it } from "vitest";
import type { Emitted } from "../../../../lab/forge/listeners.ts";
import { validateWebhook } from "../../../contract/openapi/validate.ts";
import { at, commit, propose, repository, root, setStage, type Stage } from "../stage.ts";

let stage: Stage;
afterEach(async () => {
  await stage.close();
  expect(stage.problems).toEqual([]);
});

async function play() {
  const on = "{push: null, pull_request: {types: [opened, synchronize, edited]}}";
  const text = `name: CI\non: ${on}\njobs: {test: {steps: [{run: check}]}}\n`;
  const ci = { run: async () => ({ conclusion: "success", output: "" }) as const };
  stage = await setStage({ files: { ".github/workflows/ci.yml": text }, ci });
  const { admin } = stage.forge;
  const scopes = { contents: "write", "pull-requests": "write", checks: "write", actions: "read" };
  const job = stage.as(await admin.createWorkflowToken(repository, scopes));
  const read = async (path: string, key: string) => {
    await admin.settled();
    return at((await job("GET", `${root}/${path}`)).body, key);
  };
  return {
    admin,
    job,
    sha: await commit(job, "beans", { "a.txt": "1\n" }),
    runs: (sha: string) => read(`actions/runs?head_sha=${sha}`, "workflow_runs"),
    suites: (sha: string) => read(`commits/${sha}/check-suites?app_id=15368`, "check_suites"),
  };
}

const waiting = { event: "pull_request", status: "completed", conclusion: "action_required" };

it("starts nothing by a push, and opens no pull request until that is allowed", async () => {
  const { job, sha, runs } = await play();
  expect(await runs(sha)).toEqual([]);
  const pull = { title: "Beans", head: "beans", base: "main" };
  expect(await job("POST", `${root}/pulls`, pull)).toMatchObject({
    status: 403,
    body: { message: "GitHub Actions is not permitted to create or approve pull requests." },
  });
  expect((await stage.app("POST", `${root}/pulls`, pull)).status).toBe(201);
});

it("holds a pull request's runs until a person with write access approves them", async () => {
  const { admin, job, sha: old, runs, suites } = await play();
  const ended: Emitted[] = [];
  stage.forge.subscribe((one) => one.name === "workflow_run" && ended.push(one));
  await admin.allowActionsPulls(repository);
  const pull = await propose(job, "beans");
  const sha = await commit(job, "beans", { "a.txt": "2\n" });
  await job("PATCH", `${root}/pulls/${pull}`, { title: "More beans" });
  expect(await runs(sha)).toMatchObject([waiting]);
  expect(await suites(sha)).toMatchObject([
    { conclusion: "action_required", latest_check_runs_count: 0 },
  ]);
  await expect(admin.approveWorkflows(repository, "pia", pull)).rejects.toThrow("write access");
  expect(await admin.approveWorkflows(repository, "odo", pull)).toBe(1);
  expect(await runs(sha)).toMatchObject([{ conclusion: "success" }]);
  expect(await runs(old)).toMatchObject([waiting]);
  expect(ended.map((one) => one.byWorkflowToken)).toEqual([true, true, false]);
  const payload = ended.at(-1)?.payload;
  expect(payload).toMatchObject({ workflow_run: { name: "CI", head_branch: "beans" } });
  expect(validateWebhook("workflow_run", "completed", payload)).toBeNull();
});

it("puts the token's check run into the first workflow's suite", async () => {
  const { admin, job, sha, runs, suites } = await play();
  await admin.allowActionsPulls(repository);
  await propose(job, "beans");
  await job("POST", `${root}/check-runs`, { name: "mine", head_sha: sha, conclusion: "success" });
  expect(await suites(sha)).toMatchObject([{ latest_check_runs_count: 1 }]);
  expect(await runs(sha)).toMatchObject([waiting]);
});
