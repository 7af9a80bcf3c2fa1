// A backlog that comes in two milestones: what goes on during the review, and after the merge.
import { expect, it } from "vitest";
import { ancestry, standsAt } from "../../../lab/simulate/hub.ts";
import { unit } from "../../../lab/simulate/plans.ts";
import { pushToBase } from "../../../lab/simulate/reviewer.ts";
import { listedDecisions } from "../../../src/core/decisions/run/listed.ts";
import { readOverruling } from "../../../src/core/decisions/run/overrule.ts";
import type { RunId } from "../../../src/core/run/names.ts";
import { assert } from "../../../src/core/kernel.ts";
import { finalPull } from "../../../src/core/report/pull-request.ts";
import { statusComment } from "../../../src/core/report/status-comment.ts";
import { budgetOf, type Run } from "../../../src/core/run/state.ts";
import { vouchedAt } from "../../../src/features/backlog/run/parts.ts";
import { recallIssues } from "../../../src/features/memory/engine.ts";
import type { EarlierIssue } from "../../../src/features/memory/model.ts";
import { earlierIssuesOf } from "../../../src/features/memory/run.ts";
import { choice } from "../../core/decisions/facts.ts";
import { decision } from "../../core/run/answers.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, type Play } from "../../engine/stage.ts";
import { closedBy } from "../../flows/backlog.ts";
import { firstIsUnclear } from "../backlog/backlog.ts";
import { milestoneStage, tenIssues, twoMilestones } from "./story.ts";

async function inReview(play?: Play) {
  const one = milestoneStage(play);
  await one.play(90 * minute);
  return one;
}

const issuesOf = ({ plan }: Run) => plan.units.map(({ issue }) => issue);

it("proposes what fits, and lets the rest win its votes without pushing any of it", async () => {
  const one = await inReview();
  const [first, next, all] = [one.run(), one.next(), issuesOf(one.run())];
  const pull = one.pullOf(first).number;
  expect(closedBy(finalPull(first).body)).toEqual(all.slice(0, 4));
  expect(finalPull(first).body).toContain("leaves 6 issues to a later milestone");
  expect(finalPull(first).body).not.toContain("Left out");
  expect(statusComment(first)).toContain(`commands for this milestone on #${pull}`);
  expect(issuesOf(next)).toEqual(all.slice(4));
  const phases = all.slice(4).map((issue = 0) => one.child(issue)?.units[0]?.phase.kind);
  expect(phases).toEqual(Array(6).fill("elected"));
  expect(statusComment(next)).toMatch(`Unit u5: goes on when #${pull} is merged`);
  expect(statusComment(next)).toContain("waiting for another issue");
  expect(standsAt(one.github, next.branch.name)).toBeNull();
  expect(one.github.pulls.filter(({ state }) => state === "open")).toHaveLength(1);
});

/** Issues with these numbers of files, whose agents are slow enough for the next to begin ahead. */
async function withSizes(sizes: readonly number[], needsLast = true) {
  const needs = (i: number) => (i > 0 && needsLast ? [`u${i}`] : []);
  const units = sizes.map((files, i) => ({ ...unit(`u${i + 1}`, needs(i), files), lines: 1 }));
  const solvedIn = new Map<string, Set<RunId>>();
  const one = await inReview({
    plan: planOf(...units),
    watch(event, { started: { issue, run } }) {
      if (event.kind === "answered" && event.sample.role === "code")
        solvedIn.set(issue.title, (solvedIn.get(issue.title) ?? new Set<RunId>()).add(run));
    },
  });
  return {
    one,
    all: issuesOf(one.run()),
    solves: () => [...solvedIn.values()].map(({ size }) => size),
  };
}

it("counts issues under way by their patches, before any has finished", async () => {
  const { one, all, solves } = await withSizes([140, 140, 140, 140]);
  expect(closedBy(finalPull(one.run()).body)).toEqual(all.slice(0, 1));
  expect(
    one
      .run()
      .units.slice(1)
      .map(({ child }) => child),
  ).toEqual([null, null, null]);
  expect(solves()).toEqual([1, 1]);
});

