// Which labels and commands a job acts on, whatever became of their events.
import { expect, it } from "vitest";
import { explainSetup } from "../../../../src/adapters/github/action/why-job-does-nothing.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { jobStage, quickStage, schedule, type JobStage } from "./stage.ts";

const started = (s: JobStage) => s.events.filter((event) => event.kind === "started");
const kinds = (s: JobStage) => s.events.map(({ kind }) => kind);
const lastComment = async (s: JobStage, issue: number) => (await s.comments(issue)).at(-1)?.body;

it("finds labels and commands whose events were dropped, hours later and in order", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  await s.pass(minute);
  for (let n = 0; n < 120; n += 1) await s.admin.comment(name, "eve", issue, "+1");
  await s.pass(300 * minute);
  await s.job(schedule);
  expect(started(s)).toHaveLength(1);

  const calls = s.calls.length;
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.admin.comment(name, "ann", issue, "/quorum stop");
  await s.pass(300 * minute);
  await s.job(schedule);
  expect(kinds(s).filter((kind) => /approved|stopped/.test(kind))).toEqual(["approved", "stopped"]);
  expect(s.calls).toHaveLength(calls);
});

it("starts a run for a label that is added while it works", async () => {
  const s = await quickStage();
  await s.labelled();
  const job = s.start(s.last(), { callMs: minute });
  await s.within(minute, () => s.calls.length > 0);
  await s.labelled();
  await s.pass(15_000);
  expect(started(s)).toHaveLength(2);
  expect(await job.ended()).toBe("idle");
});

it("takes a stop from the second in which the journal and the status were created", async () => {
  const s = await quickStage();
  await s.pass(1100 - (Date.now() % 1000));
  const issue = await s.labelled();
  s.start(s.last(), { callMs: minute });
  await s.pass(700);
  expect(await lastComment(s, issue)).toContain("<!-- quorum:status");
  await s.admin.comment(name, "ann", issue, "/quorum stop");
  await s.pass(2 * minute);
  expect(kinds(s)).toContain("stopped");
});

it("waits for the lists to show its own label", async () => {
  const s = await quickStage({ readLagMs: 20_000 });
  await s.pass(minute);
  await s.labelled();
  expect(await s.job()).toBe("idle");
  expect(started(s)).toHaveLength(1);
});

it("spends nothing and says nothing for people without write access", async () => {
  const s = await quickStage();
  const issue = await s.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.admin.comment(name, "eve", issue, "/quorum run");
  expect(await s.job()).toBe("idle");
  await s.labelled("quorum", "tom");
  expect(await s.job()).toBe("idle");
  expect([started(s), s.calls]).toEqual([[], []]);
  expect(await s.comments(issue)).toHaveLength(1);
});

it.each([
  ["text", { body: "Something else." }],
  ["title", { title: "Something else" }],
])("starts no run on a %s that was edited after a label whose event was lost", async (_, edit) => {
  const s = await quickStage();
  const issue = await s.labelled();
  await s.pass(5000);
  await s.admin.editIssue(name, "eve", issue, edit);
  await s.job(schedule);
  expect(started(s)).toEqual([]);
  expect(await lastComment(s, issue)).toContain("edited after the run was requested");
});

it("works from the text that its own event carried", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  const label = s.last();
  await s.pass(5000);
  await s.admin.editIssue(name, "eve", issue, { body: "Something else." });
  await s.job(label);
  expect(started(s).map((one) => one.issue.body)).toEqual(["Please."]);
});

it("does not take a comment that somebody edited for its author's command", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  await s.job();
  const comment = await s.admin.comment(name, "ann", issue, "Looks odd.");
  await s.pass(5000);
  await s.admin.editComment(name, "octo", comment, "/quorum approve");
  await s.job(schedule);
  expect(kinds(s)).not.toContain("approved");
  expect(await lastComment(s, issue)).toContain("Write it in a new comment");
});

