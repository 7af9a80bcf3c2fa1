// The forge's runner with a small action of the test's own, as real processes.
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { z } from "zod";
import type { Job } from "../../../../lab/forge/actions/attempt.ts";
import { openRunner } from "../../../../lab/forge/actions/runner.ts";
import { nameOf } from "../../../../lab/forge/actions/triggers.ts";
import { renderWorkflow } from "../../../../src/cli/init/workflow.ts";
import { until } from "../../../until.ts";
import { commit, propose, repository, root, setStage } from "../stage.ts";

const metadata = `
inputs:
  model-key: {}
  token: { default: "\${{ github.token }}" }
runs: { using: node24, main: main.mjs }`;

const prelude = `
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
const { env } = process;
const post = async (path, body) => {
  const headers = { authorization: "Bearer " + env.INPUT_TOKEN };
  const url = env.GITHUB_API_URL + "/repos/" + env.GITHUB_REPOSITORY + path;
  return (await fetch(url, { method: "POST", headers, body: JSON.stringify(body) })).status;
};
`;

const workflow = (steps = "") => `
on: { issue_comment: { types: [created] }, schedule: [{ cron: "0 0 * * *" }] }
permissions: { issues: write }
env: { QUORUM_WHO: "\${{ github.actor }}", GITHUB_JOB: mine }
jobs:
  probe:
    if: github.event.comment.body != 'skip'
    runs-on: ubuntu-24.04
    concurrency: probe
    steps:${steps}
      - uses: test/probe@v1
        with: { model-key: "\${{ secrets.KEY }}" }`;

async function setUp(script: string, text = workflow(), isPublic = false) {
  const folder = mkdtempSync(join(tmpdir(), "probe-"));
  writeFileSync(join(folder, "action.yml"), metadata);
  writeFileSync(join(folder, "main.mjs"), prelude + script);
  const stage = await setStage({ files: { ".github/workflows/probe.yml": text }, isPublic });
  const problems: string[] = [];
  const runner = openRunner(stage.forge, {
    resolve: (uses) => (uses === "test/probe@v1" ? folder : null),
    invalid: (path, problem) => problems.push(`${path}: ${problem}`),
    env: { OUT: join(folder, "out.json") },
    graceMs: [300, 300],
  });
  onTestFinished(async () => {
    await runner.close();
    await stage.close();
    rmSync(folder, { recursive: true });
  });
  runner.setSecret(repository, "key", "sk-first\nsk-second");
  const { admin } = stage.forge;
  const issue = await admin.createIssue(repository, "mira", { title: "Beans" });
  const say = (body: string) => admin.comment(repository, "odo", issue, body);
  const states = async () => (await runner.settled(), runner.jobs.map((job) => job.state));
  const ready = async (i: number): Promise<Job> => {
    await until(`job ${i} is ready`, () => runner.jobs[i]?.log.includes("ready") === true);
    return z.custom<Job>().parse(runner.jobs[i]);
  };
  return { stage, runner, folder, problems, say, states, ready };
}

