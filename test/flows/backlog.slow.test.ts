// Backlogs over the local GitHub: sub-issues and task lists, and what people do to them meanwhile.
import { afterEach, expect, it, onTestFinished } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { onGitHub } from "../../src/core/report/medium.ts";
import { testedSentences } from "../../src/core/report/evidence.ts";
import { proofIn } from "../../src/core/run/unit/terms.ts";
import { neededText } from "../../src/features/backlog/model.ts";
import { backlogPlan, deliveredBlocks } from "../../src/features/backlog/report.ts";
import { backlogForecastOf } from "../../src/features/cost-estimate/run/forecast.ts";
import { completeSample } from "../../src/adapters/answer-book/model.ts";
import type { Prompt } from "../../src/core/prompts/prompt.ts";
import { planningNotes } from "../../src/core/plan-edits/report.ts";
import { isolates, needsBubblewrap, opened } from "../adapters/sandbox/opened.ts";
import { replyTo } from "../cli/new-project.ts";
import { agents } from "../engine/agents/workplace.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { closedBy, fileBacklog, proposeFix } from "./backlog.ts";
import { expectIn, expectRefused, inPhase, isReady, shown } from "./held.ts";
import { edit } from "./scripted.ts";
import { modelOf, name, realTime, settings, stage, tearDown, type Scene } from "./stage.ts";

afterEach(tearDown);

/** The line that says why a part is left out. */
const rowOf = (text: string | null | undefined, part: string): string | undefined =>
  text?.split("\n").find((line) => line.startsWith("- ") && line.includes(`${part}: `));

/** Its parts are #1, #2 and so on. */
async function backlog(scene: Scene = {}, authors?: string[]) {
  const s = await stage({ plan: { units: [1, 2, 3, 4].map((n) => unit(`u${n}`)) }, ...scene });
  const [{ admin }, filed] = [s.forge, await fileBacklog(s.forge, authors)];
  const label = (text = "quorum:auto") => admin.labelIssue(name, "ann", filed.parent, text);
  async function final() {
    await shown(s, filed.parent, isReady);
    return (await s.pulls()).find(({ head }) => head.ref.startsWith(`quorum/${filed.parent}-`));
  }
  return { s, admin, label, final, ...filed };
}

/**
 * A backlog whose CI waits for `release`, and which has come as far as it can.
 * @param slow the part whose solvers wait too, so that no later one begins.
 */
async function heldBacklog(authors: string[], blocks?: [number, number], slow?: number) {
  const ci = Promise.withResolvers<{ conclusion: "success"; output: string }>();
  const [usual, waiting] = [modelOf(() => "right"), Promise.withResolvers<void>()];
  const sample: typeof usual.sample = async (prompt, ...rest) => {
    if (prompt.about.part === `Unit u${slow}` && prompt.about.task.role === "code") {
      waiting.resolve();
      await ci.promise;
    }
    return await usual.sample(prompt, ...rest);
  };
  const b = await backlog({ ci: () => ci.promise, model: { ...usual, sample } }, authors);
  await b.attach();
  if (blocks) await b.block(...blocks);
  await b.label();
  if (authors.includes("eve")) {
    await shown(b.s, b.parent, inPhase("approval"));
    const { run, by, at } = b.s.run(b.parent).started;
    await b.s.engine.tell(run, { kind: "approved", at, by });
  }
  if (slow !== 1) await until("a pull request", async () => (await b.s.pulls()).length > 0);
  const isLastParked = () => b.s.run(b.parent).units.at(-1)?.child?.view?.ahead?.isParked === true;
  await (slow ? waiting.promise : until("the last issue waits for its turn", isLastParked));
  return { ...b, release: () => ci.resolve({ conclusion: "success", output: "ok" }) };
}

it("works through sub-issues by their dependencies, into one final pull request", async () => {
  const files = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };
  const { s, parent, ...b } = await backlog({ files });
  await b.attach();
  await b.block(1, 2);
  await b.label();
  const final = await b.final();
  expect(closedBy(final?.body)).toEqual([parent, 2, 1, 3]);
  expect((await s.pulls()).map(({ title, base }) => [title, base.ref])).toEqual([
    ...[2, 1, 3].map((n) => [`Unit u${n}`, final?.head.ref]),
    ["All", "main"],
  ]);
  expect(await s.evidence(0)).toContain("The file says right");
  expect(await s.subIssues(parent)).toEqual([1, 2, 3]);
  // Each child run has seen its CI pass, so the parent does not wait for further checks.
  expect(s.events.filter((one) => one.kind === "pullPolled" && one.confirmAt)).toEqual([]);
  expect(s.logged).toEqual([]);

  const run = s.run(parent);
  const units = run.units.map((one, i) =>
    i < 2 ? one : { ...one, phase: { kind: "child" } as const },
  );
  const [first = 0, second = 0] = units.map(({ child }) => child?.view?.tokens);
  expect(backlogForecastOf({ ...run, units }, "tokens")?.median).toBe(1.5 * (first + second));
});

