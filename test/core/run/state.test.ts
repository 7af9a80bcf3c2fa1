// What is asked of GitHub for the run as a whole: its run branch, and what people see.
import { describe, expect, it } from "vitest";
import type { Instant } from "../../../src/core/kernel.ts";
import { allDueActions } from "../../../src/core/run/next.ts";
import type { Run } from "../../../src/core/run/state.ts";
import {
  described,
  briefed,
  commit,
  elect,
  fold,
  line,
  branchOpened,
  maintainer,
  merged,
  next,
  opened,
  planOf,
  plus,
  readyUnit,
  startedWith,
  unit,
} from "./facts.ts";

const one = planOf(unit("u1"));
const [a, b] = [commit("a"), commit("b")];
const keys = (run: Run): string[] => allDueActions(described(run)).map((due) => due.key);
const dueOf = (run: Run, key: string): Instant | undefined =>
  allDueActions(run).find((due) => due.key === key)?.due;

describe("the run branch", () => {
  it("is opened first, and nothing is drawn before it stands", () => {
    const run = fold(startedWith(), briefed(one));
    expect(keys(run)).toEqual(["openBranch", "publish"]);
    expect(keys(plus(run, branchOpened))).toContain("sample/0/1/code.0/0");
  });

  it("that is gone stops the run; a retry opens it again where it stood", () => {
    const gone = plus(opened(one), elect(0), { kind: "branchMoved", at: 0, head: null });
    expect(keys(gone)).toEqual([expect.stringMatching(/^deliver\/push/u)]);
    const again = plus(gone, { kind: "retried", at: 1, by: maintainer });
    const [action] = next(again, 1e9).filter((x) => x.kind === "openBranch");
    expect(action).toMatchObject({ at: line });
    expect(keys(again).some((k) => k.startsWith("push"))).toBe(false);
  });

  it("that is gone when everything is merged is opened again before the final pull request", () => {
    const two = opened(planOf(unit("u1"), unit("u2")));
    const closing = plus(two, elect(0), elect(1), merged(0, a, a), merged(1, a, b));
    expect(keys(closing)).toContain("openFinal/ready");
    const gone = plus(closing, { kind: "branchMoved", at: 0, head: null });
    const again = plus(gone, { kind: "retried", at: 1, by: maintainer });
    expect(keys(again)).toEqual(["openBranch", "publish"]);
    const back = plus(again, { kind: "branchOpened", at: 2, head: b });
    expect(keys(back)).toContain("openFinal/ready");
  });

  it("is the base branch when units merge straight into it; no final pull request then", () => {
    const config = { merge: { into: "base" } } as const;
    const run = plus(opened(one, { config }), ...readyUnit(0, a), merged(0, a, b));
    expect(run.branch.name).toBe("main");
    expect(run.phase.kind).toBe("done");
    expect(keys(run)).toEqual(["publish"]);
  });
});

describe("what people see", () => {
  it("is updated slowly for progress, quickly for people, and only after a change", () => {
    const run = opened(one);
    expect(dueOf(run, "publish")).toBe(0);
    const told = plus(run, {
      kind: "published",
      at: 1000,
      revision: run.status.revision,
      comment: 5,
    });
    expect(keys(told)).not.toContain("publish");
    expect(dueOf(plus(told, elect(0)), "publish")).toBe(61_000);
    const stopped = { kind: "stopped", at: 2000, by: { id: 1, login: "ann" } } as const;
    expect(dueOf(plus(told, stopped), "publish")).toBe(11_000);
  });
});