it.each([true, false])(
  "moves an issue that overfills it to the next, with its patch (needs: %s)",
  async (needsLast) => {
    const { one, all, solves } = await withSizes([60, 60, 200, 1], needsLast);
    const first = finalPull(one.run()).body;
    expect(closedBy(first)).toEqual(all.slice(0, 2));
    expect(first).not.toContain("Left out");
    expect(one.github.pulls.filter(({ state }) => state === "open")).toHaveLength(1);
    await one.squash(one.run());
    const second = one.journal
      .ofIssue(1, 7)
      .map(({ run }) => one.engine().read(run))
      .find((run) => run?.started.milestone?.number === 2);
    assert(!!second, "the second milestone has begun");
    expect(closedBy(finalPull(second).body)).toEqual([all[2]]);
    expect(solves()).toEqual([1, 1, 1, 1]);
  },
);

it("continues after a squash with only its own commits, and closes the parent", async () => {
  const one = await twoMilestones();
  const next = one.next();
  expect([one.run().phase.kind, next.phase.kind]).toEqual(["done", "review"]);
  expect(closedBy(finalPull(next).body)).toEqual([7, ...issuesOf(next)]);
  const [head, base] = [next.branch.head, standsAt(one.github, "main")];
  assert(head !== null && base !== null, "both branches exist");
  expect(ancestry(one.github, head).length - ancestry(one.github, base).length).toBe(6);
  await one.squash(next);
  expect(one.journal.live()).toEqual([]);
});

it("hands an issue that no longer fits what was merged to a corrector", async () => {
  const roles: string[] = [];
  const one = await inReview({
    watch(event, { started }) {
      if (event.kind === "answered" && started.issue.title === "Unit u5")
        roles.push(event.sample.role);
    },
  });
  roles.length = 0;
  pushToBase(one, "u5/s1.txt");
  await one.squash(one.run());
  expect(roles[0]).toBe("examine");
});

it("records next to nothing during a long review", async () => {
  const one = await inReview();
  const count = () => [...one.journal.read(one.next().started.run)].flat().length;
  const before = count();
  await one.play(24 * 60 * minute);
  expect(count() - before).toBeLessThan(50);
});

it("shares one budget, and returns what the review has not used", async () => {
  const one = await inReview();
  const total = one.started.config.budget.runUsd;
  const limitOf = (run: Run) => budgetOf(run).runUsd;
  const spent = ({ spend }: Run) => (spend.spent + spend.children.microUsd) / 1e6;
  expect(limitOf(one.run()) + limitOf(one.next())).toBeCloseTo(total, 5);
  expect(limitOf(one.run())).toBeCloseTo(spent(one.run()) * 1.2, 3);
  await one.squash(one.run());
  expect(spent(one.run()) + limitOf(one.next())).toBeCloseTo(total, 5);
});

it("shows later agents the earlier issues, and trusts no text since the first start", async () => {
  const recalled = new Map<string, readonly EarlierIssue[]>();
  const one = await inReview({
    agents: (usual) => ({
      ...usual,
      sample(action, place, call) {
        recalled.set(place.run.started.issue.title, place.earlier ?? []);
        return usual.sample(action, place, call);
      },
    }),
  });
  const numbers = recalled.get("Unit u7")?.map(({ number }) => number);
  expect(numbers).toEqual(issuesOf(one.run()).slice(0, 6));
  expect(vouchedAt(one.next())).toBe(one.started.at);
  expect(one.child(one.a + 5)?.started).not.toHaveProperty("milestone");
});

