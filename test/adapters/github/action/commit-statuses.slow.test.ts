// Quorum's checks satisfy a branch rule with the workflow's token, whether or not GitHub counts a
// check run in a workflow's suite.
import { describe, expect, it, onTestFinished } from "vitest";
import { makeChecks } from "../../../../src/adapters/github/repository/ci-and-own-checks.ts";
import { sha } from "../../../../src/core/kernel.ts";
import { actionsApp } from "../../../../src/core/run/workflow-token.ts";
import type { CheckDraft } from "../../../../src/engine/ports.ts";
import { checking, checksAll } from "../../../flows/checking.ts";
import { name, tearDown } from "../../../flows/stage.ts";
import { tokenRepository, type TokenScene } from "../../../flows/token-stage.ts";
import { appId } from "../world.ts";
import { quickStage } from "./stage.ts";

describe.each(["quorum/check", "quorum/gate"])("a pull request that requires %s", (required) => {
  it.each([
    ["is merged", "write", {}],
    ["is merged", "write", { joinedChecks: "not counted" }],
    ["is merged", "read", {}],
    ["stays open", "read", { joinedChecks: "not counted" }],
  ] as const)("%s with `statuses: %s` and %j", async (outcome, statuses, unsettled) => {
    const policy = { ...unsettled, rulesets: [{ branches: ["main"], checks: [required] }] };
    const s = await quickStage({ ...checking(`${checksAll}merge: {into: base}\n`).scene, policy });
    const issue = await s.admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
    await s.admin.comment(name, "ann", issue, "/quorum run auto");
    await s.job(s.last(), { scopes: { statuses } });
    await s.approveCi();
    await s.job(s.last(), { scopes: { statuses } });
    const [pull] = await s.pulls();
    expect((await s.check(pull?.head.sha ?? "", required))?.conclusion).toBe("success");
    expect([pull?.merged_at ? "is merged" : "stays open", s.logged]).toEqual([outcome, []]);
  });
});

async function commitWithGate(scene: TokenScene = {}) {
  onTestFinished(tearDown);
  const s = await tokenRepository(scene);
  const head = sha((await s.head("main")) ?? "");
  const gate = (conclusion: CheckDraft["conclusion"], more: Partial<CheckDraft> = {}) =>
    ({
      head,
      name: "quorum/gate",
      externalId: `${s.ref.id}/7-k3fa:u1:${head.slice(0, 12)}`,
      status: conclusion === null ? "in_progress" : "completed",
      conclusion,
      title: "t",
      summary: "s",
      ...more,
    }) as const;
  const posts = () =>
    s.admin
      .requests()
      .filter(({ method, path }) => method === "POST" && path.includes("/statuses/"));
  const state = async () => (await s.commitStatus(head, "quorum/gate"))?.state ?? "none";
  return { ...s, head, gate, posts, state, nextJob: () => makeChecks(s.api, actionsApp.id) };
}

describe("the status", () => {
  it.each(["one job", "a job each"])("gives and withdraws verdicts in %s", async (jobs) => {
    const s = await commitWithGate();
    const seen = [];
    const steps = [
      null,
      "action_required",
      "success",
      null,
      "failure",
      "neutral",
      "cancelled",
    ] as const;
    for (const conclusion of steps) {
      await (jobs === "one job" ? s.github : s.nextJob()).check(s.gate(conclusion));
      seen.push(await s.state());
    }
    expect(seen.join(" ")).toBe("none none success pending failure success pending");
  });

  it("follows the newest check run, also when an older one ends later", async () => {
    const s = await commitWithGate();
    await s.github.check(s.gate(null));
    await s.github.check(
      s.gate("success", { externalId: `${s.ref.id}/8-k3fa:u1:${s.head.slice(0, 12)}` }),
    );
    await s.nextJob().check(s.gate("cancelled"));
    expect(await s.state()).toBe("success");
  });

  it("comes with a neutral gate, and has a description that GitHub takes", async () => {
    const s = await commitWithGate();
    await s.github.checkOnce(
      s.gate("neutral", { externalId: "neutral", title: "a🎉".repeat(200) }),
    );
    const description = `${"a".repeat(139)}…`;
    expect(await s.commitStatus(s.head, "quorum/gate")).toMatchObject({
      state: "success",
      description,
    });
  });

  it("is never read as CI, by a job or by the App", async () => {
    const s = await commitWithGate({ files: {} });
    await s.github.check(s.gate("success"));
    await s.github.check(s.gate("failure", { name: "quorum/check" }));
    expect(s.posts()).toHaveLength(2);
    for (const reader of [s.github, makeChecks(s.api, appId)])
      expect((await reader.checks(s.head)).filter((one) => /quorum/.test(one.name))).toEqual([]);
  });

  it("is tried once by a job that may not write it", async () => {
    const s = await commitWithGate({ scopes: { statuses: "read" } });
    for (const conclusion of ["failure", "success"] as const)
      await s.github.check(s.gate(conclusion));
    expect((await s.check(s.head, "quorum/gate"))?.conclusion).toBe("success");
    expect([s.posts().length, await s.state()]).toEqual([1, "none"]);
  });

  it("is not posted for a gate that no rule requires", async () => {
    const s = await commitWithGate();
    await s.github.check({ ...s.gate("success"), isOptional: true });
    expect((await s.check(s.head, "quorum/gate"))?.conclusion).toBe("success");
    expect(s.posts()).toEqual([]);
  });

  it("is not posted by an App, whose checks have a suite of their own", async () => {
    const s = await commitWithGate();
    await makeChecks(s.api, appId).check(s.gate("success"));
    expect(s.posts()).toEqual([]);
  });
});
