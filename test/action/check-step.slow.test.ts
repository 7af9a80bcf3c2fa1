// The check in a user's own job: as a step on GitHub, and as the plain command on GitLab.
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { portOf } from "../adapters/sandbox/install/registry.ts";
import { gitLabJob, token } from "../cli/ci/server.ts";
import { quorum } from "../cli/quorum.ts";
import { top } from "../tidy/source.ts";
import { breaking, differing, merge, pullRequestJob, runCheckStep, sourcePath } from "./step.ts";

it("passes a change of documents, and uses no model of the job's own", async () => {
  const own = { OPENAI_API_KEY: "key-for-the-tests", OPENAI_BASE_URL: "no address" };
  const step = await runCheckStep(top, { "README.md": "Hello\n" }, own);
  expect(step, step.log).toMatchObject({ code: 0, output: "verdict=passed\n" });
  expect(step.commands).toEqual([expect.stringMatching(/^::notice title=Quorum%3A No regr/u)]);
});

it("warns of a change that it cannot judge, and does not fail", async () => {
  const step = await runCheckStep(top, { "new.js": "export const one = () => 1;\n" });
  expect(step, step.log).toMatchObject({ code: 0, output: "verdict=unjudged\n" });
  expect(step.commands).toEqual([expect.stringMatching(/^::warning .*It only adds files/u)]);
});

it("warns of a different result that nobody judged, and does not fail", async () => {
  const step = await runCheckStep(top, differing);
  expect(step, step.log).toMatchObject({ code: 0, output: "verdict=passed\n", errors: "" });
  expect(step.commands[0]).toMatch(/^::warning title=Quorum%3A 1 different result/u);
});

it.each([
  [{ GITHUB_EVENT_NAME: "pull_request_target" }, "Use `on: pull_request`"],
  [{ "INPUT_WORKFLOW-TOKEN": "a-token-without-access" }, "Give the job `contents: read`"],
  [{ INPUT_PATH: "../absent" }, "cannot be read as a git repository"],
  [{ "INPUT_MODEL-KEY": "key", "INPUT_BASE-URL": "no address" }, "The input `base-url`"],
])("fails where the check cannot run, with %j", async (env, advice) => {
  const step = await runCheckStep(top, breaking, env);
  expect(step, step.log).toMatchObject({ code: 1, output: "", errors: "" });
  expect([...step.commands, step.summary]).toEqual([
    expect.stringContaining(advice),
    expect.stringContaining(advice),
  ]);
});

it("shows the pull request to the model of its inputs", async () => {
  const asked: string[] = [];
  const model = createServer((request, response) => {
    void text(request).then((body) => {
      asked.push(`${request.headers.authorization} ${body}`);
      response.writeHead(401, { "content-type": "application/json" }).end('{"error":"No."}');
    });
  });
  const step = await runCheckStep(top, breaking, {
    "INPUT_MODEL-KEY": "key-of-the-model",
    "INPUT_BASE-URL": `http://127.0.0.1:${await portOf(model)}/v1`,
    INPUT_MODEL: "gpt-6-luna",
  });
  expect(asked[0], step.log).toMatch(/^Bearer key-of-the-model .*Nothing changes for callers/su);
  expect(asked.join()).not.toContain(token);
  expect(step).toMatchObject({ code: 1, output: "verdict=regression\n" });
});

it("finds the regression in a merge request pipeline of GitLab", async () => {
  const { server, workspace } = await pullRequestJob(breaking, "gitlab-ci-token");
  const { code, out, err } = await quorum(["check", "--committed", "--repo", workspace], {
    ...gitLabJob(server, merge),
    CI_MERGE_REQUEST_TARGET_BRANCH_SHA: server.commit("main"),
  });
  expect([code, server.refused], err).toEqual([1, []]);
  expect(out).toContain(`Regression at ${sourcePath}:3`);
  expect(err).toMatch(/withheld from tests, because it holds a secret: .*install\.log/u);
  expect(out + err).not.toContain(token);
});
