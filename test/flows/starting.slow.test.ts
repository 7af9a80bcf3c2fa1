// Which labels start a run, and what Quorum asks or refuses before it starts one.
import { afterEach, expect, it } from "vitest";
import { name, settings, tearDown } from "./stage.ts";
import { talk } from "./talk.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const holding = (text: string) => [expect.stringContaining(text)];
const withTrigger = (yaml: string) => ({
  files: { ".github/quorum.yml": `${settings}trigger: ${yaml}\n` },
});

it("a label in any letter case starts one run, stops it, and can be added again", async () => {
  const s = await talk();
  const issue = await s.reach("Quorum", "approval");
  await s.pass(6 * minute);
  await s.admin.unlabelIssue(name, "ann", issue, "Quorum");
  await s.pass(5000);
  expect([s.count("started"), s.run(issue).phase.kind]).toEqual([1, "stopped"]);
  await s.admin.labelIssue(name, "ann", issue, "QUORUM:Auto");
  await s.within(10 * minute, () => s.run(issue).phase.kind === "review");
  expect([s.count("started"), s.count("approved"), await s.replies(issue)]).toEqual([2, 0, []]);
});

it("a bot's label is answered once, and a listed bot's run waits for approval", async () => {
  const s = await talk(withTrigger("{bots: [Listed]}"));
  for (const slug of ["other", "listed"]) {
    const hook = { webhookUrl: null, webhookSecret: "" };
    await s.admin.createApp({ slug, permissions: {}, events: [], ...hook });
  }
  const issue = await s.file();
  const label = async (as: string): Promise<void> => {
    await s.admin.unlabelIssue(name, as, issue, "quorum:auto");
    await s.admin.labelIssue(name, as, issue, "quorum:auto");
    await s.pass(minute);
  };
  for (let n = 0; n < 3; n += 1) await label("other[bot]");
  expect(await s.admin.comments(name, issue)).toEqual([
    expect.stringMatching(/`other`.*`\/quorum run`/u),
  ]);
  expect(s.count("started")).toBe(0);
  await label("listed[bot]");
  expect(s.run(issue).phase.kind).toBe("approval");
  await s.say(issue, "/quorum stop");
  await label("listed[bot]");
  expect(s.count("started")).toBe(1);
});

it("a template's label starts a run only for an author with write access", async () => {
  const s = await talk();
  const draft = { title: "Do it", body: "Please.", labels: ["quorum"], isFromTemplate: true };
  const theirs = await s.admin.createIssue(name, "eve", draft);
  const ours = await s.admin.createIssue(name, "ann", draft);
  await s.pass(minute);
  expect(await s.replies(theirs)).toEqual([expect.stringMatching(/`quorum`.*`\/quorum run`/u)]);
  expect([s.count("started"), s.run(ours).phase.kind]).toEqual([1, "approval"]);
});

it("asks before a second run for an issue whose pull request is open", async () => {
  const s = await talk();
  const issue = await s.reach("quorum:auto", "review");
  const { started, final } = s.run(issue);
  // Without its keyword, only the branch ties it to the issue.
  await s.admin.editIssue(name, "ann", final.number ?? 0, { body: "Reworded." });
  await s.say(issue, "/quorum run auto");
  const [question] = await s.replies(issue);
  expect(question).toMatch(new RegExp(`\\(#${final.number}\\).*\`/quorum run auto anyway\``));
  expect(s.count("started")).toBe(1);
  expect(await s.say(issue, "/quorum run auto anyway")).toEqual(["eyes", "+1"]);
  await s.within(10 * minute, () => s.run(issue).phase.kind === "review");
  await s.pass(2 * minute);
  expect(s.engine.read(started.run)?.phase.kind).toBe("failed");
  expect(s.engine.live().map((run) => run.started.run)).toEqual([s.run(issue).started.run]);
  expect((await s.pulls()).map(({ state }) => state)).toEqual(["open", "open"]);
});

it("asks while somebody's pull request would close the issue, and not afterwards", async () => {
  const s = await talk();
  const issue = await s.file();
  await s.admin.pushCommit(name, "ann", { branch: "mine", message: "Do it" }, { a: "a" });
  const draft = { title: "Do it", body: `Closes #${issue}`, head: "mine", base: "main" };
  const pull = await s.admin.openPull(name, "ann", draft);
  await s.admin.labelIssue(name, "ann", issue, "quorum");
  await s.pass(minute);
  expect([s.count("started"), await s.replies(issue)]).toEqual([0, holding(`(#${pull})`)]);
  await s.admin.closePull(name, "ann", pull);
  await s.say(issue, "/quorum run");
  expect(s.count("started")).toBe(1);
});

it("starts no more runs than may work at once, even for labels of the same moment", async () => {
  const ci = { ".github/workflows/ci.yml": "on: pull_request\njobs: {}\n" };
  const s = await talk({ files: { ...withTrigger("{runsAtOnceMax: 1}").files, ...ci } });
  const issues = [await s.file(), await s.file()];
  await Promise.all(issues.map((one) => s.admin.labelIssue(name, "ann", one, "quorum:auto")));
  await s.pass(minute);
  const working = s.engine.live().map((run) => run.started.issue.number);
  const other = issues.find((one) => !working.includes(one)) ?? 0;
  expect([working.length, await s.replies(other)]).toEqual([1, holding("runsAtOnceMax")]);
  await s.say(working[0] ?? 0, "/quorum stop");
  expect(await s.say(other, "/quorum run")).toEqual(["eyes", "+1"]);
});

it("limits the runs that one person starts in an hour, ended ones included", async () => {
  const s = await talk(withTrigger("{runsPerPersonHourMax: 2}"));
  const issue = await s.file();
  for (let n = 0; n < 3; n += 1) await s.say(issue, `/quorum run\n/quorum stop`);
  expect([s.count("started"), await s.replies(issue)]).toEqual([2, holding("60 min")]);
  expect(await s.say(issue, "/quorum run\n/quorum stop", "octo")).toEqual(["eyes", "+1"]);
  await s.pass(60 * minute);
  expect(await s.say(issue, "/quorum run")).toEqual(["eyes", "+1"]);
});
