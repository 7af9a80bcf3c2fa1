// A backlog that cannot simply run through: it halts halfway, or a check fails on its base.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it } from "vitest";
import type { FaultPlan } from "../../lab/forge/faults.ts";
import type { CiJob, CiResult } from "../../lab/forge/forge.ts";
import { simulatedAgents } from "../../lab/simulate/agents.ts";
import { asPart, unit } from "../../lab/simulate/plans.ts";
import { offersFinishedParts } from "../../src/core/pull-request/offer.ts";
import { isFinalOffered } from "../../src/core/pull-request/state.ts";
import type { Run } from "../../src/core/run/state.ts";
import { winnerOf } from "../../src/core/run/unit/state.ts";
import { finalExcuseAsks } from "../../src/features/red-ci/report.ts";
import { planOf } from "../core/run/facts.ts";
import { firstIsUnclear } from "../features/backlog/backlog.ts";
import { inner } from "../features/child-runs/parted.ts";
import { phrases } from "../pins/phrases.ts";
import { closedBy, fileBacklog } from "./backlog.ts";
import { expectIn, inPhase, isReady, shown } from "./held.ts";
import { steadySandbox } from "./reviewing.ts";
import { name, settings, tearDown, type Scene } from "./stage.ts";
import { minute, virtualStage } from "./virtual.ts";

afterEach(tearDown);

const plan = planOf(unit("u1"), unit("u2"));

/** Its parts are #1 and #2. */
async function twoIssues(scene: Scene) {
  const files = { ".github/quorum.yml": `${settings}test: test\n`, ...scene.files };
  const s = await virtualStage({ plan, sandbox: steadySandbox(), ...scene, files });
  const { admin } = s.forge;
  const { parent, ...filed } = await fileBacklog(s.forge, ["ann", "ann"]);
  await filed.attach();
  await admin.labelIssue(name, "ann", parent, "quorum:auto");
  const final = async () => (await s.pulls()).find(({ base }) => base.ref === "main");
  const gate = async () => await s.check((await final())?.head.sha ?? "", "quorum/gate");
  const passes = () => s.within(30 * minute, async () => (await gate())?.conclusion === "success");
  return { s, admin, parent, final, gate, passes };
}

/** The first issue waits for an answer, and the second is finished. */
async function halted() {
  const b = await twoIssues({ agents: firstIsUnclear(simulatedAgents({ plan })) });
  const { status } = await shown(b.s, b.parent, isFinalOffered);
  await b.passes();
  const offer = await b.final();
  expect([offer?.draft, closedBy(offer?.body)]).toEqual([false, [2]]);
  expect(status).toContain(`merge #${offer?.number}`);
  return { ...b, offer: offer?.number ?? 0 };
}

it("offers the finished issue, whose merge ends the run and closes only that", async () => {
  const { s, admin, parent, offer } = await halted();
  await admin.review(name, "ann", offer, "REQUEST_CHANGES", "Not yet.");
  await s.within(30 * minute, () => s.run(parent).final.draftGate?.standing === "opposed");
  await admin.mergePull(name, "ann", offer);
  const { status } = await shown(s, parent, inPhase("done"));
  expect(status).toMatch(new RegExp(`- #1: #${offer} `, "u"));
  expect(s.run(1).phase.kind).toBe("failed");
  expect((await s.pulls()).filter(({ state }) => state === "open")).toEqual([]);
  expect(s.logged).toEqual([]);
});

it.each(["open", "closed"])("completes an offer that is %s when the run goes on", async (state) => {
  const { s, admin, parent, offer, ...b } = await halted();
  if (state === "closed") await admin.closePull(name, "ann", offer);
  await s.pass(20 * minute);
  expect((await b.final())?.state).toBe(state);
  await admin.comment(name, "ann", 1, "/quorum choose A");
  await shown(s, parent, isReady);
  await b.passes();
  const final = await b.final();
  expect([final?.number, final?.state, closedBy(final?.body)]).toEqual([offer, "open", [3, 1, 2]]);
});

/** Sets the branch back to the commit that the run began with, which Quorum knows. */
async function resetToBase({ s, admin, parent }: Awaited<ReturnType<typeof twoIssues>>) {
  const { branch, started } = s.run(parent);
  await fetch(`${s.forge.url}/repos/${name}/git/refs/heads/${branch.name}`, {
    method: "PATCH",
    headers: { authorization: `token ${await admin.createUserToken("ann")}` },
    body: JSON.stringify({ sha: started.base.head, force: true }),
  });
}

it("closes neither the parent nor an issue that a reset took off the branch", async () => {
  const b = await halted();
  await b.s.pass(5 * minute);
  await resetToBase(b);
  await b.s.within(30 * minute, async () => closedBy((await b.final())?.body).length === 0);
  await b.admin.comment(name, "ann", 1, "/quorum choose A");
  await shown(b.s, b.parent, isReady);
  await b.s.pass(5 * minute);
  expect(closedBy((await b.final())?.body)).toEqual([1]);
  expect((await b.gate())?.conclusion).toBe("action_required");
});

