// A job understands the labels and commands that the App does, from the lists alone.
import { expect, it } from "vitest";
import { oneUnit } from "../../../flows/held.ts";
import { name } from "../../../flows/stage.ts";
import { minute } from "../../../flows/virtual.ts";
import { jobStage, quickStage, schedule } from "./stage.ts";

it("carries out commands on a pull request and in a review thread", async () => {
  const s = await quickStage({ plan: oneUnit });
  const issue = await s.labelled("Quorum");
  const asked = await s.admin.comment(name, "ann", issue, "Hello,\n\n/Quorum status");
  await s.job(schedule);
  await s.admin.comment(name, "ann", issue, "Fine.\n/quorum approve.");
  await s.job(schedule);
  expect(await s.reactions(`issues/${issue}`)).toEqual([]);
  expect(await s.reactions(`issues/comments/${asked}`)).toEqual([]);

  const pull = (await s.pulls())[0]?.number ?? 0;
  const stop = await s.admin.comment(name, "ann", pull, "/QUORUM stop");
  await s.pass(minute);
  const comments = [
    { path: oneUnit.units[0]?.files[0] ?? "", body: "/quorum retry\n/quorum ping" },
  ];
  await s.admin.reviewLines(name, "ann", pull, { comments });
  for (let n = 0; n < 2; n += 1) expect(await s.job(schedule)).toBe("idle");
  const kinds = s.events.map(({ kind }) => kind).filter((one) => /^(stopped|retried)/.test(one));
  expect(kinds).toEqual(["stopped", "retried"]);
  expect(await s.reactions(`issues/comments/${stop}`)).toEqual(["+1"]);
  const [thread] = await s.admin.threads(name, pull);
  expect(thread?.comments.slice(1)).toMatchObject([
    { body: expect.stringContaining("is running") },
  ]);
});

/** Makes the list of comments say that an app has posted each of them. */
const throughApp =
  (forge: typeof fetch): typeof fetch =>
  async (url, init) => {
    const response = await forge(url, init);
    if (!response.ok || !response.url.includes("/issues/comments?")) return response;
    const field = '"performed_via_github_app":';
    const text = (await response.text()).replaceAll(`${field}null`, `${field}{"id":3}`);
    return new Response(text, { headers: { "content-type": "application/json" } });
  };

it("says once why it does not carry out commands that came through an app", async () => {
  const s = await quickStage({ plan: oneUnit });
  const issue = await s.labelled();
  await s.job();
  for (let n = 0; n < 2; n += 1) {
    const id = await s.admin.comment(name, "ann", issue, "/quorum approve");
    expect(await s.job(schedule, { wrap: throughApp })).toBe("idle");
    expect(await s.reactions(`issues/comments/${id}`)).toEqual(["confused"]);
  }
  const said = (await s.admin.comments(name, issue)).join();
  expect(said.match(/an app posted your comment/gu)).toHaveLength(1);
  expect(s.events.map(({ kind }) => kind)).not.toContain("approved");
});

it("names a settings file that is not read, in the plan and for `config`", async () => {
  const s = await quickStage({ files: { ".github/quorum.YML": "budget: {runUsd: 2}\n" } });
  const issue = await s.labelled();
  await s.job();
  await s.pass(minute);
  await s.admin.comment(name, "ann", issue, "/quorum config");
  await s.job();
  const note = "`.github/quorum.YML` is not read";
  expect((await s.status(issue))?.body).toContain(note);
  const reply = (await s.admin.comments(name, issue)).find((one) => one.includes("All settings"));
  expect(reply).toContain(note);
});

it("keeps both answers to commands that waited for one job", async () => {
  const s = await quickStage();
  const issue = await s.admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await s.admin.comment(name, "ann", issue, "/quorum help stop");
  await s.admin.comment(name, "tom", issue, "/quorum ping");
  await s.pass(minute);
  await s.job(schedule);
  const replies = (await s.admin.comments(name, issue)).slice(2);
  expect(replies).toEqual([
    expect.stringContaining("Stops all"),
    expect.stringContaining("`tom` has triage"),
  ]);
});

it("does not repeat a command that got only reactions before its journal existed", async () => {
  const s = await jobStage();
  const issue = await s.labelled();
  await s.job();
  await s.pass(minute);
  await s.admin.comment(name, "ann", issue, "/quorum stop");
  await s.job();
  const before = await s.admin.comments(name, issue);
  s.git("update-ref", "-d", "refs/quorum/journal");
  await s.pass(minute);
  await s.job(schedule);
  expect(await s.admin.comments(name, issue)).toEqual(before);
});
