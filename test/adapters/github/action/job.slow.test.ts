// Jobs that follow each other, overlap, die and are cancelled.
import { expect, it } from "vitest";
import { oneUnit } from "../../../flows/held.ts";
import type { Reader } from "../../../flows/reader.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { jobStage, quickStage, schedule, type JobStage } from "./stage.ts";

const kinds = async (s: Reader, issue: number) =>
  (await s.comments(issue)).map(({ body }) => /<!-- quorum:(\w+)/u.exec(body)?.[1]);

const saved = (s: JobStage): string[] =>
  s.git("grep", "-h", "", "refs/quorum/journal", "--", "runs").trim().split("\n");
const savedAnswers = (s: JobStage) => saved(s).filter((line) => line.includes('"answered"'));

/** Approves CI and starts a job for its end, until the run is done. */
async function finish(s: JobStage, issue: number, merged = [false]): Promise<void> {
  for (let round = 0; round < 6; round += 1) {
    if ((await s.status(issue))?.body.includes("ready for review ·")) break;
    await s.approveCi();
    expect(await s.job()).toBe("idle");
  }
  expect((await s.status(issue))?.body).toContain("ready for review ·");
  const pulls = await s.pulls();
  expect(pulls.map((pull) => pull.merged_at !== null)).toEqual(merged);
}

it("takes an issue from its label to the final pull request, one job for each event", async () => {
  const s = await jobStage();
  const issue = await s.labelled();
  expect(await s.job()).toBe("idle");
  expect((await s.status(issue))?.body).toContain("/quorum approve");
  expect(await s.pulls()).toEqual([]);

  await s.admin.comment(name, "ann", issue, "/quorum approve");
  expect(await s.job()).toBe("idle");
  await finish(s, issue, [true, true, false]);

  expect(s.logged).toEqual([]);
  expect(s.events.filter(({ kind }) => kind === "resumed")).toEqual([]);
  expect(saved(s)).toHaveLength(s.events.length);
  s.git("fsck", "--strict");
  const changes = s.git("log", "--format=", "--name-status", "refs/quorum/journal", "--", "runs");
  expect(changes.split("\n").filter((line) => /^[^A]/.test(line))).toEqual([]);
});

it("does nothing twice for an event that comes again", async () => {
  const s = await quickStage();
  const issue = await s.labelled();
  const label = s.last();
  await s.job();
  await s.admin.comment(name, "ann", issue, "/quorum status");
  const status = s.last();
  await s.job();
  const [comments, calls] = [await s.comments(issue), s.calls.length];
  await s.pass(60 * minute);
  for (const event of [label, status, schedule]) expect(await s.job(event)).toBe("idle");
  expect(await s.comments(issue)).toEqual(comments);
  expect(s.calls).toHaveLength(calls);
});

it("lets one of two jobs at once work, and the other find nothing left", async () => {
  const s = await jobStage();
  const issue = await s.labelled();
  const both = [s.start(s.last()), s.start(s.last())];
  for (const job of both) expect(await job.ended()).toBe("idle");
  expect(new Set(s.calls.map(({ job }) => job)).size).toBe(1);
  expect(await kinds(s, issue)).toEqual(["status", "ask"]);
});

it("gives up waiting for a job that keeps working", async () => {
  const s = await quickStage();
  await s.labelled();
  const first = s.start(s.last(), { callMs: 30 * minute });
  await s.pass(minute);
  expect(await s.job(schedule)).toBe("busy");
  first.cancel();
  expect(await first.ended()).toBe("cancelled");
});

it("loses at most 20 s of answers with a job that dies, which then writes nothing", async () => {
  const s = await jobStage({ plan: oneUnit });
  const issue = await s.labelled("quorum:auto");
  const first = s.start(s.last(), { callMs: 25_000 });
  await s.within(5 * minute, () => s.calls.length > 2);
  await s.pass(45_000);
  const thaw = first.freeze();
  const old = s.events.filter((one) => one.kind === "answered" && one.at < s.clock.now() - 20_000);
  expect(old.length).toBeGreaterThan(0);
  expect(savedAnswers(s).length).toBeGreaterThanOrEqual(old.length);

  expect(await s.job(schedule)).toBe("idle");
  const writes = () => s.admin.requests().filter(({ method }) => method !== "GET");
  const before = writes().length;
  thaw();
  expect(await first.ended()).toBe("replaced");
  const after = writes().slice(before);
  expect(after.filter(({ path }) => !path.includes(".git/"))).toEqual([]);
  await finish(s, issue);
});