it("closes an issue only while a person's commits leave its work there", async () => {
  const { s, admin, parent, final, passes } = await twoIssues({});
  await shown(s, parent, isReady);
  await passes();
  const { branch } = s.run(parent);
  const edits = s.run(2).units.flatMap((state) => winnerOf(state)?.code ?? []);
  const created = edits.filter((edit) => edit.kind === "create");
  const closesAfter = async (isThere: boolean) => {
    const files = created.map(({ path, text }) => [path, isThere ? text : null]);
    const order = { branch: branch.name, message: "By hand" };
    await admin.pushCommit(name, "ann", order, Object.fromEntries(files));
    await s.pass(10 * minute);
    return closedBy((await final())?.body);
  };
  expect(await closesAfter(false)).toEqual([1]);
  expect(await closesAfter(true)).toEqual([3, 1, 2]);
});

it("closes no issue whose own run branch has lost a unit", async () => {
  const hook = { sending: async () => {} };
  const { s, admin, parent, final } = await twoIssues({
    plan: planOf(asPart(unit("u1")), unit("u2")),
    inner,
    sending: () => hook.sending(),
  });
  hook.sending = async () => {
    const child = s.engine.live().find(isFirstPartBegun);
    if (!child) return;
    hook.sending = async () => {};
    const created = (winnerOf(child.units[0])?.code ?? []).map(({ path }) => [path, null]);
    const order = { branch: child.branch.name, message: "Revert" };
    await admin.pushCommit(name, "ann", order, Object.fromEntries(created));
  };
  await shown(s, parent, isFinalOffered);
  await s.pass(10 * minute);
  const own = (await s.pulls()).find(({ number }) => number === s.run(parent).units[0]?.pull);
  expect(own?.body).toContain(phrases.workIsMissing);
  await admin.review(name, "ann", own?.number ?? 0, "APPROVE");
  // It is then built again on the second issue, and the new head needs its own approval.
  await s.pass(5 * minute);
  await admin.review(name, "ann", own?.number ?? 0, "APPROVE");
  await shown(s, parent, isReady);
  expect(closedBy((await final())?.body)).toEqual([2]);
  expect((await final())?.body).toContain(`${phrases.workIsMissing} for #1`);
});

const isFirstPartBegun = ({ started, units }: Run): boolean =>
  started.issue.number === 1 && units[0]?.phase.kind === "merged";

it("completes an offer that GitHub has opened without an answer", async () => {
  const outage = { hasBegun: false, isDue: () => false };
  const api: FaultPlan["api"] = ({ method, path }) => {
    if (!path.endsWith("/pulls") || !outage.isDue()) return null;
    outage.hasBegun ||= method === "POST";
    return outage.hasBegun ? { kind: "error", status: 502, when: "after" } : null;
  };
  const agents = firstIsUnclear(simulatedAgents({ plan }));
  const { s, admin, parent, ...b } = await twoIssues({ agents, faults: { api } });
  outage.isDue = () => s.events.length > 0 && offersFinishedParts(s.run(parent));
  await s.within(30 * minute, () => outage.hasBegun);
  expect(isFinalOffered(s.run(parent))).toBe(false);
  await admin.comment(name, "ann", 1, "/quorum choose A");
  await shown(s, parent, isReady);
  expect(closedBy((await b.final())?.body)).toEqual([3, 1, 2]);
});

it("keeps a request for changes on an offer when the run goes on", async () => {
  const { s, admin, parent, offer, ...b } = await halted();
  await admin.review(name, "ann", offer, "REQUEST_CHANGES", "Not yet.");
  await s.within(30 * minute, () => s.run(parent).final.draftGate?.standing === "opposed");
  const from = s.events.length;
  await admin.comment(name, "ann", 1, "/quorum choose A");
  await shown(s, parent, isReady);
  expect((await b.gate())?.conclusion).toBe("action_required");
  const gates = s.events.slice(from).filter((one) => one.kind === "finalOpened");
  expect(gates.map(({ gate }) => gate?.standing)).not.toContain("passed");
});

/** CI runs only on the final pull request. */
const intoMain = {
  ".github/workflows/ci.yml":
    "on: {pull_request: {branches: [main]}}\njobs: {test: {steps: [{run: check}]}}\n",
};

it("opens a closed offer again when the remaining issue is dropped", async () => {
  const { s, admin, parent, offer, ...b } = await halted();
  await admin.closePull(name, "ann", offer);
  await s.pass(20 * minute);
  await admin.comment(name, "ann", parent, "/quorum drop #1");
  await shown(s, parent, isReady);
  await b.passes();
  const final = await b.final();
  expect([final?.state, closedBy(final?.body)]).toEqual(["open", [2]]);
});