it("follows only a maintainer's edits and comments, and no part that is added later", async () => {
  const { s, admin, ...b } = await heldBacklog(["ann", "eve", "ann"], undefined, 1);
  await admin.editIssue(name, "eve", 2, { body: "Do something else." });
  await admin.editIssue(name, "ann", 3, { body: "Do it well." });
  await admin.comment(name, "eve", 3, "Delete it.");
  await admin.comment(name, "ann", 3, "Mind the spelling.");
  const added = await admin.createIssue(name, "eve", { title: "Unit u4" });
  await b.attach([added]);
  b.release();
  const body = (await b.final())?.body;
  expect(s.run(2).started.issue.body).toBe("Do it.");
  expect(s.run(3).started.issue).toMatchObject({
    body: "Do it well.",
    comments: [{ by: "ann", body: "Mind the spelling." }],
  });
  expect(closedBy(body)).toEqual([1, 3]);
  expect(s.run(b.parent).features.backlog?.lateChanges).toEqual({
    added: [`#${added}`],
    edited: [2],
  });
  expectIn(body, deliveredBlocks(s.run(b.parent)));
});

it("makes a request of a maintainer's edit to a part that waits for its turn", async () => {
  const { s, admin, ...b } = await heldBacklog(["ann", "ann"]);
  await admin.editIssue(name, "ann", 2, { body: "Do it well." });
  await until("the edit is read", () => s.run(2).messages?.[0]?.route !== undefined);
  b.release();
  await until("a corrector has the edit", () => s.run(2).units[0]?.attempt === 2);
  expect(s.run(2).messages).toMatchObject([{ source: "issueEdit", route: "round" }]);
});

