// `merge.approvals`: people's approvals of the exact commit, before anything reaches the base.
import { afterEach, expect, it } from "vitest";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { conditionNames } from "../../src/core/pull-request/gate.ts";
import { flagging } from "../engine/flagging.ts";
import { oneUnit } from "./held.ts";
import { name, settings, tearDown, twoUnits, type Scene } from "./stage.ts";
import { hourlySweeps } from "./thrift.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

async function proposed(merge: string, scene: Scene = {}) {
  const files = { ".github/quorum.yml": `${settings}merge: {${merge}}\n` };
  const s = await virtualStage({ ...hourlySweeps, plan: oneUnit, files, ...scene });
  const { admin } = s.forge;
  const issue = await admin.createIssue(name, "ann", { title: "Do it", body: "Please." });
  await admin.labelIssue(name, "ann", issue, "quorum:auto");
  await s.pass(10 * minute);
  const pull = async () => {
    const found = (await s.pulls()).find(({ base }) => base.ref === "main");
    if (!found) throw new Error("no pull request into main");
    return found;
  };
  const after = async (step: Promise<unknown>) => step.then(() => s.pass(10 * minute));
  return {
    s,
    issue,
    pull,
    after,
    gate: async () => s.check((await pull()).head.sha, "quorum/gate"),
    approve: async (as: string) => after(admin.review(name, as, (await pull()).number, "APPROVE")),
  };
}

it("counts only approvals of the exact commit, by different people with write access", async () => {
  const { s, issue, pull, after, gate, approve } = await proposed("into: base, approvals: 2");
  for (const login of ["ann", "ann", "eve"]) await approve(login);
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  expect((await s.status(issue))?.body).toMatch(/ 2 .*: merge\.approvals/u);

  const moved = { branch: "main", message: "Other work" };
  await after(s.forge.admin.pushCommit(name, "ann", moved, { "other.txt": "a\n" }));
  await approve("octo");
  await approve("octo");
  expect((await pull()).merged_at).toBeNull();
  await approve("ann");
  expect((await pull()).merged_at).not.toBeNull();
});

it("enqueues a pull request once a person has approved it, and holds it on a stop", async () => {
  const policy = { rulesets: [{ branches: ["main"], mergeQueue: true }] } as const;
  const { s, issue, pull, after, approve } = await proposed("into: base, approvals: 1", { policy });
  const { admin } = s.forge;
  const isQueued = async () => (await admin.mergeGroup(name, (await pull()).number)) !== null;
  expect(await isQueued()).toBe(false);
  await approve("ann");
  expect(await isQueued()).toBe(true);
  await after(admin.comment(name, "ann", issue, "/quorum stop"));
  expect(await isQueued()).toBe(false);
  await after(admin.comment(name, "ann", issue, "/quorum retry"));
  expect(await isQueued()).toBe(true);
});

it.each([
  ["one unit", oneUnit],
  ["several units", twoUnits],
])("holds the gate of the pull request that people merge, with %s", async (_, plan) => {
  const { s, pull, after, gate, approve } = await proposed("approvals: 1", { plan });
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  await approve("ann");
  expect(await gate()).toMatchObject({ conclusion: "success" });

  const order = { branch: (await pull()).head.ref, message: "One more thing" };
  await after(s.forge.admin.pushCommit(name, "ann", order, { "more.txt": "a\n" }));
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  await approve("octo");
  expect(await gate()).toMatchObject({ conclusion: "success" });
});

it.each([
  ["one unit", oneUnit],
  ["several units", twoUnits],
])("keeps the gate's text current while it waits for approvals, with %s", async (_, plan) => {
  const { s, pull, after, gate } = await proposed("approvals: 1", { plan });
  const awaited = async () => (await gate())?.output.summary?.match(/⏳[^:]*/gu);
  const [approval, reviews] = [conditionNames.approval, conditionNames.reviews];
  expect(await awaited()).toEqual([`⏳ ${approval}`]);

  const { number } = await pull();
  await after(s.forge.admin.review(name, "ann", number, "REQUEST_CHANGES", "Why so?"));
  expect(await awaited()).toContain(`⏳ ${reviews}`);
});

it("asks once for another approval when updates have voided one", async () => {
  const policy = { rulesets: [{ branches: ["main"], checks: ["test"], upToDate: true }] } as const;
  const { s, issue, pull, after, gate, approve } = await proposed("approvals: 1", { policy });
  const { admin } = s.forge;
  const moveBase = (path: string) =>
    after(admin.pushCommit(name, "ann", { branch: "main", message: "More" }, { [path]: "a\n" }));
  const notices = async () =>
    (await admin.comments(name, (await pull()).number)).filter((one) => one.includes("quorum:ask"));
  const approved = (await pull()).head.sha.slice(0, 12);
  await approve("octo");
  expect(await notices()).toEqual([]);
  await moveBase("a.txt");
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  expect(await notices()).toEqual([expect.stringMatching(`@octo .*${approved}`)]);
  expect((await s.status(issue))?.body).toMatch(/needs approval[^]*\| pull request \|/u);

  await moveBase("b.txt");
  expect(await notices()).toHaveLength(1);
  await approve("ann");
  await moveBase("c.txt");
  expect(await notices()).toHaveLength(2);
});

it("stops asking for an approval that it has, while another review holds the gate", async () => {
  const { s, pull, after, gate, approve } = await proposed("approvals: 1");
  await after(s.forge.admin.review(name, "ann", (await pull()).number, "REQUEST_CHANGES", "Why?"));
  await approve("octo");
  expect((await gate())?.output.summary).toContain(`✅ ${conditionNames.approval}`);
});

const agents = flagging("capability")(simulatedAgents({ plan: twoUnits }));

it("asks once for the red flags of all units, and only people with write access", async () => {
  const { pull, gate, approve } = await proposed("", { plan: twoUnits, agents });
  expect((await pull()).body).toMatch(/`capability`[^]*u1\/s1.txt:1[^]*u2\/s1.txt:1/);
  await approve("eve");
  expect(await gate()).toMatchObject({ conclusion: "action_required" });
  await approve("ann");
  expect(await gate()).toMatchObject({ conclusion: "success" });
});

it("keeps flagged code from a workflow that only the final pull request starts", async () => {
  const preview = "on: {pull_request: {branches: [main]}}\njobs: {a: {steps: [{run: deploy}]}}\n";
  const files = { ".github/workflows/preview.yml": preview };
  const { s, issue } = await proposed("", { plan: twoUnits, agents, files });
  expect((await s.status(issue))?.body).toMatch(/: capability\b.* #2\b/u);
  expect(s.events.findLast((one) => one.kind === "gatePosted")?.conclusion).toBe("action_required");
  expect(s.run(issue).merged).toBe(0);
});
