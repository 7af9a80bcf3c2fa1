// What should be running, and from when: waits are arithmetic, never loops.
import { describe, expect, it } from "vitest";
import type { Instant } from "../../../src/core/kernel.ts";
import { nextToMerge } from "../../../src/core/pull-request/merge-order-and-drafts.ts";
import { keyOf, laneOf } from "../../../src/core/run/action.ts";
import type { Event } from "../../../src/core/run/event.ts";
import { retryAt } from "../../../src/core/run/failed-action-retries.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import {
  described,
  commit,
  elect,
  line,
  pullPolled,
  maintainer,
  merged,
  next,
  opened,
  passed,
  planOf,
  plus,
  pulled,
  pushed,
  readyUnit,
  sandboxed,
  unit,
  verified,
  wakeAt,
} from "./facts.ts";

const one = planOf(unit("u1"));
const [a, b, c, d] = [commit("a"), commit("b"), commit("c"), commit("d")];
const keys = (run: Run): string[] => allDueActions(described(run)).map((due) => due.key);
const dueOf = (run: Run, key: string): Instant | undefined =>
  allDueActions(run).find((due) => due.key === key)?.due;

const failure = (
  key: string,
  at: Instant,
  more: Partial<Extract<Event, { kind: "actionFailed" }>> = {},
): Event => ({
  kind: "actionFailed",
  at,
  key,
  because: "502",
  outcome: "none",
  retryAfterMs: null,
  lasting: false,
  ...more,
});

describe("an action that failed", () => {
  it("waits one second, then twice as long each time, at most five minutes", () => {
    const known = { model: 0, at: 0, because: "", outcome: "none", retryAfterMs: null } as const;
    const wait = (times: number) => retryAt({ ...known, times, lasting: false }, 60_000);
    expect([1, 2, 3, 8, 9, 10, 40].map(wait)).toEqual([
      1000, 2000, 4000, 128_000, 256_000, 300_000, 300_000,
    ]);
  });

  it("waits as long as it was asked to, and the quiet time when its outcome is unknown", () => {
    const push = `push/0/1/${line}`;
    const run = plus(opened(one), elect(0));
    expect(dueOf(plus(run, failure(push, 500)), push)).toBe(1500);
    expect(dueOf(plus(run, failure(push, 500, { retryAfterMs: 9000 })), push)).toBe(9500);
    expect(dueOf(plus(run, failure(push, 500, { outcome: "unknown" })), push)).toBe(60_500);
  });

  it("waits for a call or a retry where only somebody else can help", () => {
    const run = plus(opened(one), failure("publish", 0, { lasting: true }));
    expect(run.phase.kind).toBe("blocked");
    expect(allDueActions(run).map((d) => [d.key, d.due])).toEqual([["publish", Infinity]]);
    expect(next(run, 1e15)).toEqual([]);
    expect(wakeAt(run, 0)).toBeNull();
    const retried = plus(run, { kind: "retried", at: 5, by: maintainer });
    expect(dueOf(retried, "publish")).toBeLessThan(Infinity);
  });

  it("holds nothing else back", () => {
    const run = plus(opened(one), failure("sample/0/1/code.0/0", 0));
    expect(dueOf(run, "sample/0/1/code.0/0")).toBe(1000);
    expect(dueOf(run, "sample/0/1/code.0/1")).toBe(0);
    expect(next(run, 500).map(keyOf)).not.toContain("sample/0/1/code.0/0");
    expect(next(run, 1000).map(keyOf)).toContain("sample/0/1/code.0/0");
    expect(wakeAt(run, 500)).toBe(1000);
  });
});

describe("after a process took the run up again", () => {
  const resumed: Event = { kind: "resumed", at: 1000 };

  it("writes wait out the quiet time, for an earlier one may still be on its way", () => {
    const run = plus(opened(one), elect(0), resumed);
    expect(dueOf(run, `push/0/1/${line}`)).toBe(61_000);
    expect(dueOf(run, "publish")).toBe(61_000);
  });

  it("samples and looks do not wait", () => {
    const voting = plus(opened(one), resumed);
    expect(dueOf(voting, "sample/0/1/code.0/0")).toBe(0);
    const out = plus(opened(one), elect(0), pushed(0, a), pulled(0), resumed);
    expect(dueOf(out, `pollPull/0/${a}`)).toBe(0);
  });
});

