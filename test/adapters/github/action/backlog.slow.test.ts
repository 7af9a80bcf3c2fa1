// A backlog in jobs of the Action, with a workflow's token.
import { expect, it } from "vitest";
import { simulatedAgents } from "../../../../lab/simulate/agents.ts";
import { simulatedSandbox } from "../../../../lab/simulate/craft.ts";
import { random } from "../../../../lab/simulate/random.ts";
import { rivalText } from "../../../../src/features/backlog/model.ts";
import { flagging } from "../../../engine/flagging.ts";
import { firstIsUnclear, threeIssues } from "../../../features/backlog/backlog.ts";
import { tenIssues } from "../../../features/milestones/story.ts";
import { closedBy, fileBacklog, proposeFix } from "../../../flows/backlog.ts";
import { steadySandbox } from "../../../flows/reviewing.ts";
import { modelOf, name, settings } from "../../../flows/stage.ts";
import { quickStage } from "./stage.ts";

it("does all that it can in one job, and the rest when the halted part is closed", async () => {
  const s = await quickStage({
    agents: firstIsUnclear(flagging("capability")(simulatedAgents({ plan: threeIssues }))),
    sandbox: simulatedSandbox(
      random("never out of slots"),
      async () => {},
      { count() {} },
      () => {},
    ),
    files: { ".github/quorum.yml": `${settings}test: test\n` },
  });
  const { parent, ...backlog } = await fileBacklog(s.forge);
  await backlog.attach();
  await backlog.block(2, 1);
  await s.admin.labelIssue(name, "ann", parent, "quorum");
  expect(await s.job()).toBe("idle");
  expect(s.calls).toEqual([]);

  await s.admin.comment(name, "ann", parent, "/quorum approve");
  expect(await s.job()).toBe("idle");
  expect((await s.status(parent))?.body).toContain("needs a person · 1 of 3 issues merged");

  await s.admin.closeIssue(name, "ann", 1);
  expect(await s.job()).toBe("idle");
  await s.approveCi();
  expect(await s.job()).toBe("idle");
  expect((await s.status(parent))?.body).toContain("ready for review · 2 issues in");
  // It was opened at the halt, to offer the finished issue.
  const final = (await s.pulls()).find(({ base }) => base.ref === "main");
  expect(closedBy(final?.body)).toEqual([parent, 2, 3]);

  const gate = () => s.check(final?.head.sha ?? "", "quorum/gate");
  expect(final?.body).toMatch(/`capability`[^]*issue #2, in[^]*issue #3, in/);
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  await s.admin.review(name, "ann", final?.number ?? 0, "APPROVE");
  expect(await s.job()).toBe("idle");
  expect(await gate()).toMatchObject({ conclusion: "success" });
  expect(s.logged).toEqual([]);
});

it("reads the list again in a later job", async () => {
  const s = await quickStage({ agents: firstIsUnclear(simulatedAgents({ plan: threeIssues })) });
  const { parent, ...backlog } = await fileBacklog(s.forge);
  await backlog.attach();
  for (const issue of [2, 3]) await backlog.block(issue, 1);
  await s.admin.labelIssue(name, "ann", parent, "quorum:auto");
  expect(await s.job()).toBe("idle");

  for (const issue of [2, 3]) await backlog.unblock(issue, 1);
  await proposeFix(s.forge, 2);
  await s.admin.comment(name, "ann", parent, "/quorum status");
  expect(await s.job()).toBe("idle");
  expect(s.events.flatMap((one) => (one.kind === "childNamed" ? one.issue : []))).toEqual([1, 3]);
  expect((await s.status(parent))?.body).toContain(rivalText("#5"));
});

it("tells of a limit that outlasts its job", async () => {
  const [usual, because] = [modelOf(() => "right"), "today's budget is used up"];
  const sample: typeof usual.sample = async (prompt, ...rest) =>
    prompt.about.part === "Unit u2"
      ? { kind: "failed", because, retryAfterMs: 8 * 3_600_000 }
      : await usual.sample(prompt, ...rest);
  const s = await quickStage({
    plan: threeIssues,
    model: { ...usual, sample },
    sandbox: steadySandbox(),
    files: { ".github/quorum.yml": `${settings}test: test\n` },
  });
  const { parent, ...backlog } = await fileBacklog(s.forge);
  await backlog.attach([1, 2]);
  await s.admin.labelIssue(name, "ann", parent, "quorum:auto");
  await s.job();
  expect((await s.status(parent))?.body).toContain(because);
  const offer = (await s.pulls()).find(({ base }) => base.ref === "main");
  expect(closedBy(offer?.body)).toEqual([1]);
});

it("proposes a milestone, and the rest in the jobs after its merge", async () => {
  const s = await quickStage({
    plan: tenIssues,
    sandbox: steadySandbox(),
    files: { ".github/quorum.yml": `${settings}test: test\n` },
  });
  const { parent, parts, ...backlog } = await fileBacklog(s.forge, Array(7).fill("ann"));
  await backlog.attach();
  async function proposed() {
    expect(await s.job()).toBe("idle");
    await s.approveCi();
    expect(await s.job()).toBe("idle");
    const [pull, ...others] = (await s.pulls()).filter(({ state }) => state === "open");
    expect([pull?.draft, others]).toEqual([false, []]);
    return pull;
  }
  await s.admin.labelIssue(name, "ann", parent, "quorum:auto");
  const first = await proposed();
  expect(s.events.filter(({ kind }) => kind === "childNamed")).toHaveLength(7);
  await s.admin.mergePull(name, "ann", first?.number ?? 0, "squash");
  const closed = [closedBy(first?.body), closedBy((await proposed())?.body)];
  expect(closed[1]).toContain(parent);
  expect(closed.flat().filter((one) => one !== parent)).toEqual(parts);
  expect(s.logged).toEqual([]);
});