describe("a job", () => {
  it("runs on the Node that CI names", async () => {
    const { runner, folder, say, states } = await setUp("");
    writeFileSync(join(folder, "node"), "#!/bin/sh\necho another Node\n", { mode: 0o755 });
    vi.stubEnv("TEST_RUNNER_NODE", join(folder, "node"));
    onTestFinished(() => void vi.unstubAllEnvs());
    await say("go");
    expect(await states()).toEqual(["success"]);
    expect(runner.jobs[0]?.log).toContain("another Node");
  });

  it("gets its event, inputs and variables, and nothing else of this process", async () => {
    const { runner, folder, say, states } = await setUp(`
      const event = JSON.parse(readFileSync(env.GITHUB_EVENT_PATH, "utf8"));
      writeFileSync(env.OUT, JSON.stringify({ env, event, cwd: process.cwd() }));`);
    await say("hello");
    await say("skip");
    expect(await states()).toEqual(["success", "skipped"]);
    const { env, event, cwd } = JSON.parse(readFileSync(join(folder, "out.json"), "utf8"));
    expect(event).toMatchObject({ action: "created", comment: { body: "hello" } });
    expect(env).toMatchObject({
      "INPUT_MODEL-KEY": "sk-first\nsk-second",
      QUORUM_WHO: "odo",
      GITHUB_JOB: "probe",
      GITHUB_EVENT_NAME: "issue_comment",
      GITHUB_REF: "refs/heads/main",
      GITHUB_RUN_ID: String(runner.jobs[0]?.id),
      GITHUB_WORKSPACE: cwd,
    });
    const others = Object.keys(env).filter((name) => !/^(GITHUB|RUNNER|INPUT)_/.test(name));
    expect(others.sort().join(" ")).toBe(
      "ACTIONS_RUNTIME_TOKEN CI HOME LANG OUT PATH QUORUM_WHO TMPDIR",
    );
    expect(env).not.toHaveProperty("GITHUB_TOKEN");
    expect(existsSync(cwd)).toBe(false);
  });

  it("has a token with the named permissions that starts no job and ends with it", async () => {
    const { stage, runner, folder, states } = await setUp(`
      console.log(await post("/issues/1/comments", { body: "done" }));
      console.log(await post("/git/blobs", { content: "x" }));
      writeFileSync(env.OUT, JSON.stringify(env.INPUT_TOKEN));`);
    runner.fire(repository, "schedule");
    expect(await states()).toEqual(["success"]);
    expect(runner.jobs[0]?.log).toEqual(["201", "403"]);
    const token = JSON.parse(readFileSync(join(folder, "out.json"), "utf8"));
    expect((await stage.as(token)("GET", root)).status).toBe(401);
  });

  it("keeps secrets out of its log and summary", async () => {
    const { runner, say, states } = await setUp(`
      console.log("::add-mask::made-later");
      console.log(env["INPUT_MODEL-KEY"], env.INPUT_TOKEN, "made-later");
      appendFileSync(env.GITHUB_STEP_SUMMARY, "key: sk-second");
      process.exitCode = 3;`);
    await say("hello");
    expect(await states()).toEqual(["failure"]);
    expect(runner.jobs[0]).toMatchObject({ log: ["***", "*** *** ***"], summary: "key: ***" });
  });

  it("obeys no workflow command while commands are stopped", async () => {
    const lines = ["::stop-commands::go", "::error::a", "::go::", "::error title=T::b%25"];
    const { runner, say, states } = await setUp(`console.log(${JSON.stringify(lines.join("\n"))})`);
    await say("hello");
    expect(await states()).toEqual(["success"]);
    expect(runner.jobs[0]?.log).toEqual(["::error::a", "error: b%"]);
  });

  it("is cancelled by SIGINT, SIGTERM and SIGKILL, killed at once, and re-run", async () => {
    const { runner, say, states, ready } = await setUp(`
      for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => console.log(signal));
      if (env.GITHUB_RUN_ATTEMPT === "1") setInterval(() => {}, 1000);
      console.log("ready");`);
    for (const body of ["first", "displaced", "last"]) await say(body);
    (await ready(0)).cancel();
    const last = await ready(2);
    last.kill();
    runner.rerun(last);
    expect(await states()).toEqual(["cancelled", "cancelled", "killed", "success"]);
    const logs = runner.jobs.map(({ log }) => log.join(" "));
    expect(logs).toEqual(["ready SIGINT SIGTERM", "", "ready", "ready"]);
    expect(runner.jobs[3]).toMatchObject({ id: last.id, number: 3, attempt: 2 });
  });

  it("runs no command of the repository, and says so", async () => {
    const text = workflow("\n      - run: touch $OUT");
    const { runner, folder, say, states } = await setUp("", text);
    await say("hello");
    expect(await states()).toEqual(["success"]);
    expect(runner.jobs[0]?.log).toEqual([expect.stringContaining('Skipped "touch $OUT"')]);
    expect(existsSync(join(folder, "out.json"))).toBe(false);
  });

  it.each(["NODE_OPTIONS", "JAVA_HOME"])("fails when the workflow sets %s", async (name) => {
    const { runner, say, states } = await setUp("", workflow().replace("QUORUM_WHO", name));
    await say("hello");
    expect(await states()).toEqual(["failure"]);
    expect(runner.jobs[0]?.log).toEqual([expect.stringContaining(`cannot set ${name}`)]);
  });

  it("is a check run on the default branch, whose end starts three more at most", async () => {
    const chained = workflow().replace("on: {", 'on: { workflow_run: { workflows: ["**"] },');
    const { stage, say, states } = await setUp("", chained);
    await say("skip");
    expect(await states()).toEqual(["skipped", "success", "success", "success"]);
    const { body } = await stage.app("GET", `${root}/commits/main/check-runs?filter=all`);
    expect(body).toMatchObject({ total_count: 4 });
    expect(stage.problems).toEqual([]);
  });

  it("comes from the default branch's file, and an invalid one is reported", async () => {
    const { stage, problems, say, states } = await setUp("");
    const broken = { ".github/workflows/probe.yml": workflow().replace("runs-on", "runs_on") };
    const push = (branch: string) =>
      stage.forge.admin.pushCommit(repository, "odo", { branch, message: "Edit" }, broken);
    await push("side");
    await say("hello");
    expect(await states()).toEqual(["success"]);
    await push("main");
    await say("hello");
    expect(await states()).toEqual(["success"]);
    expect(problems).toEqual([expect.stringMatching(/^\.github\/workflows\/probe.yml: .*runs_on/)]);
  });
});

describe("closed pull requests", () => {
  const written = renderWorkflow({ action: "test/probe@v1" });
  const earlier = written
    .replace(/pull_request: .*/, "pull_request_target: { types: [closed] }")
    .replace("== 'pull_request'", "== 'pull_request_target'");

  it.each([
    ["the workflow of `quorum init`, in public", written, true, "success success skipped"],
    ["`pull_request_target`, in private", earlier, false, "success success skipped"],
    ["`pull_request_target`, in public", earlier, true, "failure failure failure"],
  ])("with %s", async (_, text, isPublic, expected) => {
    const { stage, runner } = await setUp("", text, isPublic);
    const { admin } = stage.forge;
    for (const branch of ["quorum/1-abcd", "quorum/1-efgh", "feature"]) {
      await commit(stage.app, branch, { [`${branch}.txt`]: "x" });
      const pull = await propose(stage.app, branch);
      if (branch.endsWith("abcd")) await admin.mergePull(repository, "mira", pull);
      else await admin.closePull(repository, "mira", pull);
      await runner.settled();
    }
    const jobs = runner.jobs.filter(({ event }) => /^pull_request.*closed/.test(nameOf(event)));
    expect(jobs.map(({ state }) => state).join(" ")).toBe(expected);
  });
});
