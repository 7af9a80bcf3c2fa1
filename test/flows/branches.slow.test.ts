// Branches that vanish or move under a run on the local GitHub, and CI that is red, late or absent.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import type { CiJob, CiResult } from "../../lab/forge/forge.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { whyInapplicable } from "../../src/core/report/command-replies.ts";
import { hasStoodInRedCi } from "../../src/core/run/unit/state.ts";
import { runBranch } from "../../src/core/run/names.ts";
import { planOf, stateOf } from "../core/run/facts.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { done, firstMerged, held, inPhase, isUnitBlocked, oneUnit, phase, shown } from "./held.ts";
import { name, settings, stage, tearDown } from "./stage.ts";

afterEach(tearDown);

// Git dates commits by the second: within one, the same change is the same commit again, and GitHub
// lets its pull request be reopened.
const anotherSecond = () => {
  const second = () => Math.floor(Date.now() / 1000);
  const from = second();
  return until("another second begins", () => second() > from);
};

describe("a branch that somebody deleted", () => {
  it("of a unit is pushed again by a retry, as another pull request", async () => {
    const { s, issue, pull, admin, release } = await held();
    await admin.deleteBranch(name, "ann", pull.head.ref);
    const { status } = await shown(s, issue, isUnitBlocked);
    expect(s.events.findLast(({ kind }) => kind === "displaced")).toMatchObject({
      because: "branch gone",
      detail: expect.stringContaining(pull.head.ref),
    });
    expect(status).toContain(pull.head.ref);
    release();
    await anotherSecond();
    await s.command("ann", issue, "/quorum retry");
    await firstMerged(s, issue);
    const [first, second] = await s.pulls();
    expect(first?.merged_at).toBeNull();
    expect(second?.head.ref).toBe(pull.head.ref);
    expect(second?.merged_at).not.toBeNull();
  });

  it("of a run is made again by a retry, and the unit's pull request reopened", async () => {
    const { s, issue, pull, admin, release } = await held();
    const line = runBranch(s.run(issue).started);
    const samples = () => s.events.filter((e) => e.kind === "answered" && e.unit === 0).length;
    const before = samples();
    await admin.deleteBranch(name, "ann", line);
    const { run, status } = await shown(s, issue, inPhase("blocked"));
    expect(run).toMatchObject({
      branch: { lost: true },
      phase: { cause: expect.stringContaining(line) },
    });
    expect(status).toContain("`/quorum retry`");
    release();
    await s.command("ann", issue, "/quorum retry");
    await done(s, issue);
    const [first, , final] = await s.pulls();
    expect(first?.number).toBe(pull.number);
    expect(first?.merged_at).not.toBeNull();
    expect(final?.head.ref).toBe(line);
    expect(samples()).toBe(before);
  });
});

describe("a base branch that is gone", () => {
  it("stops the run before its last pull request; a retry opens it once it is back", async () => {
    const { s, issue, admin, release } = await held();
    const main = (await s.head("main")) ?? "";
    await admin.deleteBranch(name, "ann", "main");
    release();
    const { run, status } = await shown(s, issue, inPhase("blocked"));
    expect(run.phase).toMatchObject({ cause: expect.stringMatching(/\bmain\b/u) });
    expect(status).toContain(phrases.baseDeleted);
    expect(status).toContain("`/quorum retry`");
    expect(s.run(issue).merged).toBe(2);
    await admin.pushFromGit(name, s.forge.repositoryDir(name), main);
    await s.command("ann", issue, "/quorum retry");
    await done(s, issue);
    const [, , final] = await s.pulls();
    expect(final?.base.ref).toBe("main");
  });
});

