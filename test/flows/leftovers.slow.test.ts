// How a run ends for the people around it: the mention, a closed issue, and merged branches.
import { describe, expect, it, onTestFinished } from "vitest";
import { listRefs } from "../../lab/forge/refs.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { unit } from "../../lab/simulate/plans.ts";
import { noticesOf } from "../../src/core/report/comments-that-notify.ts";
import { OutsideError } from "../../src/engine/ports.ts";
import { planOf, withoutNotices } from "../core/run/facts.ts";
import { childPart, inner } from "../features/child-runs/parted.ts";
import { inPhase, oneUnit, shown } from "./held.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { hourlySweeps } from "./thrift.ts";
import { minute, virtualStage } from "./virtual.ts";

async function labelled(scene: Scene) {
  onTestFinished(tearDown);
  const s = await virtualStage({ ...hourlySweeps, ...scene });
  const { admin } = s.forge;
  const issue = await admin.createIssue(name, "eve", { title: "Do it", body: "Please." });
  await admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.pass(10 * minute);
  const after = async (act: Promise<unknown>) => act.then(() => s.pass(5 * minute));
  const open = async () =>
    (await s.pulls()).filter(({ state }) => state === "open").map(({ number }) => number);
  const say = (verb: string) => after(admin.comment(name, "ann", issue, `/quorum ${verb}`));
  const phase = () => s.run(issue).phase.kind;
  return { s, admin, issue, after, open, say, phase };
}

const child = planOf(...inner.units.slice(0, 1));