it("lists a guess of an earlier milestone that an issue has reversed, and forgets it", async () => {
  const next = (await twoMilestones()).next();
  const [{ milestone }, [first, ...rest]] = [next.started, next.units];
  assert(!!milestone && !!first?.child?.view, "its first issue is merged");
  const points = [{ id: "3.1", says: "The code is QUERY_ERROR.", call: null }];
  const overruled = [{ id: "3.1", quote: "use E_PARSE", isReversed: true }] as const;
  const run: Run = {
    ...next,
    started: {
      ...next.started,
      milestone: { ...milestone, earlier: [{ number: 3, text: "", points }] },
    },
    units: [
      { ...first, child: { ...first.child, view: { ...first.child.view, overruled } } },
      ...rest,
    ],
  };
  expect(listedDecisions(run)).toMatchObject([{ issue: 3, others: ["The code is QUERY_ERROR."] }]);
  expect(earlierIssuesOf(run)[0]?.points).toEqual([]);
});

it("says that a full milestone waits for an issue that needs a person", async () => {
  const units = tenIssues.units.map((one) => ({ ...one, needs: [] }));
  const one = await inReview({ plan: { ...tenIssues, units }, agents: firstIsUnclear });
  expect(statusComment(one.run())).toMatch(/This milestone is full.*\/quorum drop/u);
});

it("tells the next milestone's agents what was answered during the review", async () => {
  const decisions = [decision("It is lower case.", { others: ["It is upper case."] })];
  const one = await inReview({
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const answer = await usual.sample(action, place, call);
        const isFirst = place.run.started.issue.title === "Unit u1";
        if (!isFirst || answer.kind !== "code" || !answer.examination) return answer;
        return { ...answer, examination: { ...answer.examination, decisions } };
      },
    }),
  });
  const read = readOverruling(one.run(), choice("1b", { at: one.time.now() }));
  assert(read?.ok === true, "the decision is listed");
  await one.tell(read.value);
  await one.play(30 * minute);
  const runs = { read: (id: RunId) => one.engine().read(id), loaded: () => undefined };
  const child = one.child(one.a + 5);
  assert(!!child, "an issue works ahead");
  const issues = await recallIssues(child, child.started.base.head, runs);
  const answered = issues.flatMap(({ points }) => points.filter(({ by }) => by));
  expect(answered).toMatchObject([{ says: expect.stringContaining("upper case"), isComing: true }]);
});

it("waits while the milestone is closed, and ends if its run does", async () => {
  const one = await inReview();
  one.pullOf(one.run()).state = "closed";
  one.engine().wake();
  await one.play(30 * minute);
  expect([one.run().phase.kind, one.next().phase.kind]).toEqual(["stopped", "units"]);
  await one.tell({ kind: "failed", at: one.time.now(), because: "a test says so" });
  expect(statusComment(one.next())).toMatch(/failed[^]*has ended without a merge/u);
  expect(one.journal.live()).toEqual([]);
});

it("makes no milestone where nobody reviews a pull request, as in a local run", async () => {
  const { follows: _onGitHub, ...local } = milestoneStage().started;
  const one = milestoneStage();
  await Promise.all([one.engine().start(local), one.time.run(() => false, 90 * minute)]);
  expect([one.run().phase.kind, one.journal.ofIssue(1, 7).length]).toEqual(["done", 1]);
});

it.each(["milestoneBegun", "milestoneMerged", "milestoneReleased"])(
  "loses and repeats nothing if the process dies before it records %s",
  async (kind) => {
    const one = milestoneStage({
      dies: () => (one.deaths() === 0 && one.calls.at(-1) === `append ${kind}` ? "before" : null),
    });
    await one.play(90 * minute);
    const limits = budgetOf(one.run()).runUsd + budgetOf(one.next()).runUsd;
    expect(limits).toBeCloseTo(one.started.config.budget.runUsd, 5);
    await one.squash(one.run());
    expect([one.deaths(), one.journal.ofIssue(1, 7).length]).toEqual([1, 2]);
    expect([one.next().phase.kind, one.next().merged]).toEqual(["review", 6]);
  },
);
