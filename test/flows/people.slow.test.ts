// People beside a run on the local GitHub: reviews, closed issues, labels taken off, hands on PRs.
import { execFileSync } from "node:child_process";
import { afterEach, describe, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { whyInapplicable } from "../../src/core/report/command-replies.ts";
import { asksOf, headlineOf, headlineSentence } from "../../src/core/report/headline.ts";
import { sentence } from "../../src/core/report/markdown.ts";
import { brokenLater, demanding } from "../features/measurements/measuring.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { done, firstMerged, held, phase } from "./held.ts";
import { name, tearDown, type Stage } from "./stage.ts";

afterEach(tearDown);

/** Waits until the status comment says why a unit lost its pull request. @returns its text. */
async function displaced(s: Stage, issue: number, because: string, named: string) {
  const cause = () => {
    const event = s.events.findLast((one) => one.kind === "displaced");
    if (event?.because !== because) return undefined;
    return asksOf(s.run(issue)).find((one) => one.because?.includes(named))?.because;
  };
  await until(because, () => cause() !== undefined);
  return await s.told(issue, sentence(cause() ?? "", 600));
}

describe("a review", () => {
  it("that requests changes blocks until it approves; a mere reader's counts nothing", async () => {
    const { s, issue, pull, admin, release } = await held();
    await admin.review(name, "eve", pull.number, "REQUEST_CHANGES", "I do not like it");
    await admin.review(name, "ann", pull.number, "REQUEST_CHANGES", "Not yet");
    release();
    const body = await s.told(issue, new RegExp(` ann\\b.* #${pull.number}\\b.*/quorum stop`, "u"));
    expect(body).not.toMatch(/\beve\b/u);
    expect(s.run(issue).units[0]?.phase).toMatchObject({ status: { changesRequestedBy: ["ann"] } });
    await until("the gate says so", async () => {
      const check = await s.check(pull.head.sha, "quorum/gate");
      return check?.conclusion === "action_required";
    });
    expect((await s.check(pull.head.sha, "quorum/gate"))?.output.summary).toMatch(
      /^- [^✅].* ann\b/mu,
    );
    expect((await s.pulls())[0]?.merged_at).toBeNull();
    await admin.review(name, "ann", pull.number, "APPROVE");
    await firstMerged(s, issue);
    expect((await s.check(pull.head.sha, "quorum/gate"))?.conclusion).toBe("success");
  });
});

describe("an acceptance that only a person can see", () => {
  it("is left for the final gate, and the evidence does not call it given", async () => {
    const read = { read: true, says: "it reads well" };
    const agents = demanding(simulatedAgents({ plan: brokenLater }), read);
    const { s, issue, release } = await held({ agents });
    release();
    await done(s, issue);
    const final = (await s.pulls()).find((one) => one.base.ref === "main");
    const last = await s.check(final?.head.sha ?? "", "quorum/gate");
    expect(last?.output.text).toContain(phrases.leftForReview);
    expect(last?.conclusion).toBe("action_required");
    expect(last?.output.summary).toContain("it reads well");
  });
});

describe("an issue", () => {
  it("that is closed stops its run, and a retry goes on from there", async () => {
    const { s, issue, admin, release } = await held();
    await admin.closeIssue(name, "eve", issue);
    await until("it is stopped", () => phase(s, issue) === "stopped");
    expect(s.run(issue).phase).toMatchObject({ by: "eve", closing: expect.anything() });
    const body = await s.told(issue, headlineSentence(s.run(issue), 1200));
    expect(body).toMatch(/`\/quorum retry`.*`\/quorum run`/u);
    release();
    await admin.settled();
    expect((await s.pulls()).map((one) => one.merged_at)).toEqual([null]);
    expect(await s.command("ann", issue, "/quorum stop")).toContain(
      whyInapplicable(s.run(issue), "stopped"),
    );
    await admin.reopenIssue(name, "ann", issue);
    expect(await s.command("ann", issue, "/quorum retry")).toMatch(/^Done/);
    await firstMerged(s, issue);
  });

  it("whose label is taken off stops it only for somebody who may write", async () => {
    const { s, issue, admin } = await held();
    await admin.unlabelIssue(name, "tom", issue, "quorum:auto");
    expect(await s.command("tom", issue, "/quorum status")).toContain(
      `${headlineOf(s.run(issue)).state} ·`,
    );
    expect(phase(s, issue)).toBe("units");
    await admin.labelIssue(name, "tom", issue, "quorum:auto");
    await admin.unlabelIssue(name, "ann", issue, "quorum:auto");
    await until("it is stopped", () => phase(s, issue) === "stopped");
    expect(s.run(issue).phase).toMatchObject({
      by: "ann",
      cause: expect.stringContaining("label"),
    });
    await s.told(issue, headlineSentence(s.run(issue), 1200));
    await admin.labelIssue(name, "ann", issue, "quorum");
    await until("it asks", async () =>
      (await admin.comments(name, issue)).join().includes("anyway"),
    );
    await s.command("ann", issue, "/quorum run anyway");
    await until("a new run plans", () => phase(s, issue) === "approval");
  });

  it("that is deleted ends its run, which then asks GitHub for nothing more", async () => {
    const { s, issue, admin, release } = await held();
    await admin.deleteIssue(name, "octo", issue);
    await until("it is given up", () => phase(s, issue) === "failed");
    expect(s.run(issue).phase).toMatchObject({ because: expect.stringContaining("`octo`") });
    release();
    await admin.settled();
    await until("nothing is under way", () => s.engine.live().length === 0);
    expect((await s.pulls()).map((one) => one.merged_at)).toEqual([null]);
  });
});

describe("a pull request", () => {
  it("to which a bot has pushed goes on without a retry", async () => {
    const { s, issue, pull, admin, release } = await held({ speed: 200 });
    await admin.createUser("format[bot]");
    await admin.setPermission(name, "format[bot]", "write");
    const order = { branch: pull.head.ref, message: "Format" };
    const head = await admin.pushCommit(name, "format[bot]", order, { "README.md": "Hello\n" });
    await until("it is read", () => s.run(issue).units[0]?.manual?.head === head);
    release();
    await firstMerged(s, issue);
    expect(s.run(issue).units[0]?.phase).toMatchObject({ kind: "merged", head });
  });

  it("that a person closed is opened again by a retry, told of its new attempt", async () => {
    const { s, issue, pull, admin, release } = await held();
    await admin.closePull(name, "ann", pull.number);
    const body = await displaced(s, issue, "pull closed", `#${pull.number}`);
    expect(body).toContain("`/quorum retry`");
    release();
    await s.command("ann", issue, "/quorum retry");
    await done(s, issue);
    const [first, , final] = await s.pulls();
    expect(first?.number).toBe(pull.number);
    expect(first?.body).toContain('"attempt": 2');
    expect(first?.merged_at).not.toBeNull();
    expect(final?.body).toContain(`Fixes #${issue}.`);
  });

  it.each([
    ["keeps their file on a moved run branch", true],
    ["starts afresh once they delete the branch", false],
  ])("that a person pushed to %s", async (_what, kept) => {
    const { s, issue, pull, admin, release } = await held();
    const push = (branch: string, path: string) =>
      admin.pushCommit(name, "ann", { branch, message: "By hand" }, { [path]: "mine\n" });
    const pushed = await push(pull.head.ref, "NOTES.md");
    await push(pull.base.ref, "OTHER.md");
    await displaced(s, issue, "branch moved", pushed.slice(0, 12));
    if (!kept) await admin.deleteBranch(name, "ann", pull.head.ref);
    release();
    await s.command("ann", issue, "/quorum retry");
    await firstMerged(s, issue);
    const list = ["-C", s.forge.repositoryDir(name), "ls-tree", "--name-only", pull.base.ref];
    const files = execFileSync("git", list, { encoding: "utf8" }).split("\n");
    expect(files).toEqual(expect.arrayContaining(["OTHER.md", "u1"]));
    expect(files.includes("NOTES.md")).toBe(kept);
  });

  it("that a person pushed to waits for a retry, which takes the commit over", async () => {
    const { s, issue, pull, admin, release } = await held();
    const order = { branch: pull.head.ref, message: "By hand" };
    const pushed = await admin.pushCommit(name, "ann", order, { "hand.txt": "mine\n" });
    await displaced(s, issue, "branch moved", pushed.slice(0, 12));
    expect((await s.pulls())[0]?.merged_at).toBeNull();
    release();
    await s.command("ann", issue, "/quorum retry");
    await firstMerged(s, issue);
    const [first] = await s.pulls();
    expect(first?.merged_at).not.toBeNull();
    expect(first?.head.sha).toBe(pushed);
    expect(first?.body?.match(/- [\da-f]{12} .*/g)).toEqual([
      expect.stringMatching(`${pushed.slice(0, 12)} .*ann .*u1: By hand$`),
    ]);
  });
});
