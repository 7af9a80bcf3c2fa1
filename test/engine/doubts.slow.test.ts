// Doubts guard the base branch: units go on into the run branch, and the final gate asks once.
import { expect, it } from "vitest";
import { unreviewedFlags } from "../../lab/simulate/doubts.ts";
import { asPart, unit } from "../../lab/simulate/plans.ts";
import { openReviews } from "../../src/cli/terminal-questions.ts";
import { defaultConfig } from "../../src/core/config/settings.ts";
import { gatheredDoubts } from "../../src/core/pull-request/doubts.ts";
import { gateCheck } from "../../src/core/pull-request/report.ts";
import { draftPull } from "../../src/core/report/delivery.ts";
import { doubtsMarkdown } from "../../src/core/report/doubts.ts";
import { finalPull } from "../../src/core/report/pull-request.ts";
import { maintainer, planOf } from "../core/run/facts.ts";
import { backlogStage } from "../features/backlog/backlog.ts";
import { flagging } from "./flagging.ts";
import { minute, stage, type Play, type Stage } from "./stage.ts";

const hour = 60 * minute;

async function flagged(id: string, play: Play = {}) {
  const one = stage({ agents: flagging(id), ...play });
  await one.play(hour);
  return one;
}

async function approve(one: Stage) {
  one.github.pulls.find(({ state }) => state === "open")?.approvedBy.push("ann");
  await one.play(8 * hour);
}

it.each<[string, string, number, Play]>([
  ["capability", "by default", 2, {}],
  ["expectation", "by default", 2, {}],
  ["early-exit", "with named tests", 2, {}],
  ["early-exit", "without a sandbox", 0, { terms: { sandboxed: false } }],
  ["test-weakened", "by default", 0, {}],
  ["build-file", "by default", 0, {}],
  ["capability", "if the merge starts more CI", 0, { terms: { hasCiAfterMerge: true } }],
  [
    "capability",
    "with install scripts",
    0,
    { config: { install: { ...defaultConfig.install, scripts: true } } },
  ],
  ["api-broken", "if the merge starts more CI", 2, { terms: { hasCiAfterMerge: true } }],
  ["stub", "with a severity in the settings", 0, { config: { redFlags: { stub: "person" } } }],
  ["stub", "on the way into the base", 0, { config: { merge: { into: "base" } } }],
  ["stub", "in a run of one unit", 0, { plan: planOf(unit("u1")) }],
])("%s %s lets %i units merge", async (id, _, merged, play) => {
  const run = (await flagged(id, play)).run();
  expect(run.merged).toBe(merged);
  expect(gatheredDoubts(run)).toHaveLength(merged);
  expect(run.units[0]?.gatePosted?.conclusion).toMatch(merged > 0 ? /success/ : /action_required/);
});

it("does not ask again about a unit that waited for its review", async () => {
  const one = await flagged("build-file");
  await approve(one);
  await approve(one);
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 2 });
  expect(gatheredDoubts(one.run())).toEqual([]);
  expect(unreviewedFlags(one.github, [one.run()])).toEqual([]);
  for (const pull of one.github.pulls) pull.approvedBy = [];
  expect(unreviewedFlags(one.github, [one.run()])).toHaveLength(1);
});

it("works through large issues that rewrite tests, despite crashes, and asks once", async () => {
  const one = backlogStage({
    agents: flagging("large", ["an old test"]),
    config: { vote: defaultConfig.vote },
    terms: { follows: true },
    dies: (call) => (call % 97 === 0 ? "after" : null),
  });
  await one.play(4 * hour);
  expect(one.run().final.ready?.gate?.standing).toBe("unreviewed");
  expect(gatheredDoubts(one.run())).toMatchObject(
    [one.a, one.b, one.c].map((issue) => ({
      issue,
      flags: ["large"],
      notes: ["existing tests were rewritten, so please check what they demand now: an old test"],
    })),
  );
  expect(finalPull(one.run()).body).toContain(`\`u2/s1.txt:1\`: \`right\` (issue #${one.b}, in #`);
  expect(one.status()).toContain("need an approving review");
  await approve(one);
  expect(one.run().final.ready?.gate?.standing).toBe("passed");
});

it("leaves no unit's passed gate on the heads of the early draft", async () => {
  const gates = new Map<string, string | null>();
  const one = await flagged("stub", {
    plan: planOf(unit("u1"), unit("u2", ["u1"]), unit("u3", ["u2"])),
    terms: { ciRoute: "final" },
    repository: (usual) => ({
      ...usual,
      check(draft) {
        gates.set(draft.head, draft.conclusion);
        return usual.check(draft);
      },
    }),
  });
  const heads = one
    .run()
    .units.flatMap(({ phase }) => (phase.kind === "merged" ? phase.commit : []));
  expect(heads.map((head) => gates.get(head))).toEqual([
    "cancelled",
    "cancelled",
    "action_required",
  ]);
});

const withPart = { plan: planOf(asPart(unit("u1"))), inner: planOf(unit("u1"), unit("u2")) };

it("asks about a child run's doubts before it merges them into the base branch", async () => {
  const one = await flagged("capability", { ...withPart, config: { merge: { into: "base" } } });
  expect(one.run().merged).toBe(0);
  expect(gateCheck(one.run(), 0).summary).toMatch(/review is needed: capability[^]*s1\.txt:1/);
  await approve(one);
  expect(one.run()).toMatchObject({ phase: { kind: "done" }, merged: 1 });
});

it("asks locally for one review of the result, also for runs two levels down", async () => {
  const one = backlogStage({
    ...withPart,
    agents: (usual) => ({
      ...usual,
      async sample(action, place, call) {
        const answer = await flagging("capability")(usual).sample(action, place, call);
        if (answer.kind !== "brief" || answer.brief.kind !== "change") return answer;
        const units = answer.brief.units.slice(0, 1).map(asPart);
        const isIssue = place.run.started.parent?.isBacklog;
        return isIssue ? { ...answer, brief: { ...answer.brief, units } } : answer;
      },
    }),
  });
  await one.play();
  const heads = new Set<string>();
  const reviews = openReviews(
    () => null,
    ({ head }) => void heads.add(head),
    ({ head }) => heads.has(head),
  );
  const waiting = reviews.waiting(one.run());
  expect(waiting).toMatchObject([{ name: "all", head: one.run().branch.head }]);
  expect(waiting[0]?.text).toMatch(/s1\.txt:1: right \(issue \d+, u\d+\.u1\.u2\)/);
  for (const review of waiting) reviews.approve(review);
  expect(reviews.waiting(one.run())).toEqual([]);
});

it("names the doubts of merged units in the draft of a halted run", async () => {
  const one = await flagged("capability", { green: (branch) => !branch.includes(".u2") });
  void one.engine().tell(one.started.run, { kind: "stopped", at: one.time.now(), by: maintainer });
  await one.play(hour);
  const { delivery } = one.run();
  expect(delivery && draftPull(one.run(), delivery).body).toMatch(/for a doubt[^]*u1\/s1\.txt:1/);
});

it("names every issue of a long list, and a rare flag after a frequent one", () => {
  const all = Array.from({ length: 100 }, (_, n) => {
    const id = n === 99 ? "capability" : "api-broken";
    const lines = [{ id, path: "a.js", line: n + 1, text: "x".repeat(100) }];
    return { issue: n + 1, unit: "u1", pull: n + 200, flags: [id], lines, notes: [] };
  });
  const [text = ""] = doubtsMarkdown(all);
  expect(text.match(/issue #\d+/g)).toHaveLength(100);
  expect(text).toContain("a.js:100");
  expect(text.length).toBeLessThan(10_000);
});
