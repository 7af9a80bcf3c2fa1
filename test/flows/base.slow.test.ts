// Runs on another branch than the default one, chosen by a line, a label or the settings.
import { afterEach, expect, it } from "vitest";
import { contradictionText, suggestionText } from "../../src/core/report/choices.ts";
import { targetMarkdown } from "../../src/core/report/run-conditions.ts";
import { jobStage } from "../adapters/github/action/stage.ts";
import { phrases } from "../pins/phrases.ts";
import { expectIn, oneUnit } from "./held.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const release = "release/1.x";
const branching = { branch: release, message: "Release" };
const withSettings = (more: string) => ({ ".github/quorum.yml": settings + more });

async function released(scene: Scene = {}, files: Record<string, string> = {}) {
  const s = await virtualStage({ plan: oneUnit, ...scene });
  const { admin } = s.forge;
  const head = await admin.pushCommit(name, "ann", branching, { "OLD.md": "old\n", ...files });
  /** @returns the issue, once Quorum has commented on it. */
  async function ask(body: string, labels: readonly string[] = [], as = "ann", by = as) {
    const issue = await admin.createIssue(name, as, { title: "Do it", body });
    if (labels.length > 0) await admin.labelIssue(name, by, issue, ...labels);
    await admin.labelIssue(name, "ann", issue, "quorum:auto");
    await s.within(minute, async () => (await s.comments(issue)).length > 0);
    return issue;
  }
  const said = async (issue: number) => (await s.comments(issue)).map(({ body }) => body).join();
  const into = async (base: string) => (await s.pulls()).filter((one) => one.base.ref === base);
  return { ...s, admin, releaseHead: head, ask, said, into };
}

it("works on the branch that a line, a label or the settings name, and says why", async () => {
  const s = await released({ files: withSettings("base: develop\n") });
  await s.admin.pushCommit(name, "ann", { branch: "develop", message: "Next" }, { "NEW.md": "n" });
  const line = await s.ask("Do it.\n\n**Base branch:** `release/1.x`");
  const label = await s.ask("Do it.", ["Base:main"]);
  const neither = await s.ask("Do it.");
  await s.within(10 * minute, async () => (await s.pulls()).length === 3);
  for (const [issue, branch, by] of [
    [line, release, "line"],
    [label, "main", "label"],
    [neither, "develop", "settings"],
  ] as const) {
    expect(s.run(issue).started).toMatchObject({ base: { branch }, baseChoice: { by } });
    expectIn(await s.said(issue), targetMarkdown(s.run(issue)));
    const [pull] = await s.into(branch);
    expect(pull?.body).toContain(`Fixes #${issue}.`);
    expect((await s.files(pull?.head.sha ?? "")).includes("OLD.md")).toBe(branch === release);
  }
});

it("takes rules and workflows from the base, and settings from the default branch", async () => {
  const s = await released(
    { policy: { rulesets: [{ branches: [release], checks: ["test"] }] } },
    {
      ".github/quorum.yml": "budget: {runUsd: 999}\n",
      ".github/workflows/ci.yml": `on: {pull_request: {branches: ["release/*"]}}\njobs: {}\n`,
    },
  );
  expect(s.run(await s.ask("Base: release/1.x")).started).toMatchObject({
    base: { branch: release, head: s.releaseHead },
    config: { budget: { runUsd: 20 } },
    ciRoute: "final",
    rules: { base: { checks: ["test"] } },
  });
});

it("refuses contradictions, unknown branches and its own, and names the nearest", async () => {
  const s = await released();
  await s.admin.pushCommit(name, "ann", { branch: "quorum/9-abcd", message: "Own" }, { a: "a" });
  const contradiction = contradictionText("base", [
    { by: "line", value: "main" },
    { by: "label", value: release, label: `base:${release}` },
  ]);
  for (const [body, labels, ...words] of [
    ["Base: main", ["base:release/1.x"], contradiction],
    ["Base: relase/1.x", [], phrases.baseUnknown, suggestionText(release)],
    ["Base: release/next", [], phrases.baseUnknown],
    ["Base branch: hotfix", [], phrases.baseUnknown],
    ["Do it.", ["base:1.x"], suggestionText(release)],
    ["Base branch: ../../tags/v1", [], phrases.baseUnknown],
    ["Base: quorum/9-abcd", [], phrases.baseIsOwnBranch],
  ] as const) {
    expectIn(await s.said(await s.ask(body, labels)), words);
  }
  expect(s.events).toEqual([]);
  expect(s.sent().join()).not.toContain("tags");
});

it("merges into a branch that was chosen without write access only after approval", async () => {
  const s = await released({ files: withSettings("merge: {into: base}\n") });
  const byAuthor = await s.ask("Base: release/1.x", [], "eve");
  const byTriage = await s.ask("Do it.", ["base:release/1.x"], "ann", "tom");
  await s.pass(5 * minute);
  expect([byAuthor, byTriage].map((n) => s.run(n).phase.kind)).toEqual(["approval", "approval"]);
  expect(s.run(byTriage).started.baseChoice).toMatchObject({ by: "label", needsApproval: true });
  expectIn(await s.said(byTriage), targetMarkdown(s.run(byTriage)));
  expect(await s.head(release)).toBe(s.releaseHead);

  const byWriter = await s.ask("Do it.", ["base:release/1.x"]);
  await s.within(10 * minute, () => s.run(byWriter).merged === 1);
  expect(await s.head(release)).not.toBe(s.releaseHead);
});

it("follows a renamed base, and keeps it when the default branch is renamed", async () => {
  const s = await released({ files: withSettings("approval: always\n") });
  const issue = await s.ask("Base: release/1.x");
  await s.admin.renameDefaultBranch(name, "trunk");
  await s.pass(6 * minute);
  expect(s.run(issue).started.base.branch).toBe(release);

  await s.admin.renameBranch(name, release, "lts/1");
  await s.admin.comment(name, "ann", issue, "/quorum approve");
  await s.within(10 * minute, async () => (await s.into("lts/1")).length === 1);
  expect(await s.pulls()).toHaveLength(1);
});

it("reads the base from a label in the Action, also when its event was dropped", async () => {
  const s = await jobStage({ plan: oneUnit });
  await s.admin.pushCommit(name, "ann", branching, { "OLD.md": "old\n" });
  const issue = await s.labelled("quorum:auto");
  await s.admin.labelIssue(name, "ann", issue, "base:release/1.x");
  await s.job();
  expect(await s.pulls()).toMatchObject([{ base: { ref: release } }]);
});

it("starts on the usual base where a line is about something else", async () => {
  const s = await released();
  for (const [body, word] of [
    ["Base: 10\nBase: 16\nProject: parser", "10"],
    ["### Base\n\nalpine\n\n### Project\n\nparser", "alpine"],
    ["Target branch: whichever you like", "whichever"],
  ] as const) {
    const issue = await s.ask(body);
    expect(s.run(issue).started).toMatchObject({
      base: { branch: "main" },
      baseChoice: { by: "default", ignored: word },
    });
    expectIn(await s.said(issue), targetMarkdown(s.run(issue)));
  }
  expect(s.run(await s.ask("Base: 10\nBase: release/1.x")).started.base.branch).toBe(release);
});

it("makes a new brief after an edit of a project line that chooses nothing", async () => {
  const s = await released({ files: withSettings("approval: always\n") });
  const issue = await s.ask("Project: parser");
  await s.admin.editIssue(name, "ann", issue, { body: "Project: lexer" });
  await s.pass(minute);
  expect(s.run(issue).started.issue.body).toBe("Project: lexer");
});
