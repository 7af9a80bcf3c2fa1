// Jobs answer reviews and mend red CI with nothing but the workflow's token.
import { expect, it } from "vitest";
import { findRepository } from "../../../../lab/forge/admin.ts";
import { addRun, addSuite } from "../../../../lab/forge/checks.ts";
import { actionsApp } from "../../../../lab/forge/workflow-token.ts";
import { oneUnit } from "../../../flows/held.ts";
import { scriptedAgents } from "../../../flows/mending.ts";
import { name } from "../../../flows/stage.ts";
import { quickStage, type JobStage } from "./stage.ts";

/** GitHub shows the job of a review, in progress, on the head of its pull request. */
async function showOwnJob({ forge: { world }, pulls }: JobStage): Promise<void> {
  const [repository, app] = [findRepository(world, name), actionsApp(world.store, world.now())];
  const [pull] = await pulls();
  if (!repository || !pull) throw new Error("there is no pull request");
  const scene = { world, repository, actor: { user: app.bot, app } };
  const suite = addSuite(scene, app, { sha: pull.head.sha, branch: pull.head.ref, before: null });
  const run = { id: suite.id, name: "Quorum", jobs: 1, heldFor: null };
  suite.workflow = { ...run, file: ".github/workflows/quorum.yml", event: "pull_request_review" };
  await addRun(scene, suite, "quorum", { isJob: true, status: "in_progress" });
}

it("mends with the log after GitHub refuses a re-run", async () => {
  const s = await quickStage({ plan: oneUnit });
  await s.admin.disturbCi(name, () => ({ conclusion: "failure", output: "not ok 1 - adds" }));
  const issue = await s.labelled("quorum:auto");
  await s.job();
  await s.approveCi();
  expect(await s.job()).toBe("idle");
  expect(s.events.filter(({ kind }) => kind === "jobsRerun")).toMatchObject([{ refused: true }]);
  expect((await s.status(issue))?.body).toMatch(/needed another attempt: .* not ok 1 - adds/u);
});

it("answers a review in the job that it starts, which is no CI of the pull request", async () => {
  const s = await quickStage({ plan: oneUnit });
  await s.labelled("quorum:auto");
  await s.job();
  await s.admin.review(name, "ann", 2, "COMMENT", "/quorum is it right?");
  const review = s.last();
  await showOwnJob(s);
  await s.approveCi();
  expect(await s.job(review)).toBe("idle");
  expect(await s.admin.comments(name, 2)).toEqual([
    expect.stringContaining("To start CI"),
    expect.stringContaining("has your review"),
    expect.stringContaining("Nothing was changed"),
  ]);
  // The scripted agent leaves the question unanswered, so only that holds the gate.
  expect((await s.status(1))?.body).toMatch(/what ann asked for is not done[^]*\| green \| #2/u);
});

it("corrects a title for a check, and goes on after a person's re-run", async () => {
  const { agents, model } = scriptedAgents(oneUnit, ({ about }) =>
    about.task.role === "message" ? "ANSWER\n1: wording:\ntitle: fix: unit u1" : null,
  );
  const s = await quickStage({ plan: oneUnit, agents, model });
  const output = "Error: the PR title must follow Conventional Commits";
  await s.admin.disturbCi(name, () => ({ conclusion: "failure", output }));
  await s.labelled("quorum:auto");
  await s.job();
  await s.approveCi();
  expect(await s.job()).toBe("idle");
  const [pull] = await s.pulls();
  expect(pull?.title).toMatch(/^fix: /u);
  expect((await s.status(1))?.body).toContain("the check has not passed since");
  await s.admin.disturbCi(name, null);
  await s.admin.rerunFailedJobs(name, "ann", pull?.head.sha ?? "");
  await s.admin.settled();
  await s.job();
  expect((await s.status(1))?.body).toContain("ready for review ·");
  expect(s.events.filter(({ kind }) => kind === "pushed")).toHaveLength(1);
});

it("declines the request in an approval that was merged before a job read it", async () => {
  const s = await quickStage({ plan: oneUnit });
  await s.labelled("quorum:auto");
  await s.job();
  await s.approveCi();
  await s.job();
  await s.admin.review(name, "ann", 2, "APPROVE", "Good, but rename it.");
  await s.admin.mergePull(name, "ann", 2);
  await s.job();
  expect(await s.admin.comments(name, 2)).toEqual([
    expect.stringContaining("To start CI"),
    expect.stringContaining("merged first"),
  ]);
});
