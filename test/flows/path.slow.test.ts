// The main path over the local GitHub: a labelled issue becomes voted, verified, merged units.
import { afterEach, describe, expect, it } from "vitest";
import { asksOf, headlineOf } from "../../src/core/report/headline.ts";
import { unitTable } from "../../src/core/report/unit-table.ts";
import type { EventOf } from "../../src/core/run/event.ts";
import { runBranch } from "../../src/core/run/names.ts";
import { approvalProblem } from "../../src/features/new-packages/report.ts";
import { until } from "../until.ts";
import { done } from "./held.ts";
import { readyMark } from "./reader.ts";
import { alwaysVoting, name, settings, stage, tearDown, twoUnits, type Stage } from "./stage.ts";
import { talk } from "./talk.ts";

afterEach(tearDown);

/** One comment, edited in place: table, graph, votes, CI and pull requests. */
async function followed(s: Stage, issue: number): Promise<void> {
  const later = async () => (await s.comments(issue)).slice(1).map((one) => one.body);
  await until("a review is asked for", async () => (await later()).join().includes(readyMark));
  const run = s.run(issue);
  const body = await s.told(issue, `${headlineOf(run).state} ·`);
  const comment = await s.status(issue);
  expect(comment?.user.login).toBe("quorum[bot]");
  expect(body).toContain(unitTable(run, 8000));
  expect(body).toContain("| u1 | Unit u1 |  | merged | 2–0 | green | #2 |");
  expect(body).toContain("| u2 | Unit u2 | u1 | merged | 2–0 | green | #3 |");
  expect(body).toMatch(/```mermaid\ngraph LR\nn0\["u1 Unit u1"\]:::merged\n.*\nn0 --> n1\n/);
  const ask = asksOf(run)[0]?.ask;
  expect(ask).toContain("#4");
  expect(body).toContain(ask);
  const edits = s.events.filter((e): e is EventOf<"published"> => e.kind === "published");
  expect(edits.length).toBeGreaterThan(1);
  expect(new Set(edits.map((event) => event.comment))).toEqual(new Set([comment?.id]));
  expect(await later()).toEqual([expect.stringContaining("#4 ")]);
}

describe("an issue labelled quorum:auto", () => {
  it("becomes units merged by the gate and a final pull request, told in one comment", async () => {
    const s = await stage({ files: { ".github/quorum.yml": alwaysVoting } });
    const main = await s.head("main");
    const issue = await s.labelled();
    await done(s, issue);
    const line = runBranch(s.run(issue).started);
    const [first, second, final, ...more] = await s.pulls();
    if (!first || !second || !final) throw new Error("three pull requests");
    expect(more).toEqual([]);
    for (const [pull, id] of [
      [first, "u1"],
      [second, "u2"],
    ] as const) {
      expect(pull).toMatchObject({ title: `${id}: Unit ${id}`, base: { ref: line } });
      expect(pull.user.login).toBe("quorum[bot]");
      expect(pull.merged_at).not.toBeNull();
      expect(pull.body).toContain(` #${issue}.`);
      expect(pull.body).not.toMatch(/\b(fix|close|resolve)[sd]?\b.{0,3}#/i);
      expect(await s.check(pull.head.sha, "quorum/gate")).toMatchObject({
        conclusion: "success",
        app: { slug: "quorum" },
        // The last unit's head is the final pull request's too.
        output: {
          text: expect.stringContaining(pull === first ? " 2–0 " : "| u2 |"),
          title: expect.stringMatching(pull === first ? / 3 .* 2–0/u : /^Passed: 2 conditions/u),
        },
      });
    }
    expect(final).toMatchObject({ state: "open", draft: false, base: { ref: "main" } });
    expect(final.head.ref).toBe(line);
    expect(final.body).toContain(`Fixes #${issue}.`);
    expect(await s.head("main")).toBe(main);
    const merges = s.events.filter((event) => event.kind === "merged");
    expect(merges.map((event) => event.unit)).toEqual([0, 1]);
    expect(s.logged).toEqual([]);
    await followed(s, issue);
  });

  it("is worked beside others in the same repository, each on a line of its own", async () => {
    const s = await stage();
    const issues = await Promise.all([s.labelled(), s.labelled()]);
    for (const issue of issues) await done(s, issue);
    const pulls = await s.pulls();
    const lines = issues.map((issue) => runBranch(s.run(issue).started));
    expect(new Set(lines).size).toBe(2);
    for (const line of lines) {
      expect(pulls.filter((one) => one.base.ref === line)).toHaveLength(2);
      expect(pulls.filter((one) => one.head.ref === line)).toHaveLength(1);
    }
    for (const issue of issues) {
      const final = pulls.find((one) => one.body?.includes(`Fixes #${issue}.`));
      expect(final?.head.ref).toBe(runBranch(s.run(issue).started));
    }
  });
});

describe("an issue labelled quorum", () => {
  it("shows its plan and opens nothing before somebody who may write approves it", async () => {
    const s = await talk({ plan: twoUnits });
    const issue = await s.reach("quorum", "approval");
    const body = await s.told(issue, "`/quorum approve`");
    expect(body).toMatch(/Unit u2.*u1/);
    expect(await s.command("tom", issue, "/quorum approve")).toContain("write access");
    expect(await s.command("ann", issue, "/quorum approve it")).toContain(
      approvalProblem(s.run(issue), ["it"]),
    );
    expect(s.run(issue).phase.kind).toBe("approval");
    expect(await s.pulls()).toEqual([]);
    expect(await s.head(runBranch(s.run(issue).started))).toBeNull();
    expect(await s.command("ann", issue, "/quorum approve")).toMatch(/^Done/);
    await s.reaches(issue, "review");
  });
});

describe("units that merge into the base", () => {
  it("go there one by one, without a line and without a final pull request", async () => {
    const into = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };
    const s = await talk({ plan: twoUnits, files: into });
    const issue = await s.reach("quorum:auto", "approval");
    await s.told(issue, "/quorum approve");
    await s.forge.admin.comment(name, "ann", issue, "/quorum approve");
    await s.reaches(issue, "done");
    const pulls = await s.pulls();
    expect(pulls.map((one) => one.base.ref)).toEqual(["main", "main"]);
    expect(pulls.every((one) => one.merged_at !== null)).toBe(true);
    expect(await s.head(runBranch(s.run(issue).started))).toBeNull();
    expect(await s.head("main")).toBe(s.run(issue).branch.head);
  });
});

describe("bots", () => {
  it("start nothing and command nothing, whether it is Quorum's own or another one", async () => {
    const s = await stage();
    const { admin } = s.forge;
    const hook = { webhookUrl: null, webhookSecret: "" };
    await admin.createApp({ slug: "helper", permissions: {}, events: [], ...hook });
    await admin.setPermission(name, "helper[bot]", "admin");
    const issue = await admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
    for (const bot of ["helper[bot]", "quorum[bot]"]) {
      await admin.labelIssue(name, bot, issue, "quorum:auto");
      await admin.comment(name, bot, issue, "/quorum run auto");
      await admin.unlabelIssue(name, bot, issue, "quorum:auto");
    }
    await admin.settled();
    await s.command("ann", issue, "/quorum help");
    expect(() => s.run(issue)).toThrow("no run");
  });
});
