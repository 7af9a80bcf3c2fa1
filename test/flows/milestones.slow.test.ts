// A backlog in two milestones on the forge: the merge of the first, and a closed parent.
import { afterEach, expect, it } from "vitest";
import { tenIssues as plan } from "../features/milestones/story.ts";
import { closedBy, fileBacklog } from "./backlog.ts";
import { steadySandbox } from "./reviewing.ts";
import { name, settings, tearDown } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

/** Its parts are #1 to #7, and the fifth needs the fourth. */
async function inReview() {
  const files = { ".github/quorum.yml": `${settings}test: test\n` };
  const s = await virtualStage({ plan, sandbox: steadySandbox(), files });
  const { admin } = s.forge;
  const { parent, ...filed } = await fileBacklog(s.forge, Array(7).fill("ann"));
  await filed.attach();
  await filed.block(5, 4);
  await admin.labelIssue(name, "ann", parent, "quorum:auto");
  const open = async () => (await s.pulls()).filter(({ state }) => state === "open");
  await s.pass(minute);
  await s.within(60 * minute, () => s.run(parent).started.milestone !== undefined);
  await s.pass(20 * minute);
  const [first, ...others] = await open();
  expect([closedBy(first?.body), others]).toEqual([[1, 2, 3, 4], []]);
  return { s, admin, parent, open, first: first?.number ?? 0 };
}

it.each(["squash", "rebase", "merge"] as const)("goes on after a %s", async (method) => {
  const { s, admin, parent, open, first } = await inReview();
  await admin.mergePull(name, "ann", first, method);
  await s.within(60 * minute, () => s.run(parent).phase.kind === "review");
  const [second, ...others] = await open();
  expect([closedBy(second?.body), others]).toEqual([[parent, 5, 6, 7], []]);
  expect(second?.body).toContain(`**Milestone 2, after #${first}.**`);
  expect(second?.body).not.toContain("Left out");
  expect(s.logged).toEqual([]);
});

it("leaves the parent open if an issue of an earlier milestone stays open", async () => {
  const { s, admin, parent, open, first } = await inReview();
  await admin.editIssue(name, "ann", 2, {
    body: "Do something quite different, with other words.",
  });
  await admin.comment(name, "ann", first, "/quorum status");
  await s.within(30 * minute, async () => !closedBy((await open())[0]?.body).includes(2));
  await admin.mergePull(name, "ann", first, "squash");
  await s.within(60 * minute, () => s.run(parent).phase.kind === "review");
  expect(closedBy((await open())[0]?.body)).toEqual([5, 6, 7]);
});

it("stops both runs when the parent is closed, and resumes both", async () => {
  const { s, admin, parent, open } = await inReview();
  await admin.closeIssue(name, "ann", parent);
  await s.within(30 * minute, async () => (await open()).length === 0);
  expect(s.run(parent).phase.kind).toBe("stopped");
  await admin.reopenIssue(name, "ann", parent);
  await admin.comment(name, "ann", parent, "/quorum retry");
  await s.within(30 * minute, async () => (await open()).length === 1);
  expect(closedBy((await open())[0]?.body)).toEqual([1, 2, 3, 4]);
});

it.each([
  ["resumes", 0],
  ["starts over", 1],
])("%s after a milestone was closed, by the commands that its status names", async (_, way) => {
  const { s, admin, parent, open, first } = await inReview();
  await admin.closePull(name, "ann", first);
  await s.pass(10 * minute);
  const status = (await admin.comments(name, parent)).find((one) => one.includes("quorum:status"));
  const advice = status?.match(/[^.]*`\/quorum (?:retry|run)`[^.]*/gu)?.[way] ?? "";
  const place = Number(/#(\d+)/u.exec(advice)?.[1]);
  for (const command of advice.match(/\/quorum \w+/gu) ?? []) {
    await admin.comment(name, "ann", place, command);
    await s.pass(minute);
  }
  await s.pass(minute);
  if (way === 1) await admin.comment(name, "ann", parent, "/quorum approve");
  await s.within(90 * minute, async () => closedBy((await open())[0]?.body).length === 4);
  expect((await open())[0]?.number === first).toBe(way === 0);
});