it("saves every answer when it is cancelled, within the runner's 7.5 s", async () => {
  const s = await jobStage({ plan: oneUnit });
  const issue = await s.labelled("quorum:auto");
  const job = s.start(s.last(), { callMs: 7000 });
  await s.within(5 * minute, () => s.events.some(({ kind }) => kind === "answered"));
  job.cancel();
  expect(await job.ended(7000)).toBe("cancelled");
  expect(saved(s)).toHaveLength(s.events.length);
  await finish(s, issue);
});

it("does not buy a reply again whose sample was not done when the job died", async () => {
  const s = await jobStage();
  const issue = await s.labelled();
  const first = s.start(s.last(), { tryMs: 60 * minute });
  await s.within(minute, () => s.calls.length > 0);
  await s.pass(21_000);
  first.freeze();
  expect(savedAnswers(s)).toEqual([]);
  expect(s.git("ls-tree", "--name-only", "refs/quorum/journal")).toContain("conversations");

  expect(await s.job(schedule)).toBe("idle");
  expect((await s.status(issue))?.body).toContain("/quorum approve");
  expect(s.git("ls-tree", "--name-only", "refs/quorum/journal")).not.toContain("conversations");
  const calls = s.calls.splice(0).length;
  await s.labelled();
  await s.job();
  expect(calls).toBe(s.calls.length);
});

it("starts its successor when its time is up, and only then", async () => {
  const s = await quickStage({ plan: oneUnit });
  const dispatches = () => s.admin.requests().filter(({ path }) => path.endsWith("/dispatches"));
  const issue = await s.labelled("quorum:auto");
  expect(await s.job(s.last(), { minutes: 5, callMs: 4 * minute })).toBe("continued");
  expect(dispatches()).toHaveLength(1);
  await finish(s, issue);
  expect(dispatches()).toHaveLength(1);
});

it("stops spending within 10 s of `/quorum stop`", async () => {
  const s = await quickStage();
  const issue = await s.labelled("quorum:auto");
  const job = s.start(s.last(), { callMs: minute });
  await s.within(5 * minute, () => s.calls.length > 0);
  const stop = await s.admin.comment(name, "ann", issue, "/quorum stop");
  const calls = s.calls.length;
  await s.pass(10_000);
  expect(s.events.some(({ kind }) => kind === "stopped")).toBe(true);
  expect(await job.ended()).toBe("idle");
  expect(s.calls).toHaveLength(calls);
  expect(await s.job()).toBe("idle");
  expect(await s.reactions(`issues/comments/${stop}`)).toEqual(["+1"]);
});

it("starts no model call while it cannot read new comments", async () => {
  const s = await quickStage();
  await s.labelled();
  let failsFrom = Infinity;
  const job = s.start(s.last(), {
    callMs: 30_000,
    wrap: (send) => async (url, init) =>
      s.clock.now() >= failsFrom && typeof url === "string" && url.includes("/issues/comments?")
        ? new Response(null, { status: 502 })
        : await send(url, init),
  });
  await s.within(minute, () => s.calls.length > 0);
  failsFrom = s.clock.now();
  const calls = s.calls.length;
  await s.pass(minute);
  expect(s.calls).toHaveLength(calls);
  failsFrom = Infinity;
  expect(await job.ended()).toBe("idle");
  expect(s.calls.length).toBeGreaterThan(calls);
});

it("spends and writes nothing when the journal cannot be saved", async () => {
  const s = await jobStage();
  const issue = await s.labelled();
  let pushes = 0;
  const ending = await s.job(s.last(), {
    wrap: (send) => async (url, init) =>
      typeof url === "string" && url.endsWith("receive-pack") && (pushes += 1) > 1
        ? new Response(null, { status: 502 })
        : await send(url, init),
  });
  expect(String(ending)).toContain("While saving the journal, GitHub answered 502");
  expect([s.calls, await s.comments(issue)]).toEqual([[], []]);
  expect(await s.job(schedule)).toBe("idle");
  expect(await kinds(s, issue)).toEqual(["status", "ask"]);
});
