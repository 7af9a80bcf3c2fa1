// The App checks pull requests: who may ask, what is shown, what follows a commit, and fixes.
import { afterEach, expect, it } from "vitest";
import { emptyResult } from "../../src/features/check/model.ts";
import { checkTitle } from "../../src/features/check/report/result.ts";
import { phrases } from "../pins/phrases.ts";
import { checking, checksAll, probes, propose, push, reports } from "./checking.ts";
import { name, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

async function open(scene: Scene) {
  const s = await virtualStage(scene);
  const { admin } = s.forge;
  const shown = (head: string) => s.check(head, "quorum/check");
  return {
    ...s,
    admin,
    shown,
    /** The check's conclusion once Quorum has had its time. */
    conclusion: (head: string) => s.pass(minute).then(async () => (await shown(head))?.conclusion),
    async say(pull: number, text: string, as = "ann") {
      const id = await admin.comment(name, as, pull, text);
      await s.pass(minute);
      return await s.answer(pull, id);
    },
  };
}

it("checks on a command, comments only for a finding, and follows new commits", async () => {
  const { scene, changes } = checking();
  const s = await open(scene);
  const issue = await s.admin.createIssue(name, "ann", { title: "Slow", body: "Make it fast." });
  const base = await s.head("main");
  const { head, pull } = await propose(s.admin, "passed", { body: `Fixes #${issue}` });
  await s.admin.pushDirectory(name, { later: "x" }, "Later");
  expect(await s.say(pull, "/quorum check", "tom")).toContain("write access");
  expect(await s.say(issue, "/quorum check")).toContain(phrases.checkNeedsPull);
  expect(await s.shown(head)).toBeNull();

  expect(await s.say(pull, "/quorum check")).toBe("Done");
  expect(await s.conclusion(head)).toBe("success");
  expect(changes).toMatchObject([{ project: { base: { head: base } }, trustsManifests: true }]);
  expect(changes[0]?.description).toMatch(/Tidy up.*Make it fast/s);
  expect(await s.conclusion(await push(s.admin, "unjudged"))).toBe("action_required");
  expect(await reports(s.admin, pull)).toEqual([]);

  const bad = await push(s.admin, "regression");
  expect(await s.conclusion(bad)).toBe("failure");
  expect((await s.shown(bad))?.output.annotations_count).toBe(2);
  expect(await reports(s.admin, pull)).toEqual([expect.stringContaining("total([])")]);
  expect(await s.conclusion(await push(s.admin, "passed"))).toBe("success");
  expect(await reports(s.admin, pull)).toEqual([expect.stringContaining(checkTitle(emptyResult))]);

  for (const { id } of s.admin.deliveries().toReversed()) await s.admin.redeliver(id);
  await s.admin.setPermission(name, "ann", "read");
  expect(await s.conclusion(await push(s.admin, "fine"))).toBe("action_required");
  expect([changes.length, s.engine.live(), s.logged]).toEqual([4, [], []]);
});

it.each([
  ["Fixes #1", true],
  ["Closes GH-1", true],
  [`Resolves: (${name}#1)`, true],
  ["Fix high-1, unlike #1", false],
  ["Fixes other/library#1, unlike #1", false],
])("holds `%s` against the issue that it closes, or else itself", async (body, closes) => {
  const { scene, changes } = checking();
  const s = await open(scene);
  await s.admin.createIssue(name, "ann", { title: "Slow", body: "Make it fast." });
  await s.say((await propose(s.admin, "passed", { body })).pull, "/quorum check");
  expect(changes[0]?.issue).toContain(closes ? "Make it fast." : body);
});

it("hands a finding's probes to later commits, until no comparison needs them", async () => {
  const { scene, changes } = checking(checksAll);
  const s = await open(scene);
  await s.conclusion((await propose(s.admin, "regression")).head);
  for (const verdict of ["endless", "unjudged", "fixed", "passed"]) {
    await s.conclusion(await push(s.admin, verdict));
  }
  expect(changes.map((one) => one.probes)).toEqual([[], probes, probes, probes, []]);
});

it("stops the work on a commit that is replaced, stopped or closed", async () => {
  const { scene, jobs } = checking(checksAll);
  const s = await open(scene);
  const { head, pull } = await propose(s.admin, "endless");
  expect([await s.conclusion(head), jobs.running]).toEqual([null, 1]);
  const next = await push(s.admin, "endless");
  expect([await s.conclusion(head), jobs.running]).toEqual(["cancelled", 1]);
  await s.say(pull, "/quorum stop");
  expect([await s.conclusion(next), jobs.running]).toEqual(["cancelled", 0]);
  await s.forge.checksTab.rerun(
    { repository: name, sha: next, name: "quorum/check" },
    "ann",
    "run",
  );
  expect([await s.conclusion(next), jobs.running]).toEqual([null, 1]);
  await s.admin.closePull(name, "ann", pull);
  expect([await s.conclusion(next), jobs.running, s.engine.live()]).toEqual(["cancelled", 0, []]);
});

it("finds a maintainer's label without its webhook, and follows until it is removed", async () => {
  const s = await open({ ...checking().scene, faults: { delivery: () => ({ kind: "lost" }) } });
  const { head, pull } = await propose(s.admin, "difference");
  await s.admin.labelIssue(name, "ann", pull, "Quorum:Check");
  await s.pass(5 * minute);
  expect(await s.conclusion(head)).toBe("success");
  expect(await reports(s.admin, pull)).toHaveLength(1);
  await s.admin.unlabelIssue(name, "ann", pull, "quorum:check");
  const next = await push(s.admin, "passed");
  await s.pass(6 * minute);
  expect(await s.shown(next)).toBeNull();
});

it("runs nothing for a draft, a stranger's pull request or a triager's label", async () => {
  const { scene, changes } = checking(checksAll);
  const s = await open(scene);
  const draft = await propose(s.admin, "a", { draft: true });
  const strangers = await propose(s.admin, "b", { as: "eve", branch: "old" });
  expect(await s.conclusion(strangers.head)).toBe("action_required");
  expect(await s.shown(draft.head)).toBeNull();
  await s.admin.labelIssue(name, "tom", draft.pull, "quorum:check");
  expect([await s.conclusion(draft.head), changes]).toEqual(["action_required", []]);
});

it("checks each commit of a fork only on a command, with the base's settings", async () => {
  const { scene, changes } = checking(checksAll);
  const s = await open(scene);
  const files = { verdict: "regression", ".github/quorum.yml": "test: their own\n" };
  const pull = await s.admin.openForkPull(name, "eve", "Tidy up", files);
  const head = (await s.pulls())[0]?.head.sha ?? "";
  await s.admin.labelIssue(name, "ann", pull, "quorum:check");
  await s.admin.comment(name, "eve", pull, "/quorum check");
  expect([await s.conclusion(head), changes]).toEqual(["action_required", []]);
  await s.say(pull, "/quorum check");
  expect(await s.conclusion(head)).toBe("failure");
  expect(await s.say(pull, "/quorum fix")).toContain(phrases.noPushToFork);

  const next = await s.admin.pushToFork(name, "eve", pull, { more: "x" });
  expect(await s.conclusion(next)).toBe("action_required");
  expect(await reports(s.admin, pull)).toEqual([expect.stringContaining(phrases.forkNeedsCommand)]);
  expect(changes).toMatchObject([{ settings: { test: null }, trustsManifests: false }]);

  await s.say(pull, "/quorum check");
  await s.admin.mergePull(name, "ann", pull);
  expect(await s.say(pull, "/quorum fix")).toMatch(/^#2 .*`main`/u);
  expect(s.run(2).started.base.branch).toBe("main");
});

it("comments on a break that a fork's description asks for", async () => {
  const s = await open(checking().scene);
  const pull = await s.admin.openForkPull(name, "eve", "Tidy up", { verdict: "asked" });
  await s.say(pull, "/quorum check");
  expect(await reports(s.admin, pull)).toEqual([expect.stringContaining("total([])")]);
});

it("keeps a result when a stranger proposes the same commit", async () => {
  const s = await open(checking(checksAll).scene);
  const { head } = await propose(s.admin, "passed");
  expect(await s.conclusion(head)).toBe("success");
  await push(s.admin, "other", "other");
  await s.admin.openPull(name, "eve", { title: "Again", body: "", head: "feature", base: "other" });
  expect(await s.conclusion(head)).toBe("success");
});

it("says why a label started no check", async () => {
  const s = await open(checking("pulls: 7\n").scene);
  const { head, pull } = await propose(s.admin, "passed");
  await s.admin.labelIssue(name, "ann", pull, "quorum:check");
  expect(await s.conclusion(head)).toBe("action_required");
  expect((await s.shown(head))?.output.summary).toContain("quorum.yml");
});

it("follows no commit after a stop", async () => {
  const s = await open(checking().scene);
  const { pull } = await propose(s.admin, "endless");
  await s.say(pull, "/quorum check");
  await s.say(pull, "/quorum stop");
  for (const verdict of ["a", "b"])
    expect(await s.conclusion(await push(s.admin, verdict))).toBeUndefined();
});

it("does not pass beyond its budget, and continues when that is raised", async () => {
  const s = await open(checking(`${checksAll}budget: {runUsd: 0.000001}\n`).scene);
  const { head, pull } = await propose(s.admin, "passed");
  expect(await s.conclusion(head)).toBe("action_required");
  expect((await s.shown(head))?.output.summary).toContain("`/quorum budget 1`");
  await s.say(pull, "/quorum budget 1");
  expect([await s.conclusion(head), s.run(pull).spend.calls]).toEqual(["success", 2]);
});

it.each([
  ["at once if a person has to act", true, 1],
  ["after its retries", false, 10],
])("shows what is proved when the model fails: %s", async (_, lasting, tries) => {
  const { scene, changes } = checking(checksAll);
  const failure = { kind: "failed", because: "no credit", retryAfterMs: null, lasting } as const;
  const s = await open({ ...scene, model: { costMax: () => 1, sample: async () => failure } });
  const { head } = await propose(s.admin, "proved");
  await s.pass(15 * minute);
  expect([await s.conclusion(head), changes.length]).toEqual(["failure", tries]);
});

it("waits for tomorrow's budget, and says so", async () => {
  const s = await open(checking(`${checksAll}budget: {repositoryDayUsd: 0}\n`).scene);
  const { head, pull } = await propose(s.admin, "passed");
  expect([await s.conclusion(head), s.run(pull).spend.calls]).toEqual([null, 0]);
  expect((await s.shown(head))?.output.summary).toContain("00:00 UTC");
});

it("turns a finding into one run whose pull request goes into the checked branch", async () => {
  const s = await open(checking(checksAll).scene);
  const { pull } = await propose(s.admin, "regression");
  await s.pass(minute);
  expect(await s.say(pull, "/quorum fix 3")).toMatch(/ 3\b/u);
  expect(await s.issue(2)).toBeNull();
  expect(await s.say(pull, "/quorum fix 2")).toMatch(/^#2 .*`feature`/u);
  await s.within(10 * minute, () => s.run(2).phase.kind === "review");
  expect(s.run(2).started.issue.body).toMatch(
    new RegExp(`${phrases.fixAddsTests}.*mean\\(\\[\\]\\)`, "s"),
  );
  expect(s.run(2).started.issue.body).not.toContain("total(");
  expect(await s.say(pull, "/quorum fix 2")).toContain("`/quorum run auto anyway`");
  expect((await s.pulls()).map(({ base }) => base.ref)).toEqual(["main", "feature"]);
});

it("amends its own pull request for a finding, which its gate does not take for CI", async () => {
  const { scene } = checking(checksAll);
  const s = await open({ ...scene, files: { ...scene.files, verdict: "regression" } });
  await s.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
  await s.say(1, "/quorum run auto");
  await s.within(10 * minute, () => s.run(1).phase.kind === "review");
  const head = (await s.pulls())[0]?.head.sha ?? "";
  expect(await s.conclusion(head)).toBe("failure");
  await s.pass(20 * minute);
  expect((await s.check(head, "quorum/gate"))?.conclusion).toBe("success");
  const asked = s.events.length;
  expect(await s.say(2, "/quorum fix 1")).toBe("Done");
  expect(s.events.find((one) => one.kind === "fixRequested")?.text).toContain("total([])");
  await s.pass(minute);
  expect(s.events.slice(asked)).toContainEqual(
    expect.objectContaining({ gate: expect.objectContaining({ head, standing: "waiting" }) }),
  );
});

it.each([false, true])(
  "merges its own work where the check is required; queue: %s",
  async (mergeQueue) => {
    const policy = {
      rulesets: [
        { branches: ["main"], checks: ["quorum/check"], ...(mergeQueue && { mergeQueue }) },
      ],
    };
    const s = await open({ ...checking(`${checksAll}merge: {into: base}\n`).scene, policy });
    await s.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
    await s.say(1, "/quorum run auto");
    await s.within(20 * minute, async () => {
      if (await s.admin.mergeGroup(name, 2)) await s.admin.advanceQueue(name, 2);
      return s.run(1).phase.kind === "done";
    });
    expect(s.run(2).features.check?.result?.verdict).toBe("passed");
  },
);

it.each([
  [1, "api"],
  [300, undefined],
])("after %i files of one project, checks the project %s", async (count, project) => {
  const { scene } = checking("projects: {api: {path: api}, web: {path: web}}\n");
  const s = await open({ ...scene, files: { ...scene.files, "api/a.js": "", "web/a.js": "" } });
  // GitHub lists 300 files, so it would not show one of another project after those.
  const paths = Array.from({ length: count }, (_, n) => [`api/${n}.js`, ""] as const);
  const commit = { branch: "wide", message: "Wide" };
  await s.admin.pushCommit(name, "ann", commit, Object.fromEntries(paths));
  const pull = await s.admin.openPull(name, "ann", { head: "wide", base: "main", title: "Wide" });
  await s.say(pull, "/quorum check");
  const started = s.events.find((one) => one.kind === "started");
  expect([started?.issue.number, started?.project?.name]).toEqual([pull, project]);
});
