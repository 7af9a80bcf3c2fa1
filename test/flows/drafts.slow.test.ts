// Unit pull requests on the local GitHub: drafts that ask nobody for a review, merged all the same.
import { afterEach, expect, it } from "vitest";
import { simulatedSandbox } from "../../lab/simulate/craft.ts";
import { random } from "../../lab/simulate/random.ts";
import { gateCheck } from "../../src/core/pull-request/report.ts";
import { rulesMarkdown } from "../../src/core/report/run-conditions.ts";
import { runBranch } from "../../src/core/run/names.ts";
import { phrases } from "../pins/phrases.ts";
import { until } from "../until.ts";
import { done, expectIn, firstMerged, held, isReady, shown } from "./held.ts";
import { name, settings, stage, tearDown, twoUnits, type Stage } from "./stage.ts";
import { talk } from "./talk.ts";
import { playedOnce } from "./thrift.ts";
import { minute } from "./virtual.ts";

afterEach(tearDown);

const owned = { ".github/CODEOWNERS": "* @ann\n" };
const workflow = (head: string) => ({
  ".github/workflows/ci.yml": `${head}\njobs: {test: {steps: [{run: check}]}}\n`,
});

async function finished(scene: Parameters<typeof stage>[0]) {
  const s = await stage(scene);
  const issue = await s.labelled();
  await done(s, issue);
  return { s, issue, pulls: await s.pulls() };
}

const asked = async (s: Stage) =>
  await Promise.all((await s.pulls()).map((p) => s.forge.admin.requestedReviewers(name, p.number)));

it("asks code owners for the final pull request only, which has the gate's check", async () => {
  const { s, issue, pulls } = await finished({ files: owned });
  const merged = { draft: true, merged_at: expect.any(String) };
  expect(pulls).toMatchObject([merged, merged, { draft: false, state: "open" }]);
  expect(await asked(s)).toEqual([[], [], ["ann"]]);
  const [, last, final] = pulls.map((one) => one.head.sha);
  expect(final).toBe(last);
  expect(await s.check(final ?? "", "quorum/gate")).toMatchObject({
    conclusion: "success",
    output: { title: gateCheck(s.run(issue), "final").title },
  });
  expect(s.logged).toEqual([]);
});

/** A run in a repository without drafts, whose first unit a person merges. */
const mergedByHand = playedOnce(async () => {
  const { s, issue, pull, admin, release } = await held({ policy: { withoutDrafts: true } });
  await admin.mergePull(name, "ann", pull.number);
  await until("the merge is seen", () => s.run(issue).merged === 1);
  release();
  await done(s, issue);
  const head = await s.head(runBranch(s.run(issue).started));
  await until(
    "the whole is judged",
    () => s.run(issue).final.ready?.gate?.standing === "unreviewed",
  );
  const gate = await s.check(head ?? "", "quorum/gate");
  return { gate, pulls: await s.pulls(), requests: admin.requests() };
});

it("counts a unit that was merged by hand, but does not pass the final pull request", async () => {
  const { gate, pulls } = await mergedByHand();
  expect([pulls.length, gate?.conclusion]).toEqual([3, "action_required"]);
});

it("finds the commit of a manual merge without `merge_commit_sha`", async () => {
  const scene = { apiVersion: "2026-03-10", policy: { withoutDrafts: true } } as const;
  const { s, issue, pull, admin } = await held(scene);
  const commit = await admin.mergePull(name, "ann", pull.number, "squash");
  await until("the merge is seen", () => s.run(issue).merged === 1);
  expect(s.run(issue).units[0]?.phase).toMatchObject({ commit });
});

it("opens them as ready where the plan has no drafts, and asks GitHub once", async () => {
  const { pulls, requests } = await mergedByHand();
  expect(pulls.map((one) => one.draft)).toEqual([false, false, false]);
  // The first asks whether the App may write workflows.
  const refused = requests.filter((one) => one.status === 422);
  expect(refused.map(({ path }) => path.split("/").at(-1))).toEqual(["access_tokens", "pulls"]);
});

it("opens them as ready where a workflow skips drafts, and says so", async () => {
  const files = workflow("on: pull_request\nenv: {SKIP: github.event.pull_request.draft}");
  const { s, issue, pulls } = await finished({ files });
  expect(pulls.map((one) => one.draft)).toEqual([false, false, false]);
  const { run, status } = await shown(s, issue, isReady);
  expect(run.started.ciSkipsDrafts).toBe(true);
  expectIn(status, rulesMarkdown(run));
});

