// The Action checks pull requests: whichever event starts a job, and across jobs that die.
import { expect, it } from "vitest";
import { checking, checksAll, propose, push, reports } from "../../../flows/checking.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { quickStage, schedule, type JobStage } from "./stage.ts";

const conclusion = async (s: JobStage, head: string) =>
  (await s.check(head, "quorum/check"))?.conclusion;

it("checks, fixes and follows with only the events of an older workflow", async () => {
  const { scene, changes } = checking();
  const s = await quickStage(scene);
  const { head, pull } = await propose(s.admin, "regression");
  await s.admin.settled();
  await s.admin.comment(name, "ann", pull, "/quorum check");
  expect([await s.job(), await conclusion(s, head)]).toEqual(["idle", "failure"]);
  await s.admin.comment(name, "ann", pull, "/quorum fix");
  await s.job();
  expect((await s.pulls()).map(({ base }) => base.ref)).toEqual(["main", "feature"]);
  const next = await push(s.admin, "passed");
  await s.job(schedule);
  await s.job(schedule);
  expect([await conclusion(s, next), changes.length, s.logged]).toEqual(["success", 2, []]);
  expect(await reports(s.admin, pull)).toEqual([expect.stringContaining("No regression found")]);
});

it("turns to a commit that is pushed while the job works on a labelled pull request", async () => {
  const { scene, jobs } = checking();
  const s = await quickStage(scene);
  const { head, pull } = await propose(s.admin, "endless");
  await s.admin.labelIssue(name, "ann", pull, "quorum:check");
  const job = s.start(s.last());
  await s.within(minute, () => jobs.running === 1);
  const next = await push(s.admin, "passed");
  expect([await job.ended(), jobs.running]).toEqual(["idle", 0]);
  expect([await conclusion(s, head), await conclusion(s, next)]).toEqual(["cancelled", "success"]);
});

it("checks a new pull request while the job of a long run goes on", async () => {
  const s = await quickStage(checking(checksAll).scene);
  await s.labelled("quorum:auto");
  const job = s.start(s.last(), { tryMs: 60 * minute });
  await s.within(minute, () => s.calls.length > 0);
  const { head } = await propose(s.admin, "regression");
  await s.within(3 * minute, async () => (await conclusion(s, head)) === "failure");
  expect(await job.ended(1000)).toBeUndefined();
});

it("refuses a fork's commit that came between the command and its job", async () => {
  const { scene, changes } = checking();
  const s = await quickStage(scene);
  const pull = await s.admin.openForkPull(name, "eve", "Tidy up", { verdict: "passed" });
  await s.admin.comment(name, "ann", pull, "/quorum check");
  await s.pass(5000);
  const head = await s.admin.pushToFork(name, "eve", pull, { verdict: "regression" });
  await s.job(schedule);
  expect((await s.admin.comments(name, pull)).at(-1)).toContain("a push since");
  expect(changes).toEqual([]);
  await s.admin.comment(name, "ann", pull, "/quorum check");
  await s.job();
  expect(await conclusion(s, head)).toBe("failure");
});

it("buys no reply and posts nothing twice when jobs are killed", async () => {
  const s = await quickStage(checking(checksAll).scene);
  const { head, pull } = await propose(s.admin, "regression");
  const first = s.start(schedule, { callMs: minute });
  await s.within(5 * minute, () => s.calls.length === 2);
  await s.pass(30_000);
  first.freeze();
  const second = s.start(schedule, {
    wrap: (fetcher) => (url, init) => {
      if (typeof init?.body === "string" && init.body.includes("annotations")) second.freeze();
      return fetcher(url, init);
    },
  });
  await s.within(10 * minute, async () => (await conclusion(s, head)) === "failure");
  expect(await reports(s.admin, pull)).toEqual([]);
  expect(await s.job(schedule)).toBe("idle");
  expect(s.calls.map(({ job }) => job)).toEqual([1, 1, 2]);
  expect((await s.check(head, "quorum/check"))?.output.annotations_count).toBe(2);
  expect(await reports(s.admin, pull)).toHaveLength(1);
  const posts = s.admin.requests().filter(({ method }) => method === "POST");
  expect(posts.filter(({ path }) => path.endsWith("/check-runs"))).toHaveLength(1);
});
