// Pull requests that somebody puts into one of GitHub's stacks, by each way in which Quorum merges.
import { afterEach, expect, it } from "vitest";
import type { Policy, Ruleset } from "../../lab/forge/policy.ts";
import { updateAt } from "../../src/core/final-pull-request/run/updates-from-base.ts";
import { firstAskOf, shows, unitQueued } from "./status.ts";
import { until } from "../until.ts";
import { proposeFix } from "./backlog.ts";
import { done, firstMerged, held, oneUnit } from "./held.ts";
import { name, settings, stage, tearDown, type Stage } from "./stage.ts";

afterEach(tearDown);

const onMain = (rules: Omit<Ruleset, "branches">): Policy => ({
  rulesets: [{ branches: ["main"], ...rules }],
});
const merged = async (s: Stage) =>
  (await s.pulls()).flatMap((one) => (one.merged_at ? one.number : []));

async function askedToUnstack(s: Stage, issue: number): Promise<void> {
  const status = await shows(
    s,
    issue,
    ({ units: [first] }) => first?.deferred?.isStacked && first.deferred.because,
  );
  expect(status).toContain(firstAskOf(s.run(issue)));
}

/** Quorum is to merge #2 into main, and #3 is a person's. */
async function stacked(members: readonly number[], policy: Policy = {}) {
  const ci = Promise.withResolvers<{ conclusion: "success"; output: string }>();
  const files = { ".github/quorum.yml": `${settings}merge: {into: base}\n` };
  const s = await stage({ plan: oneUnit, files, policy, ci: () => ci.promise });
  const { admin } = s.forge;
  await admin.setPermission(name, "eve", "write");
  await s.labelled();
  await until("a pull request", async () => (await s.pulls()).length > 0);
  await proposeFix(s.forge, 99);
  await admin.stack(name, members);
  ci.resolve({ conclusion: "success", output: "ok" });
  return { s, admin };
}

it("merges the lowest member alone, once the rules allow it", async () => {
  const { s, admin } = await stacked(
    [2, 3],
    onMain({ linearHistory: true, pullRequest: { approvals: 1 } }),
  );
  await s.told(1, /At least 1 approving review.*#2\b/u);
  await admin.review(name, "ann", 2, "APPROVE");
  await done(s, 1);
  expect(await merged(s)).toEqual([2]);
  expect(s.logged).toEqual([]);
});

it("adds the lowest member alone to the merge queue", async () => {
  const { s, admin } = await stacked([2, 3], onMain({ mergeQueue: true }));
  await shows(s, 1, unitQueued);
  expect(await admin.mergeGroup(name, 3)).toBeNull();
  expect(await admin.advanceQueue(name, 2)).toBe("merged");
  await done(s, 1);
});

it.each([{}, onMain({ mergeQueue: true })])("takes no lower member along: %j", async (policy) => {
  const { s, admin } = await stacked([3, 2], policy);
  await askedToUnstack(s, 1);
  expect([await merged(s), await admin.mergeGroup(name, 3)]).toEqual([[], null]);
});

it("merges an unstacked pull request once it has its base again", async () => {
  const { s, admin } = await stacked([3, 2]);
  await askedToUnstack(s, 1);
  await admin.unstack(name, 2);
  const polls = () => s.events.filter(({ kind }) => kind === "pullPolled").length;
  const before = polls();
  await until("further polls", () => {
    s.engine.wake();
    return polls() > before + 2;
  });
  await admin.editPull(name, "ann", 2, { base: "main" });
  await done(s, 1);
  expect([await merged(s), s.run(1).units[0]?.attempt]).toEqual([[2], 1]);
});

/** A unit's pull request above one from the run branch to main, as GitHub suggests it. */
async function aboveRunBranch(isRuled: boolean) {
  const { s, admin, issue, pull, release } = await held();
  const head = pull.base.ref;
  await admin.pushCommit(name, "ann", { branch: head, message: "Note" }, { note: "note" });
  const lower = await admin.openPull(name, "ann", { title: "All", head, base: "main" });
  await admin.stack(name, [lower, pull.number]);
  if (isRuled) await admin.setPolicy(name, { rulesets: [{ branches: [head], pullRequest: {} }] });
  release();
  return { s, admin, issue };
}

it("moves only the run branch for a unit that is stacked on it", async () => {
  const { s, issue } = await aboveRunBranch(false);
  await firstMerged(s, issue);
  expect(await s.head("main")).toBe(s.run(issue).started.base.head);
});

it("waits until that unit is unstacked where a rule forbids the push", async () => {
  const { s, admin, issue } = await aboveRunBranch(true);
  await askedToUnstack(s, issue);
  expect(await merged(s)).toEqual([]);
  await admin.unstack(name, 2);
  await firstMerged(s, issue);
  expect(await s.head("main")).toBe(s.run(issue).started.base.head);
});

it("merges no lower member into the final pull request, and warns its reviewer", async () => {
  const s = await stage({ plan: oneUnit });
  await done(s, await s.labelled());
  await s.forge.admin.stack(name, [await proposeFix(s.forge, 99), 2]);
  s.engine.wake();
  await shows(s, 1, (run) => run.final.ready?.base?.stack === "upper" && firstAskOf(run));
  expect(updateAt(s.run(1))).toBe(Infinity);
});
