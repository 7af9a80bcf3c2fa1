// A blocked issue and a stacked pull request in jobs of the Action, with a workflow's token.
import { expect, it } from "vitest";
import { simulatedAgents } from "../../../../lab/simulate/agents.ts";
import { fileBacklog, proposeFix } from "../../../flows/backlog.ts";
import { oneUnit } from "../../../flows/held.ts";
import { name, settings } from "../../../flows/stage.ts";
import { quickStage } from "./stage.ts";

it("begins in the job after the blocker's merge, and merges at a stack's bottom", async () => {
  const s = await quickStage({
    agents: simulatedAgents({ plan: oneUnit }),
    files: { ".github/quorum.yml": `${settings}merge: {into: base}\n` },
  });
  await (await fileBacklog(s.forge, ["ann"])).block(2, 1);
  const pull = await proposeFix(s.forge, 1);
  await s.admin.labelIssue(name, "ann", 2, "quorum:auto");
  expect(await s.job()).toBe("idle");
  expect((await s.status(2))?.body).toContain("Blocked by #1, which is open.");
  expect(s.calls).toEqual([]);

  const head = await s.admin.mergePull(name, "ann", pull);
  expect(await s.job()).toBe("idle");
  expect((await s.status(2))?.body).toMatch(new RegExp(`base: .*main.* at ${head}`));

  await s.approveCi();
  await s.admin.stack(name, [4, await proposeFix(s.forge, 99)]);
  expect(await s.job()).toBe("idle");
  expect((await s.pulls()).map((one) => one.merged_at !== null)).toEqual([true, true, false]);
  expect(s.logged).toEqual([]);
});