it("ends the draft when a person has to decide", async () => {
  const { s, pull, admin } = await held({ files: owned });
  expect(pull.draft).toBe(true);
  await admin.review(name, "ann", pull.number, "REQUEST_CHANGES", "Not like this.");
  await until("it is ready", async () => (await s.pulls())[0]?.draft === false);
  expect(await asked(s)).toEqual([["ann"]]);
});

it("closes units that GitHub does not mark as merged", async () => {
  const { s, issue, pulls } = await finished({ policy: { indirectMerges: "default branch" } });
  expect(pulls.map((one) => one.state)).toEqual(["closed", "closed", "open"]);
  expect(s.run(issue).merged).toBe(2);
});

/** A run whose reads lag behind its writes, and whose first attempt fails in CI. */
const lagging = playedOnce(async () => {
  let runs = 0;
  const ci = async () => {
    runs += 1;
    return { conclusion: runs === 1 ? "failure" : "success", output: "" } as const;
  };
  const s = await talk({ plan: twoUnits, readLagMs: 20_000, ci });
  await s.pass(minute);
  await s.reaches(await s.labelled(), "review");
  return { requests: s.admin.requests(), counts: ["pushed", "displaced"].map(s.count) };
});

it("waits until GitHub knows a branch that was just pushed", async () => {
  expect((await lagging()).requests).toContainEqual(
    expect.objectContaining({ method: "POST", path: `/repos/${name}/pulls`, status: 422 }),
  );
});

it("does not mistake a pull request that lags behind its branch for a manual push", async () => {
  expect((await lagging()).counts).toEqual([3, 0]);
});

it("starts the run branch at the base's head when its workflows have changed", async () => {
  const s = await talk({ plan: twoUnits });
  const issue = await s.reach("quorum", "approval");
  await s.told(issue, "/quorum approve");
  const order = { branch: "main", message: "Change CI" };
  const changed = await s.forge.admin.pushCommit(
    name,
    "ann",
    order,
    workflow("on: [pull_request]"),
  );
  await s.command("ann", issue, "/quorum approve");
  await s.within(minute, () => s.run(issue).branch.head !== null || s.logged.length > 0);
  expect(s.run(issue).branch.heads.at(-1)).toBe(changed);
  await s.reaches(issue, "review");
});

it("continues on its branch when the base's workflows change later", async () => {
  const { s, issue, admin, release } = await held();
  const order = { branch: "main", message: "Change CI" };
  await admin.pushCommit(name, "ann", order, workflow("on: [pull_request]"));
  release();
  await done(s, issue);
  expect(s.logged).toEqual([]);
});

it("does not merge into a branch that somebody retargeted the pull request to", async () => {
  const { s, issue, pull, admin, release } = await held();
  const before = await s.head("main");
  await fetch(`${s.forge.url}/repos/${name}/pulls/${pull.number}`, {
    method: "PATCH",
    headers: { authorization: `token ${await admin.createUserToken("ann")}` },
    body: JSON.stringify({ base: "main" }),
  });
  release();
  await until("the gate has acted", () => s.run(issue).units[0]?.phase.kind !== "elected");
  expect(await s.head("main")).toBe(before);
  await s.told(issue, phrases.pullRetargeted);
  await s.command("ann", issue, "/quorum retry");
  await firstMerged(s, issue);
  expect(await s.head("main")).toBe(before);
});

it("holds the final draft's gate while CI on the run branch has not passed", async () => {
  const faults = { api: 0, count: () => {} };
  const sandbox = simulatedSandbox(
    random("sandbox"),
    async () => {},
    faults,
    () => {},
  );
  const ci = async () => ({ conclusion: "failure", output: "no" }) as const;
  const files = {
    ...workflow("on: {pull_request: {branches: [main]}}"),
    ".github/quorum.yml": `${settings}test: test\n`,
  };
  const s = await stage({ files, sandbox, ci });
  const issue = await s.labelled();
  await s.told(issue, "`limits.attemptsMax`");
  const final = (await s.pulls()).find((one) => one.base.ref === "main");
  expect(final?.draft).toBe(true);
  expect(await s.check(final?.head.sha ?? "", "quorum/gate")).toMatchObject({
    status: "in_progress",
  });
});
