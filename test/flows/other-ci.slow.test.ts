// CI that is not GitHub Actions, CI that proves nothing, and webhooks of CI that are lost.
import { afterEach, expect, it } from "vitest";
import { simulatedSandbox } from "../../lab/simulate/craft.ts";
import { random } from "../../lab/simulate/random.ts";
import { blockedUnits } from "../../src/core/run/next.ts";
import { phrases } from "../pins/phrases.ts";
import { oneUnit, phase } from "./held.ts";
import { otherCi } from "./other-ci.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage, type VirtualStage } from "./virtual.ts";

afterEach(tearDown);

const config = ".github/quorum.yml";
const sandboxed = (files: Readonly<Record<string, string>> = {}): Scene => ({
  bare: true,
  files: { [config]: `${settings}test: test\n`, ...files },
  sandbox: simulatedSandbox(
    random("never out of slots"),
    async () => {},
    { count() {} },
    () => {},
  ),
});

/** A run of one unit on a base where `context` has reported, up to its pull request. */
async function proposed(scene: Scene, context: string | null) {
  const s = await virtualStage({ plan: oneUnit, ...scene });
  const ci = await otherCi(s, "buildkite");
  if (context) await ci.status((await s.head("main")) ?? "", context, "success");
  // The newest commit has no report yet.
  await s.forge.admin.pushCommit(name, "ann", { branch: "main", message: "Two" }, { a: "a" });
  const issue = await s.labelled();
  await s.within(minute, async () => (await s.pulls()).length > 0);
  const sha = (await s.pulls())[0]?.head.sha ?? "";
  return { s, ci, issue, sha, isDone: () => phase(s, issue) === "review" };
}

const reason = (s: VirtualStage) =>
  s.events.findLast((event) => event.kind === "pullPolled")?.because;
const cause = (s: VirtualStage, issue: number) => blockedUnits(s.run(issue))[0]?.cause;
const withoutWorkflows: Scene = { bare: true, files: { [config]: settings } };

it("commit statuses alone verify a run without a sandbox, but a preview's does not", async () => {
  const { s, ci, sha, isDone } = await proposed(withoutWorkflows, "ci/circleci: test");
  await ci.status(sha, "Vercel", "success");
  await s.pass(15 * minute);
  expect([isDone(), reason(s)]).toEqual([false, expect.stringContaining(phrases.noCheckRan)]);
  await ci.status(sha, "ci/circleci: test", "success");
  await s.within(minute, isDone);
});

it("waits for Jenkins when Actions has ended before Jenkins posts anything", async () => {
  const { s, ci, sha, isDone } = await proposed({}, "continuous-integration/jenkins/branch");
  await s.pass(5 * minute);
  expect([isDone(), reason(s)]).toEqual([false, expect.stringMatching(/ Jenkins\b.* \d+ min/u)]);
  await ci.status(sha, "continuous-integration/jenkins/pr-merge", "pending");
  await s.pass(30 * minute);
  expect(isDone()).toBe(false);
  await ci.status(sha, "continuous-integration/jenkins/pr-merge", "success");
  await s.within(10_000, isDone);
});

it("another app's check runs hold a unit that passed in the sandbox", async () => {
  const scene = sandboxed({ ".buildkite/pipeline.yml": "steps: []\n" });
  const { s, ci, sha, isDone } = await proposed(scene, null);
  await ci.check(sha, "test");
  await s.pass(30 * minute);
  expect([isDone(), reason(s)]).toEqual([false, expect.stringMatching(/ test$/u)]);
  await ci.check(sha, "test", "success");
  await s.within(minute, isDone);
});

it("CI that never builds Quorum's branches delays a run once", async () => {
  const s = await virtualStage(sandboxed({ Jenkinsfile: "pipeline {}\n" }));
  const issue = await s.labelled();
  await s.pass(9 * minute);
  expect(s.run(issue).merged).toBe(0);
  await s.within(3 * minute, () => phase(s, issue) === "review");
  await s.pass(minute);
  expect((await s.status(issue))?.body).toMatch(/\| u2 .*\| sandbox \|/);
});

it("the gate waits for a system that reports on the base and is silent here", async () => {
  const jenkins = "continuous-integration/jenkins/branch";
  const { s, ci, sha } = await proposed(sandboxed(), jenkins);
  const gate = async () => await s.check(sha, "quorum/gate");
  await s.pass(40 * minute);
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  expect((await gate())?.output.summary).toContain("Jenkins");
  await ci.status(sha, jenkins, "success");
  await s.within(5 * minute, async () => (await gate())?.conclusion === "success");
});

it("a deployment preview is not waited for", async () => {
  const { s, isDone } = await proposed(sandboxed(), "netlify/shop/deploy-preview");
  await s.within(minute, isDone);
});

it("without a sandbox, skipped and neutral checks do not open the gate", async () => {
  const jobs = "{test: {if: false}, lint: {steps: [{run: check}]}}";
  const files = {
    ".github/workflows/ci.yml": `on: pull_request\njobs: ${jobs}\n`,
    [config]: `${settings}limits: {ciMinutes: 25}\n`,
  };
  const ci = async () => ({ conclusion: "neutral", output: "" }) as const;
  const { s, issue, sha } = await proposed({ files, ci }, null);
  // The timed polls have backed off to 16 minutes by then, and the limit holds all the same.
  await s.pass(24 * minute);
  expect(cause(s, issue)).toBeUndefined();
  await s.pass(1.5 * minute);
  expect(cause(s, issue)).toContain(phrases.noCheckRan);
  expect(await s.check(sha, "quorum/gate")).toMatchObject({ conclusion: "failure" });
});

it("polls less often while nothing changes, and still notices a lost webhook", async () => {
  const faults: Scene["faults"] = {
    delivery: ({ event }) => (event === "status" ? { kind: "lost" } : null),
  };
  const { s, ci, sha, isDone } = await proposed({ ...withoutWorkflows, faults }, "buildkite/a");
  await ci.status(sha, "buildkite/a", "pending");
  await s.pass(60 * minute);
  expect(s.events.filter((event) => event.kind === "pullPolled").length).toBeLessThan(10);
  await ci.status(sha, "buildkite/a", "success");
  await s.within(17 * minute, isDone);
});

it("of the 40 events of 20 jobs, only the last costs a poll", async () => {
  const { s, ci, sha, isDone } = await proposed(withoutWorkflows, "buildkite/a");
  const jobs = Array.from({ length: 20 }, (_, n) => `buildkite/${n}`);
  const polls = () => s.events.filter((event) => event.kind === "pullPolled").length;
  await s.pass(5000);
  const before = polls();
  for (const job of jobs) await ci.status(sha, job, "pending");
  await s.pass(minute);
  expect(polls()).toBe(before);
  await s.pass(minute);
  for (const job of jobs) {
    expect(polls()).toBe(before + 1);
    await ci.status(sha, job, "success");
    await s.pass(3000);
  }
  expect(polls()).toBe(before + 2);
  await s.within(minute, isDone);
});
