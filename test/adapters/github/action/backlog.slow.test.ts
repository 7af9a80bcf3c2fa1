// A backlog in jobs of the Action, with a workflow's token.
import { expect, it } from "vitest";
import { simulatedAgents } from "../../../../lab/simulate/agents.ts";
import { simulatedSandbox } from "../../../../lab/simulate/craft.ts";
import { random } from "../../../../lab/simulate/random.ts";
import { flagging } from "../../../engine/flagging.ts";
import { firstIsUnclear, threeIssues } from "../../../features/backlog/backlog.ts";
import { closedBy, fileBacklog } from "../../../flows/backlog.ts";
import { name, settings } from "../../../flows/stage.ts";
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