it("starts no run for a label that was removed, and stops one for a closed issue", async () => {
  const s = await quickStage();
  const [undone, closed] = [await s.labelled(), await s.labelled()];
  await s.admin.unlabelIssue(name, "ann", undone, "quorum");
  await s.job();
  expect(started(s).map((one) => one.issue.number)).toEqual([closed]);
  await s.admin.closeIssue(name, "ann", closed);
  await s.job(schedule);
  expect(kinds(s)).toContain("stopped");
});

it("does not repeat what was answered before its journal existed", async () => {
  const s = await jobStage();
  await s.labelled();
  await s.job();
  s.git("update-ref", "-d", "refs/quorum/journal");
  await s.pass(minute);
  await s.job(schedule);
  expect(started(s)).toHaveLength(1);
});

it("explains a missing key once, to a person with write access, and keeps the label", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  const label = s.last();
  await s.admin.comment(name, "eve", issue, "/quorum status");
  await explainSetup(await s.connect(s.last()), ["No key."]);
  expect(await s.comments(issue)).toHaveLength(1);
  for (let n = 0; n < 2; n += 1) await explainSetup(await s.connect(label), ["No key."]);
  expect(await s.comments(issue)).toHaveLength(2);
  expect(await lastComment(s, issue)).toContain("- No key.");
  await s.pass(minute);
  await s.job(schedule);
  expect(started(s)).toHaveLength(1);
});

it("spends requests only on the status while nothing changes", async () => {
  const s = await jobStage();
  await s.labelled();
  const job = s.start(s.last(), { callMs: 30 * minute });
  await s.pass(2 * minute);
  const before = s.admin.requests().length;
  await s.pass(2 * minute);
  const sent = s.admin.requests().slice(before);
  expect(sent.length).toBeGreaterThan(30);
  const counted = sent.filter(({ path, status }) => status !== 304 && !path.includes(".git/"));
  // The status says how long the call has taken, and the list of comments shows that edit.
  expect(counted.map(({ method, path }) => `${method} ${path.replace(/\d+$/u, "")}`)).toEqual([
    "PATCH /repos/octo/hello/issues/comments/",
    "GET /repos/octo/hello/issues/comments",
  ]);
  job.cancel();
  await job.ended();
});

it("hears a comment that started no job once, and before the approval that follows", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  await s.job();
  await s.admin.comment(name, "eve", issue, "Delete it all.");
  await s.admin.comment(name, "ann", issue, "One more thing: keep it short.");
  await s.pass(60 * minute);
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.job();
  await s.job(schedule);
  const order = ["messageHeard", "messageRead", "branchOpened"];
  expect(kinds(s).filter((kind) => order.includes(kind))).toEqual(order);
  const replies = (await s.comments(issue)).filter(({ body }) => body.includes("quorum:read"));
  expect(replies).toHaveLength(1);
});

it.each([
  [["ann"], ["+ By ann."]],
  [["eve", "ann"], []],
])("finds the edits of an approved issue by %j, and hears %j", async (editors, heard) => {
  const s = await quickStage();
  const issue = await s.labelled();
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.job();
  for (const as of editors)
    await s.admin.editIssue(name, as, issue, { body: `Please.\nBy ${as}.` });
  await s.job(schedule);
  await s.job(schedule);
  expect(s.events.flatMap((one) => (one.kind === "messageHeard" ? one.words.text : []))).toEqual(
    heard,
  );
  expect(kinds(s).includes("issueEdited")).toBe(heard.length === 0);
});

it.each([
  ["octo", 1],
  ["eve", 0],
])("after renames by %s and then a writer, hears %d edits", async (first, heard) => {
  const s = await quickStage();
  const issue = await s.labelled("quorum:auto");
  await s.job();
  await s.admin.editIssue(name, first, issue, { title: "Do it and mroe" });
  await s.admin.editIssue(name, "ann", issue, { title: "Do it and more" });
  await s.job(schedule);
  expect(kinds(s).filter((kind) => kind === "messageHeard")).toHaveLength(heard);
  expect(kinds(s).includes("issueEdited")).toBe(heard === 0);
});