describe("a line that a person pushed to", () => {
  it("has its unit rebuilt on top, and keeps what the person did", async () => {
    const { s, issue, pull, admin, release } = await held();
    const line = runBranch(s.run(issue).started);
    const order = { branch: line, message: "By hand" };
    await admin.pushCommit(name, "ann", order, { "hand.txt": "mine\n" });
    release();
    await firstMerged(s, issue);
    const [first] = await s.pulls();
    expect(first?.head.sha).not.toBe(pull.head.sha);
    const changed = await s.files((await s.head(line)) ?? "");
    expect(changed).toContain("hand.txt");
    expect(changed).toContain("u1/s1.txt");
  });

  it("in conflict with the unit stops it with the place, after its attempts", async () => {
    const { s, issue, admin, release } = await held();
    const order = { branch: runBranch(s.run(issue).started), message: "By hand" };
    await admin.pushCommit(name, "ann", order, { "u1/s1.txt": "taken" });
    release();
    const { run, status } = await shown(s, issue, isUnitBlocked);
    expect(stateOf(run, 0)).toMatchObject({ attempt: 3, attemptsMax: 3 });
    expect(s.events.findLast(({ kind }) => kind === "displaced")).toMatchObject({
      because: "stale",
    });
    expect(status).toMatch(/u1\/s1\.txt.*`\/quorum retry`/u);
    expect((await s.pulls())[0]?.merged_at).toBeNull();
    await admin.pushCommit(name, "ann", order, { "u1/s1.txt": null });
    await s.command("ann", issue, "/quorum retry");
    await firstMerged(s, issue);
  });
});

const judge = async ({ dir }: CiJob): Promise<CiResult> => {
  const wrong = readFileSync(join(dir, "u1/s1.txt"), "utf8") === "wrong";
  return wrong
    ? { conclusion: "failure", output: "not ok 1 - says right" }
    : { conclusion: "success", output: "ok" };
};

describe("CI", () => {
  it("that is red is answered by another attempt on the same pull request", async () => {
    const answer = (place: string): string => (place.startsWith("sample/0/1/") ? "wrong" : "right");
    const s = await stage({ plan: oneUnit, ci: judge, answer });
    const issue = await s.labelled();
    await done(s, issue);
    const [first, ...more] = await s.pulls();
    expect(first?.body).toContain('"attempt": 2');
    expect(more).toEqual([]);
  });

  it("that stays red waits with what it said; a retry tries again", async () => {
    let word = "wrong";
    const s = await stage({ plan: oneUnit, ci: judge, answer: () => word });
    const issue = await s.labelled();
    const { run } = await shown(s, issue, ({ units }) => units.some(hasStoodInRedCi));
    expect(stateOf(run, 0)).toMatchObject({ attempt: 2 });
    const why = await s.command("tom", issue, "/quorum why");
    expect(why).toContain("not ok 1 - says right");
    word = "right";
    await s.command("ann", issue, "/quorum retry");
    await done(s, issue);
  });

  it("that never reports a required check stops the unit and names the check", async () => {
    const config = `${settings}limits: {ciMinutes: 1}\nchecks: {required: [nightly]}\n`;
    const s = await stage({ plan: oneUnit, files: { ".github/quorum.yml": config } });
    const issue = await s.labelled();
    const { run, status } = await shown(s, issue, isUnitBlocked);
    expect(s.events.findLast(({ kind }) => kind === "pullPolled")).toMatchObject({
      ci: "pending",
      awaited: ["nightly"],
    });
    expect(stateOf(run, 0).phase).toMatchObject({ cause: expect.stringContaining("nightly") });
    expect(status).toContain("nightly");
  });

  it("that runs nowhere lets nothing begin, until a workflow is there", async () => {
    const files = { ".github/workflows/ci.yml": "on: workflow_dispatch\njobs: {}\n" };
    const s = await stage({ plan: planOf(unit("u1")), files });
    const issue = await s.labelled();
    const { run, status } = await shown(s, issue, inPhase("failed"));
    expect(run.started.ciRoute).toBe("none");
    expect(run.phase).toMatchObject({ because: expect.stringContaining("`test:`") });
    expect(status).toContain("`/quorum run`");
    expect(s.run(issue).spend.samples).toBe(0);
    expect(await s.command("ann", issue, "/quorum retry")).toBe(whyInapplicable(run, "retried"));
    const workflow = "on: pull_request\njobs: {test: {steps: [{run: check}]}}\n";
    const added = { ".github/workflows/ci.yml": workflow };
    await s.forge.admin.pushDirectory(name, added, "Add CI");
    await s.forge.admin.comment(name, "ann", issue, "/quorum run auto");
    await until("a new run is done", () => phase(s, issue) === "review");
  });
});