describe("merges", () => {
  const two = planOf(unit("u1"), unit("u2"));
  const green = plus(opened(two), ...readyUnit(0, a), ...readyUnit(1, b));
  const ready = plus(green, passed(0, a), passed(1, b));

  it("follow the gate's check, which a rule may require", () => {
    expect(keys(green)).toContain(`postGate/0/${a}/success`);
    expect(keys(green).some((k) => k.startsWith("merge"))).toBe(false);
  });

  it("count a run branch that stands at a unit's head as its merge", () => {
    const after = plus(ready, { kind: "branchMoved", at: 0, head: a });
    expect([after.merged, after.branch.foreign]).toEqual([1, []]);
  });

  it("take turns in plan order, one at a time", () => {
    expect(nextToMerge(ready)).toBe(0);
    expect(keys(ready).filter((k) => k.startsWith("merge"))).toEqual([`merge/0/${a}`]);
  });

  it("share a lane, so that a second never starts beside the first", () => {
    const lanes = allDueActions(ready)
      .filter((due) => due.action.kind === "merge")
      .map((due) => laneOf(due.action, due.key));
    expect(lanes).toEqual(["merge"]);
    expect(laneOf({ kind: "pollPull", unit: 0, head: a }, "pollPull/0")).toBe("pollPull/0");
  });

  it("are all held while the outcome of one is unknown", () => {
    const held = plus(ready, failure(`merge/0/${a}`, 100, { outcome: "unknown" }));
    const request = plus(held, pullPolled(0, a, "green", { changesRequestedBy: ["ann"] }));
    expect(nextToMerge(request)).toBe(1);
    expect(dueOf(request, `merge/1/${b}`)).toBe(60_100);
  });

  it("wait for the unit to be rebuilt on the run branch when it has moved", () => {
    const after = plus(ready, merged(0, a, c));
    expect(keys(after)).toContain(`push/1/1/${c}`);
    expect(keys(after).some((k) => k.startsWith("merge"))).toBe(false);
    const rebuilt = plus(after, pushed(1, d, c), pullPolled(1, d, "green"), passed(1, d));
    expect(keys(rebuilt)).toContain(`merge/1/${d}`);
  });

  it("rebuild only the unit whose turn it is", () => {
    const three = planOf(unit("u1"), unit("u2"), unit("u3"));
    const all = plus(opened(three), ...[a, b, c].flatMap((h, i) => readyUnit(i, h)));
    const after = plus(all, merged(0, a, d));
    expect(keys(after).filter((k) => k.startsWith("push"))).toEqual([`push/1/1/${d}`]);
  });

  it("verify the rebuilt unit in the sandbox before it is pushed again", () => {
    const green = (i: number, head: typeof a): readonly Event[] => [
      ...elect(i),
      verified(i, "passed"),
      pushed(i, head),
      pulled(i),
      pullPolled(i, head, "green"),
    ];
    const after = plus(opened(two, sandboxed), ...green(0, a), ...green(1, b), merged(0, a, c));
    expect(keys(after)).toContain(`verify/1/1/${c}`);
    expect(keys(after).some((k) => k.startsWith("push"))).toBe(false);
    const passed = plus(after, verified(1, "passed", { onto: c }));
    expect(keys(passed)).toContain(`push/1/1/${c}`);
  });

  it("do not take the run branch back when an older one is told after a newer", () => {
    const newer = plus(ready, merged(0, a, c), { kind: "branchMoved", at: 0, head: d });
    const late = plus(newer, merged(1, b, c));
    expect(late.merged).toBe(2);
    expect(late.branch.head).toBe(d);
  });
});

describe("open pull requests", () => {
  const three = planOf(unit("u1"), unit("u2"), unit("u3"));
  const run = plus(opened(three, { limits: { openPullsMax: 2 } }), elect(2), elect(1), elect(0));

  const pushes = (r: Run) => keys(r).filter((k) => k.startsWith("push"));

  it("are pushed in plan order, each when the one before it is merged", () => {
    expect(pushes(run)).toEqual([`push/0/1/${line}`]);
    const states = [[pushed(0, a)], [pushed(0, a), pulled(0), pullPolled(0, a, "green")]];
    for (const events of states) expect(pushes(plus(run, events))).toEqual([]);
    expect(pushes(plus(run, pushed(0, a), pulled(0), merged(0, a, c)))).toEqual([`push/1/1/${c}`]);
  });

  it("that wait for a person hold up no other, up to the limit", () => {
    const disputed = (i: number, head: typeof a) => [
      pushed(i, head),
      pulled(i),
      pullPolled(i, head, "green", { changesRequestedBy: ["ann"] }),
    ];
    expect(pushes(plus(run, disputed(0, a)))).toEqual([`push/1/1/${line}`]);
    expect(pushes(plus(run, disputed(0, a), disputed(1, b)))).toEqual([]);
  });
});

