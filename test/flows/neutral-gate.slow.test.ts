// The gate as a required check: on other people's pull requests, after a run, and in merge groups.
import { afterEach, expect, it } from "vitest";
import type { Ruleset } from "../../lab/forge/policy.ts";
import { unjudgedGates } from "../../src/core/pull-request/report.ts";
import { oneUnit, phase } from "./held.ts";
import { otherCi } from "./other-ci.ts";
import { name, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

async function repository(scene: Scene = {}) {
  const s = await virtualStage({ plan: oneUnit, ...scene });
  const { admin } = s.forge;
  const push = (branch: string, text: string) =>
    admin.pushCommit(name, "ann", { branch, message: text }, { [`${text}.txt`]: text });
  return {
    s,
    admin,
    push,
    require: (more: Partial<Ruleset> = {}) =>
      admin.setPolicy(name, {
        rulesets: [{ branches: ["main"], checks: ["quorum/gate"], ...more }],
      }),
    async open(branch: string, base = "main") {
      const sha = await push(branch, branch);
      return { sha, number: await admin.openPull(name, "ann", { title: "A", head: branch, base }) };
    },
    /** The gate on a commit, a moment later. */
    async gate(sha: string | null) {
      await s.pass(5000);
      const check = await s.check(sha ?? "", "quorum/gate");
      return check && `${check.conclusion}: ${check.output.title}`;
    },
  };
}

const foreign = `neutral: ${unjudgedGates.foreign.title}`;

it("is neutral on other pull requests where a rule requires it, and nowhere else", async () => {
  let loses = false;
  const { s, admin, push, require, open, gate } = await repository({
    faults: { delivery: () => (loses ? { kind: "lost" } : null) },
  });
  const early = await open("early");
  await s.pass(6 * minute);
  expect(await gate(early.sha)).toBeNull();
  await require();
  await s.pass(5 * minute);
  expect(await gate(early.sha)).toBe(foreign);

  const late = await open("late");
  expect(await gate(late.sha)).toBe(foreign);
  expect(await gate(await push("late", "again"))).toBe(foreign);
  const stacked = await open("stacked", "early");
  loses = true;
  const lost = await push("late", "lost");
  expect(await gate(lost)).toBeNull();
  await s.pass(10 * minute);
  expect([await gate(lost), await gate(stacked.sha)]).toEqual([foreign, null]);
  expect(s.sent().filter((one) => /^POST .*check-runs$/.test(one))).toHaveLength(4);
  await admin.mergePull(name, "ann", late.number);
  expect(s.logged).toEqual([]);
});

it("is never neutral on a live unit's head, nor on a push after the run", async () => {
  const files = { ".github/workflows/ci.yml": "on: pull_request\njobs: {}\n" };
  const { s, admin, push, require, gate } = await repository({ files });
  await require();
  const issue = await s.labelled();
  await s.within(minute, async () => (await s.pulls()).length > 0);
  const { ref, sha } = (await s.pulls())[0]?.head ?? { ref: "", sha: "" };
  const copy = async (branch: string, from: string): Promise<void> => {
    const headers = { authorization: `token ${await admin.createUserToken("ann")}` };
    const body = JSON.stringify({ ref: `refs/heads/${branch}`, sha: from });
    await fetch(`${s.forge.url}/repos/${name}/git/refs`, { method: "POST", headers, body });
    await admin.openPull(name, "ann", { title: "Copy", head: branch, base: "main" });
  };
  await copy("copy", sha);
  await s.pass(6 * minute);
  expect(await gate(sha)).toBeNull();

  await (await otherCi(s)).check(sha, "test", "success");
  await s.within(2 * minute, () => phase(s, issue) === "review");
  await copy("second-copy", sha);
  await s.pass(6 * minute);
  expect(await gate(sha)).toMatch(/^success/);
  await admin.deleteIssue(name, "octo", issue);
  await s.pass(minute);
  expect(await gate(await push(ref, "mine"))).toBe(
    `action_required: ${unjudgedGates.unverified.title}`,
  );
});

it("reports on a merge group what it said on the pull request", async () => {
  const { s, admin, require, open, gate } = await repository();
  await require({ mergeQueue: true });
  const issue = await s.labelled();
  await s.within(2 * minute, () => phase(s, issue) === "review");
  const [ours, theirs] = [s.run(issue).final.number ?? 0, (await open("theirs")).number];
  const passed = await gate(s.run(issue).branch.head);
  expect(passed).toMatch(/^success/);
  for (const [pull, said] of [
    [ours, passed],
    [theirs, foreign],
  ] as const) {
    await admin.enqueue(name, pull);
    expect(await gate(await admin.mergeGroup(name, pull))).toBe(said);
    expect(await admin.advanceQueue(name, pull)).toBe("merged");
  }
});