describe("closing the issue", () => {
  it.each(["stopped", "failed"])("keeps a pull request with a person's commit: %s", async (end) => {
    const { s, admin, issue, after, open, phase } = await labelled({ plan: oneUnit });
    const { started, branch } = s.run(issue);
    if (end === "failed") {
      await s.engine.tell(started.run, { kind: "failed", at: Date.now(), because: "a fault" });
    }
    await admin.pushCommit(name, "ann", { branch: branch.name, message: "Mine" }, { a: "right" });
    await after(admin.closeIssue(name, "eve", issue));
    expect([await open(), phase()]).toEqual([[2], end]);
    expect(s.events.flatMap((one) => (one.kind === "pullsClosed" ? one.closed : []))).toEqual([]);
  });

  it("closes the ready pull request, of which whoever asked was told once", async () => {
    const { s, admin, issue, after, open, say, phase } = await labelled({ plan: oneUnit });
    await after(admin.pushCommit(name, "ann", { branch: "main", message: "Add" }, { a: "right" }));
    await after(admin.closeIssue(name, "eve", issue));
    expect(await open()).toEqual([]);
    const { run } = await shown(s, issue, inPhase("stopped"));
    expect(run.phase).toMatchObject({ closing: { closed: [2] } });
    await admin.reopenIssue(name, "ann", issue);
    await say("retry");
    expect([await open(), phase()]).toEqual([[2], "review"]);
    const mentions = (await s.comments(issue)).filter(({ body }) => body.includes("@ann"));
    const unasked = withoutNotices(s.run(issue));
    const ready = noticesOf(unasked, "")?.comments[0]?.body.split("\n")[1];
    expect(ready).toMatch(/^@ann .*#2/u);
    expect(mentions.map(({ body }) => body.split("\n")[1])).toEqual([ready]);
  });

  it("closes those of units and child runs after a stop, and one retry reopens them", async () => {
    const { admin, issue, after, open, say } = await labelled({
      plan: planOf(unit("u1"), childPart("u2")),
      inner: child,
      policy: { rulesets: [{ branches: "all", pullRequest: { approvals: 1 } }] },
    });
    const before = await open();
    expect(before).toHaveLength(2);
    await say("stop");
    expect(await open()).toEqual(before);
    await after(admin.closeIssue(name, "ann", issue));
    expect(await open()).toEqual([]);
    await admin.reopenIssue(name, "ann", issue);
    await say("retry");
    expect(await open()).toEqual(before);
  });

  it("closes that of a failed run, but not a person's from the same branch", async () => {
    const { s, admin, issue, after, open } = await labelled({ plan: oneUnit });
    const { started, branch } = s.run(issue);
    await s.engine.tell(started.run, { kind: "failed", at: Date.now(), because: "a fault" });
    await admin.pushCommit(name, "ann", { branch: "release", message: "Add" }, { a: "a" });
    const backport = { title: "Backport", head: branch.name, base: "release" };
    const own = await admin.openPull(name, "ann", backport);
    await after(admin.closeIssue(name, "ann", issue));
    expect(await open()).toEqual([own]);
  });

  it("closes the draft of a replaced run, which is left open until then", async () => {
    const usual = simulatedAgents({ plan: oneUnit });
    const revoked = new OutsideError("the key is revoked", { outcome: "none", lasting: true });
    let hasExaminer = false;
    const sample: typeof usual.sample = (action, ...rest) =>
      action.task.role !== "examine" || hasExaminer
        ? usual.sample(action, ...rest)
        : Promise.reject(revoked);
    const scene = { agents: { ...usual, sample } };
    const { s, admin, issue, after, open, say, phase } = await labelled(scene);
    await say("stop");
    const { started, delivery } = s.run(issue);
    expect(await open()).toEqual([delivery?.pull]);
    await say("run auto");
    expect((await s.comments(issue)).at(-1)?.body).toMatch(
      new RegExp(`#${delivery?.pull}\\b[^]*/quorum run.* anyway`, "u"),
    );
    hasExaminer = true;
    await say("run auto anyway");
    expect(s.engine.read(started.run)?.phase).toMatchObject({ isReplaced: true });
    expect([await open(), phase()]).toEqual([
      [delivery?.pull, s.run(issue).final.number],
      "review",
    ]);
    await after(admin.closeIssue(name, "ann", issue));
    expect(await open()).toEqual([]);
  });
});

describe("the branches of a merged run", () => {
  const deleting = { deletesMergedBranches: true } as const;
  const left = ({ forge }: Awaited<ReturnType<typeof virtualStage>>) =>
    listRefs(forge.repositoryDir(name), "refs/heads/quorum/").then((refs) =>
      refs.map((ref) => ref.name.replace(/^.*\./, "")),
    );

  it("are deleted with those of child runs, except one that a person pushed to", async () => {
    const { s, admin, issue, after, phase } = await labelled({
      plan: planOf(unit("u1"), unit("u2"), childPart("u3")),
      inner: child,
      // Quorum then closes the units' pull requests itself, and they never show as merged.
      policy: { ...deleting, indirectMerges: "default branch" },
    });
    expect(await left(s)).toHaveLength(5);
    const branch = (await s.pulls()).find(({ head }) => head.ref.includes(".u2"))?.head.ref ?? "";
    await admin.pushCommit(name, "ann", { branch, message: "Keep" }, { a: "a" });
    await after(admin.mergePull(name, "ann", s.run(issue).final.number ?? 0, "squash"));
    expect([phase(), await left(s)]).toEqual(["done", [expect.stringMatching(/^u2/)]]);
  });

  it("are kept where the setting was turned off during the run", async () => {
    const { s, admin, issue, after, phase } = await labelled({ policy: deleting });
    await admin.setPolicy(name, {});
    await after(admin.mergePull(name, "ann", s.run(issue).final.number ?? 0));
    expect([phase(), (await left(s)).length]).toEqual(["done", 3]);
  });

  it("do not disturb a run into the base branch when GitHub deletes them", async () => {
    const files = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };
    const { s, say, phase } = await labelled({ policy: deleting, files });
    await say("approve");
    await s.within(20 * minute, () => phase() === "done");
    expect(await left(s)).toEqual([]);
  });
});