describe("a description", () => {
  const failed = plus(opened(one), elect(0), pushed(0, a), pulled(0), pullPolled(0, a, "red"));
  const writtenFor = (attempt: number): Event => ({
    kind: "opened",
    at: 0,
    unit: 0,
    pull: 100,
    attempt,
  });
  const correction = [...elect(0, 2), pushed(0, b, line, 2)];

  it("is written again if a new attempt began while it was on its way", () => {
    expect(keys(plus(failed, writtenFor(1), correction))).toContain("open/0");
    expect(keys(plus(failed, correction, writtenFor(2)))).not.toContain("open/0");
  });
});

describe("looks at CI", () => {
  const out = plus(opened(one), elect(0), pushed(0, a), pulled(0));

  it("come at once, then at the run's own pace", () => {
    expect(dueOf(out, `pollPull/0/${a}`)).toBe(0);
    const seen = plus(out, pullPolled(0, a, "pending", { at: 1000 }));
    expect(dueOf(seen, `pollPull/0/${a}`)).toBe(31_000);
  });

  it("are followed by the gate's verdict on that head, posted once", () => {
    const seen = plus(out, pullPolled(0, a, "green"));
    const key = `postGate/0/${a}/success`;
    expect(keys(seen)).toContain(key);
    const posted: Event = { kind: "gatePosted", at: 0, unit: 0, head: a, conclusion: "success" };
    expect(keys(plus(seen, posted))).not.toContain(key);
    const asked = plus(out, pullPolled(0, a, "green", { changesRequestedBy: ["ann"] }));
    expect(keys(asked)).toContain(`postGate/0/${a}/action_required`);
  });
});

describe("where CI runs on no unit", () => {
  const green = (i: number, head: typeof a, onto = line): readonly Event[] => [
    ...elect(i),
    verified(i, "passed", { onto }),
    pushed(i, head, onto),
    pulled(i),
    pullPolled(i, head, "green"),
  ];
  const two = planOf(unit("u1"), unit("u2", ["u1"]));
  const early = opened(two, { ciRoute: "final", ...sandboxed });
  const firstIn = plus(early, ...green(0, a), merged(0, a, b));

  it("an early draft carries it once something is merged", () => {
    expect(keys(early)).not.toContain("openFinal/draft");
    expect(keys(firstIn)).toContain("openFinal/draft");
    const drafted = plus(firstIn, { kind: "finalOpened", at: 0, pull: 9, draft: true });
    expect(keys(drafted)).not.toContain("openFinal/draft");
  });

  it("the final pull request waits until CI is green on the run branch's head", () => {
    const drafted = plus(firstIn, { kind: "finalOpened", at: 0, pull: 9, draft: true });
    const closing = plus(drafted, ...green(1, c, b), merged(1, c, d));
    expect(keys(closing)).toContain("openFinal/draft");
    const all = plus(closing, {
      kind: "finalOpened",
      at: 0,
      pull: 9,
      draft: true,
      gate: { head: d, standing: "waiting" },
    });
    expect(all.phase.kind).toBe("closing");
    expect(keys(all)).toContain("pollFinal");
    const look = (ci: "green" | "pending" | "red", head = d): Event => {
      const none = { failed: [], approvedBy: [], changesRequestedBy: [] };
      return { kind: "branchPolled", at: 1000, head, ci, because: ci, ...none };
    };
    expect(keys(plus(all, look("green", b)))).not.toContain("openFinal/ready");
    expect(dueOf(plus(all, look("pending")), "pollFinal")).toBe(31_000);
    expect(keys(plus(all, look("green")))).toContain("openFinal/ready");
    expect(plus(all, look("red")).phase).toMatchObject({ kind: "blocked" });
    const silent = plus(all, look("pending"), { ...look("pending"), at: 7_201_000 });
    expect(silent.status.revision).toBe(plus(all, look("pending")).status.revision);
    const late = plus(silent, { ...look("pending"), at: 7_201_001 });
    const cause = "cause" in late.phase ? late.phase.cause : "";
    expect(cause).toMatch(/CI did not report on the run branch at \w+ in time: pend/);
    const again = plus(late, { kind: "retried", at: 8_000_000, by: maintainer });
    expect(keys(plus(again, { ...look("pending"), at: 8_000_000 }))).toContain("pollFinal");
  });

  it("nothing but the sandbox is demanded, and the final pull request follows at once", () => {
    const run = plus(
      opened(two, { ciRoute: "none", ...sandboxed }),
      green(0, a),
      merged(0, a, b),
      green(1, c, b),
      merged(1, c, d),
    );
    expect(keys(run)).toContain("openFinal/ready");
    expect(keys(run)).not.toContain("pollFinal");
  });
});
