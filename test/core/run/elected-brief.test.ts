// How briefs enter a run: its own, and a new one for a unit that failed or is too large.
import { describe, expect, it } from "vitest";
import { verdictOf } from "../../../src/core/pull-request/record.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import {
  described,
  answered,
  briefed,
  briefOf,
  childPart,
  commit,
  elect,
  failing,
  fold,
  line,
  branchOpened,
  pullPolled,
  maintainer,
  merged,
  opened,
  planOf,
  plus,
  readyUnit,
  sandboxed,
  spoiled,
  startedWith,
  stateOf,
  unit,
  verified,
  type Settings,
} from "./facts.ts";

const one = planOf(unit("u1"));
const two = planOf(unit("u1"), unit("u2", ["u1"]));
const [a, b] = [commit("a"), commit("b")];
const by = { at: 0, by: maintainer };
const replan = { vote: { replan: true } };
const keys = (run: Run) =>
  allDueActions(described(run)).flatMap(({ key }) => (key === "publish" ? [] : key));

describe("the brief of a run", () => {
  it.each(["answer", "holds"] as const)("ends it without a branch: %s", (kind) => {
    const run = fold(startedWith({ mode: "plan" }), briefed({ kind, reply: "Yes." }));
    expect(run).toMatchObject({ phase: { kind: "done" }, noChange: { kind, reply: "Yes." } });
    expect(keys(run)).toEqual([]);
  });

  it.each<Settings>([{ mode: "plan" }, { config: { approval: "always" } }])(
    "waits for a person with %j",
    (settings) => {
      const run = fold(startedWith(settings), briefed(two));
      expect(keys(run)).toEqual([]);
      expect(keys(plus(run, { kind: "approved", ...by }))).toEqual(["openBranch"]);
    },
  );

  it("is elected anew after a rejection, with the reason and without late samples", () => {
    const first = fold(startedWith({ mode: "plan" }), briefed(one));
    const run = plus(
      first,
      { kind: "rejected", ...by, because: "split it" },
      { kind: "retried", ...by },
    );
    expect(run.briefing.notes.join()).toContain("split it");
    expect(keys(plus(run, briefed(one)))).toEqual(["sample/run/2/brief.0/0"]);
    expect(plus(run, briefed(two, { attempt: 2 }))).toMatchObject({
      final: { isOfOnlyUnit: false },
      plan: two,
      branch: { name: "quorum/7-aaaa" },
      requirements: [{ id: "R1" }],
    });
  });

  it("that arrives while the run is stopped counts after a retry", () => {
    const run = fold(startedWith(), { kind: "stopped", ...by }, briefed(two));
    expect(run.phase.kind).toBe("stopped");
    expect(keys(plus(run, { kind: "retried", ...by }))).toEqual(["openBranch"]);
  });
});

describe("a run of one unit", () => {
  const ready = plus(opened(one), readyUnit(0, a));
  const posted = { kind: "gatePosted", at: 0, unit: 0, head: a, conclusion: "success" } as const;

  it("never merges into the base branch, and is done when its gate opens", () => {
    expect(ready.branch.name).toBe("main");
    expect(keys(ready)).toEqual([`postGate/0/${a}/success`]);
    for (const end of [posted, merged(0, a, b)]) {
      expect(plus(ready, end)).toMatchObject({ phase: { kind: "done" }, final: { number: 100 } });
      expect(keys(plus(ready, end))).toEqual([]);
    }
  });

  it.each([{ head: b }, { conclusion: "action_required" as const }])(
    "goes on after a gate with %j",
    (other) => {
      expect(plus(ready, { ...posted, ...other }).phase.kind).toBe("units");
    },
  );

  it("waits for CI that runs only on pull requests to the base branch", () => {
    const run = plus(
      opened(one, { ...sandboxed, ciRoute: "final" }),
      readyUnit(0, a),
      verified(0, "passed"),
    );
    expect(verdictOf(run, 0).kind).toBe("open");
    expect(verdictOf(plus(run, pullPolled(0, a, "pending")), 0).kind).toBe("waiting");
  });

  it.each([
    ["regression", "action_required"],
    ["large", "success"],
  ])("with the flag %s posts %s", (flag, conclusion) => {
    const run = plus(opened(one, replan), elect(0, 1, { flags: [flag] }), readyUnit(0, a));
    expect(keys(run)).toContain(`postGate/0/${a}/${conclusion}`);
  });

  it("is none where the unit is a part", () => {
    expect(opened(planOf(childPart("u1"))).final.isOfOnlyUnit).toBe(false);
  });

  it("gets a run branch before anything is pushed, where its new brief has several units", () => {
    const run = plus(opened(one, replan), failing(0), briefed(two, { unit: 0 }), elect(0, 2));
    expect(run).toMatchObject({
      final: { isOfOnlyUnit: false },
      branch: { name: "quorum/7-aaaa" },
    });
    expect(keys(run)).toEqual(["openBranch"]);
    expect(keys(plus(run, branchOpened))).toEqual([`push/0/2/${line}`, "beginAhead/1"]);
  });
});

describe("a unit's new brief", () => {
  const failed = plus(opened(two, replan), failing(0));
  const unusable = [0, 1, 2].map((n) => answered({ unit: 0, attempt: 1 }, "brief", n, spoiled()));

  it("is asked for once; then a person is", () => {
    expect(keys(failed)).toEqual(["sample/0/1/brief.0/0"]);
    const again = plus(failed, briefed(one, { unit: 0 }));
    expect(stateOf(again, 0)).toMatchObject({
      attempt: 2,
      evidence: [expect.stringContaining("malformed")],
    });
    expect(plus(again, briefed(two, { unit: 0 })).plan).toBe(again.plan);
    expect(stateOf(plus(again, failing(0, 2)), 0).phase.kind).toBe("blocked");
    expect(stateOf(plus(failed, unusable), 0).phase.kind).toBe("blocked");
  });

  it("splits it in place, and whoever needed it waits for all of its units", () => {
    const split = plus(failed, briefed(two, { unit: 0 }));
    expect(split.plan.units.map(({ id, needs }) => [id, ...needs].join(" "))).toEqual([
      "u1",
      "u2 u1 u3",
      "u3 u1",
    ]);
    const first = plus(split, elect(0, 2), merged(0, a, a));
    expect([split, first, plus(first, elect(2), merged(2, b, b))].map((run) => run.active)).toEqual(
      [[0], [2], [1]],
    );
  });

  it("starts at once what needs only merged units", () => {
    const run = plus(opened(two, replan), elect(0), merged(0, a, a), failing(1));
    expect(plus(run, briefed(planOf(unit("u1"), unit("u2")), { unit: 1 })).active).toEqual([1, 2]);
  });

  it("follows the last failed attempt, and keeps the title that names the branch", () => {
    const start = opened(two, { ...replan, limits: { attemptsMax: 1 } });
    const other = planOf({ ...unit("u1"), title: "Other", does: "better" });
    const run = plus(start, readyUnit(0, a), pullPolled(0, a, "red"), briefed(other, { unit: 0 }));
    expect(run.plan.units[0]).toMatchObject({ title: "Unit u1", does: "better" });
    expect(stateOf(run, 0)).toMatchObject({ branch: a, pull: 100, phase: { kind: "voting" } });
  });

  it("does not take another unit's requirement for one that it numbered alike", () => {
    const plan = planOf({ ...unit("u1"), requirements: [] }, unit("u2", ["u1"]));
    const run = plus(opened(plan, replan), failing(0), briefed(briefOf(one), { unit: 0 }));
    expect(run.plan.units[0]?.requirements).toEqual([]);
  });
});