it("goes on without a part that is closed during its work, or has got its own run", async () => {
  const { s, admin, ...b } = await heldBacklog(["ann", "ann", "ann", "ann"], [2, 1], 2);
  await admin.labelIssue(name, "ann", 3, "quorum");
  await shown(s, 3, inPhase("approval"));
  await b.abandon(1);
  await s.told(b.parent, /#1: .*not planned/u);
  b.release();
  const body = (await b.final())?.body;
  expect(closedBy(body)).toEqual([4]);
  expect(rowOf(body, "#2")).toContain(neededText(1));
  expect(rowOf(body, "#3")).toContain(phrases.partHasOwnRun);
  expect((await s.pulls())[0]).toMatchObject({ state: "closed", merged_at: null });
});

it("asks before a stranger's part, and again if that was edited before the approval", async () => {
  const { s, admin, parent, ...b } = await backlog(realTime, ["ann", "eve", "ann"]);
  await b.attach();
  await b.label();
  const { run, status } = await shown(s, parent, inPhase("approval"));
  const outsiders = run.started.backlog?.issues.map(({ outsider }) => outsider?.login);
  expect(outsiders).toEqual([undefined, "eve", undefined]);
  expectIn(status, backlogPlan(run));
  expect(await s.command("ann", parent, "/quorum drop #3")).toBe("Done");
  await admin.editIssue(name, "eve", 2, { title: "Another" });
  expectRefused(s, await s.command("ann", parent, "/quorum approve"));
  expect(rowOf(await s.told(parent, "#2 Another"), "#3")).toMatch(/\bann\b/u);
  expect(s.run(parent).started.backlog?.leftOut).toMatchObject([{ part: 3, standing: "dropped" }]);
  expect(await s.command("ann", parent, "/quorum approve")).toBe("Done");
});

it("keeps its plan after a comment on a stranger's part, not after an undone edit", async () => {
  const { s, admin, parent, ...b } = await backlog(realTime, ["ann", "eve"]);
  await b.attach();
  await b.label();
  await shown(s, parent, inPhase("approval"));
  for (const body of ["Other.", "Do it."]) await admin.editIssue(name, "eve", 2, { body });
  const editedAt = Date.now();
  expectRefused(s, await s.command("ann", parent, "/quorum approve"));
  expect(s.events.map(({ kind }) => kind)).toContain("backlogReplaced");
  const { run, status } = await shown(s, parent, inPhase("approval"));
  expectIn(status, planningNotes(run));
  await until("GitHub's next second", () => Date.now() > editedAt + 1000);
  await admin.comment(name, "eve", 2, "Any news?");
  await admin.labelIssue(name, "tom", 2, "bug");
  expect(await s.command("ann", parent, "/quorum approve")).toBe("Done");
});

it("finds parts at the approval", async () => {
  const { s, parent, ...b } = await backlog(realTime);
  await b.label("quorum");
  await shown(s, parent, inPhase("approval"));
  await b.attach();
  const reply = await s.command("ann", parent, "/quorum approve");
  expectRefused(s, reply);
  expect("backlog" in s.run(parent).started).toBe(true);
});

it("plans no part whose completed blocker has not landed", async () => {
  const { s, admin, ...b } = await backlog({}, ["eve", "ann", "ann", "ann", "ann", "ann"]);
  await b.attach([1, 4, 5, 6]);
  for (const n of [1, 2, 3]) await b.block(n + 3, n);
  await admin.closeIssue(name, "eve", 1);
  await proposeFix(s.forge, 2);
  await admin.closeIssue(name, "ann", 2);
  await admin.mergePull(name, "ann", await proposeFix(s.forge, 3));
  await b.label("quorum");
  const plan = await s.told(b.parent, "- #6 Unit u6");
  for (const n of [1, 2]) expectIn(rowOf(plan, `#${n + 3}`), [`#${n}`, phrases.blockerUnlanded]);
});

it.each([
  ["eve", false],
  ["ann", true],
])("works on what needs a part that %s closed: %s", async (closer, goesOn) => {
  const { s, admin, ...b } = await heldBacklog(["ann", "eve", "ann"], [3, 2]);
  await admin.closeIssue(name, closer, 2);
  b.release();
  expect(closedBy((await b.final())?.body)).toEqual(goesOn ? [b.parent, 1, 3] : [1]);
  expect(s.logged).toEqual([]);
});

it("puts a part after its own sub-issues, and leaves out one with a blocker outside", async () => {
  const { s, parent, ...b } = await backlog({}, ["ann", "ann", "ann", "ann"]);
  await b.attach([1, 3]);
  await b.attach([2], 1);
  await b.block(3, 4);
  await b.label("quorum");
  const plan = await s.told(parent, /- #2 Unit u2\n- #1 Unit u1 .*#2/u);
  expectIn(rowOf(plan, "#3"), ["#4", phrases.blockerOutside]);
});

it("reads a task list on a server without sub-issues, and says what it leaves out", async () => {
  const { s, admin, parent, ...b } = await backlog({
    wrap: (send) => async (url, init) =>
      typeof url === "string" && /sub_issues|blocked_by/u.test(url)
        ? Response.json({ message: "Not Found" }, { status: 404 })
        : await send(url, init),
  });
  const tasks = ["#3", "#2", "#1", "other/place#5", "#99", "Announce it"];
  await admin.editIssue(name, "ann", parent, { body: `- [ ] ${tasks.join("\n- [ ] ")}` });
  await b.abandon(2);
  await b.label("quorum");
  const plan = await s.told(parent, "- #3 Unit u3\n- #1 Unit u1");
  expect(rowOf(plan, "#2")).toContain("not planned");
  expect(rowOf(plan, "5")).toContain(phrases.partElsewhere);
  expect(rowOf(plan, "#99")).toContain(phrases.partGone);
  expect(rowOf(plan, "Announce it")).toContain(phrases.partIsNoIssue);
});

it("names a cycle, and starts nothing", async () => {
  const { s, parent, ...b } = await backlog();
  await b.attach([1]);
  await b.attach([2], 1);
  await b.block(2, 1);
  await b.label();
  await until("a reply", async () => (await s.comments(parent)).length > 0);
  expect((await s.comments(parent))[0]?.body).toMatch(/#2\b.*#1\b.*#2\b/u);
  expect(s.events).toEqual([]);
});

it("takes no sub-issue of an earlier run for a part", async () => {
  const { s, parent, ...b } = await backlog({}, []);
  await b.label("quorum");
  await shown(s, parent, inPhase("approval"));
  const { repository, issue, at: since } = s.run(parent).started;
  const [github, marker] = [
    repository && s.edge.repository(repository),
    "<!-- quorum:child u1 -->",
  ];
  await github?.openIssue({ title: "Part", body: marker, marker, since, parent });
  expect(await s.subIssues(parent)).toHaveLength(1);
  expect(await github?.backlog?.list(issue)).toEqual({ issues: [], leftOut: [] });
});

const ofProject = /^(?:starter|public|interface):.*\n/gmu;

/** The second issue adds `again` in a file of its own. */
function projectReply(prompt: Prompt): string {
  const text = replyTo(prompt).replace(/must: It is easy[^]*/u, "");
  if (prompt.about.part !== "Unit u2") return text;
  return text
    .replace(ofProject, "")
    .replace(/\n<<<<<<<[^]*=======\n([^]*)>>>>>>> new/u, " new\n```\n$1```")
    .replace(/twice|index/gu, "again");
}

const withoutTests = {
  "package.json": '{"type": "module", "scripts": {"test": "node --test"}}',
  "src/index.js": "export {};\n",
};

it.skipIf(!isolates).each(["code", "tests"])(
  `builds on the first %s, which its first issue brings, and follows the base${needsBubblewrap}`,
  async (first) => {
    const sandbox = await opened();
    onTestFinished(() => sandbox.end());
    const prompts: string[] = [];
    const sample = async (one: Prompt) => {
      prompts.push(one.user);
      return completeSample(
        one,
        first === "code" ? projectReply(one) : projectReply(one).replace(ofProject, ""),
      );
    };
    const files = {
      ...(first === "tests" && withoutTests),
      ".github/quorum.yml": "vote: {scripts: 0, testAuthors: 1}\nlimits: {testRuns: 1}",
    };
    const scene = { sandbox, agents, model: { sample, costMax: () => 0 }, files };
    const { s, admin, parent, ...b } = await backlog({ ...scene, bare: true }, ["ann", "ann"]);
    for (const n of b.parts)
      await admin.editIssue(name, "ann", n, { body: "It doubles a number." });
    await b.attach();
    await b.label();
    const body = (await b.final())?.body;
    expect(closedBy(body)).toEqual([parent, 1, 2]);
    expect(body?.includes(".github/workflows/test.yml")).toBe(first === "code");
    const { tests, red = [] } = proofIn(s.run(parent), undefined) ?? {};
    expect(tests).toBeGreaterThan(1);
    expect(red).toEqual([]);
    expectIn(body, testedSentences(s.run(parent), undefined, onGitHub));
    expect(prompts.filter((one) => !one.includes("Keep it small."))).toEqual([]);
    await admin.pushDirectory(name, { "NOTES.md": "Notes\n" }, "Add notes");
    await until("an update", () => s.events.some(({ kind }) => kind === "finalVerified"));
    expect(s.events.find(({ kind }) => kind === "finalVerified")).toMatchObject({
      verdict: "passed",
    });
  },
  240_000,
);

it.skipIf(!isolates)(
  `keeps an issue's new export through a conflict with the base${needsBubblewrap}`,
  async () => {
    const sandbox = await opened();
    onTestFinished(() => sandbox.end());
    const manifest = (main: string) => ({
      "package.json": `{\n"name": "own",\n"main": "${main}",\n${withoutTests["package.json"].slice(1)}`,
    });
    const exporting = edit("package.json", '"own",', '"own", "exports": {"./*": "./src/*"},');
    let hasConflict = false;
    const sample = async (one: Prompt) => {
      const text = projectReply(one).replace(ofProject, "").replace("../src/", "own/");
      const corrects = hasConflict && ["code", "examine"].includes(one.about.task.role);
      if (corrects && !one.turns?.length) return completeSample(one, `ANSWER\n${exporting}`);
      const withExport = `ANSWER\nneeds file: package.json, for the export\n${exporting}${text}`;
      return completeSample(one, text.startsWith("@@ src/index.js") ? withExport : text);
    };
    const files = {
      ...withoutTests,
      ...manifest("a.js"),
      ".github/quorum.yml": "vote: {scripts: 0, testAuthors: 1}\nlimits: {testRuns: 1}",
    };
    const scene = { sandbox, agents, model: { sample, costMax: () => 0 }, files };
    const { s, admin, parent, ...b } = await backlog({ ...scene, bare: true }, ["ann", "ann"]);
    for (const n of b.parts)
      await admin.editIssue(name, "ann", n, { body: "It doubles a number." });
    await b.attach();
    await b.label();
    const body = (await b.final())?.body;
    expect(closedBy(body)).toEqual([parent, 1, 2]);
    expect(body).toContain("`manifest`");
    hasConflict = true;
    const earlier = s.events.length;
    await admin.pushDirectory(name, manifest("b.js"), "Change the entry");
    const verified = () => s.events.slice(earlier).find(({ kind }) => kind === "verified");
    await until("the correction is verified", () => verified() !== undefined);
    expect(verified()).toMatchObject({ verdict: "passed", tests: 2 });
  },
);