it("gates the last head of an offer before it compares the backlog", async () => {
  const { s, admin, parent } = await halted();
  const from = s.events.length;
  await admin.comment(name, "ann", 1, "/quorum choose A");
  await shown(s, parent, isReady);
  const { head } = s.run(parent).branch;
  const since = s.events.slice(from);
  const gated = since.findIndex((one) => one.kind === "finalOpened" && one.gate?.head === head);
  expect(gated).toBeGreaterThan(-1);
  expect(gated).toBeLessThan(since.findIndex(({ kind }) => kind === "backlogCompared"));
});

/** The offer waits for a check that never reports. */
async function offeredWithoutCi() {
  const silent = `${settings}test: test\nlimits: {ciMinutes: 5}\nchecks: {required: [nightly]}\n`;
  const files = { ...intoMain, ".github/quorum.yml": silent };
  const b = await twoIssues({ agents: firstIsUnclear(simulatedAgents({ plan })), files });
  await shown(b.s, b.parent, isFinalOffered);
  return b;
}

it("asks for an approval of an offer whose CI does not report in time", async () => {
  const { s, admin, gate, final, passes } = await offeredWithoutCi();
  await s.within(60 * minute, async () => (await gate())?.conclusion === "action_required");
  await admin.review(name, "ann", (await final())?.number ?? 0, "APPROVE");
  await passes();
});

it("opens an offer again that was closed before its CI had ended", async () => {
  const { s, admin, parent, final } = await offeredWithoutCi();
  await admin.closePull(name, "ann", (await final())?.number ?? 0);
  await s.pass(2 * minute);
  await admin.comment(name, "ann", parent, "/quorum drop #1");
  await s.within(30 * minute, async () => (await final())?.state === "open");
});

const withNightly: Scene = {
  files: {
    ".github/workflows/ci.yml":
      "on: {push: {branches: [main]}, pull_request: {}}\n" +
      "jobs: {test: {steps: [{run: check}]}, nightly: {steps: [{run: check}]}}\n",
  },
  ci: async ({ name: job, dir }: CiJob): Promise<CiResult> =>
    job === "nightly" && !existsSync(join(dir, "fix"))
      ? { conclusion: "failure", output: "not ok 1 - unrelated" }
      : { conclusion: "success", output: "ok" },
};

it("passes without a check that fails on the base, if a rule requires only others", async () => {
  const policy = { rulesets: [{ branches: ["main"], checks: ["test"] }] };
  const b = await twoIssues({ ...withNightly, policy });
  await b.passes();
  expect((await b.gate())?.output.summary).toContain("nightly set aside");
});

it("does not take its units' word against a check that runs only on the final one", async () => {
  const workflow = (on: string, job: string) =>
    `on: ${on}\njobs: {${job}: {steps: [{run: check}]}}\n`;
  const files = {
    ".github/workflows/ci.yml": workflow("{pull_request: {}}", "test"),
    ".github/workflows/main.yml": workflow(
      "{push: {branches: [main]}, pull_request: {branches: [main]}}",
      "nightly",
    ),
  };
  const { s, parent, gate } = await twoIssues({ ...withNightly, files });
  await shown(s, parent, (one) => finalExcuseAsks(one).length > 0);
  await s.within(5 * minute, async () => (await gate())?.conclusion === null);
  expect((await gate())?.output.summary).toContain("nightly fails on main too");
});

it.each(["an approval", "a repair of the base"])(
  "otherwise finishes, and waits for %s",
  async (way) => {
    const { s, admin, parent, ...b } = await twoIssues(withNightly);
    const { run, status } = await shown(s, parent, (one) => finalExcuseAsks(one).length > 0);
    expectIn(status, [finalExcuseAsks(run)[0]?.ask ?? ""]);
    expect([run.merged, (await b.gate())?.conclusion]).toEqual([2, null]);
    expect(
      s.events.filter((one) => one.kind === "finalGatePosted" && one.gate.standing === "passed"),
    ).toEqual([]);
    await (way === "an approval"
      ? admin.review(name, "ann", run.final.number ?? 0, "APPROVE")
      : admin.pushCommit(name, "ann", { branch: "main", message: "Fix CI" }, { fix: "1\n" }));
    await b.passes();
    expect([1, 2].map((issue) => s.run(issue).units[0]?.attempt)).toEqual([1, 1]);
  },
);

it("sends a review of a finished part to its backlog", async () => {
  const { s, admin, parent } = await twoIssues({});
  await shown(s, parent, isReady);
  const pull = s.run(parent).units[0]?.pull ?? 0;
  await admin.review(name, "ann", pull, "COMMENT", "@quorum rename it");
  await s.within(5 * minute, async () => (await s.comments(pull)).length > 0);
  expect((await s.comments(pull)).at(-1)?.body).toContain(`#${parent}`);
});
