// The gate: each condition keeps it closed alone, and only all of them together make a pass.
import { describe, expect, it } from "vitest";
import { sha } from "../../../src/core/kernel.ts";
import { conclusionOf, evaluateGate, standingOf } from "../../../src/core/pull-request/gate.ts";
import type { PullRequest } from "../../../src/core/pull-request/state.ts";
import { judgeBars } from "../../../src/features/measurements/gate.ts";
import type { MeasuredBar } from "../../../src/features/measurements/run.ts";
import { judgeProofs } from "../../../src/features/proofs/gate.ts";
import { passingPull } from "./passing.ts";

const [head, onto] = [sha("a".repeat(40)), sha("b".repeat(40))];
const green = { head, at: 0, ci: "green", because: "test succeeded" } as const;
const pending = { ...green, ci: "pending" } as const;
const unstarted = { ...pending, unapproved: [{ name: "CI", url: null }] };
const sandbox = { isUsed: true, checks: "named tests" };
const proving = { sandbox: { isUsed: true, checks: null }, provers: [] };
const measured = (holds: boolean | null) => ({
  measures: [{ bar: "m <= 1", holds, reading: "2" }],
});

const late = { ci: pending, isCiLate: true, givenUpAt: 5000 };
const approvedAt = (at: number) => ({ approvedBy: ["ann"], approvedAt: at });

const unit = passingPull(12, head, { target: "main", onto, title: "Unit u1" });
const final = { ...unit, merge: null };

/** A pull request with what the features know of it. */
interface Judged extends PullRequest {
  readonly provers?: readonly string[];
  readonly measures?: readonly MeasuredBar[];
}

const judge = ({ provers, measures, ...pull }: Judged) =>
  evaluateGate(pull, [
    ...(provers ? [judgeProofs(provers, pull)] : []),
    ...(measures ? [judgeBars(measures, pull)] : []),
  ]);

const unmet = (pull: Judged): string =>
  judge(pull)
    .conditions.flatMap(({ kind, state }) => (state === "holds" ? [] : `${kind} ${state}`))
    .join(", ");

it("passes exactly this head onto exactly this target, where Quorum merges", () => {
  const pass = { pull: 12, head, target: "main", onto, title: "Unit u1" };
  expect(judge(unit)).toMatchObject({ kind: "open", pass });
  expect(judge(final)).toMatchObject({ kind: "open", pass: null });
});

it.each<[string, Partial<Judged>]>([
  ["nothing is pushed", { head: null }],
  ["there is no pull request", { number: null }],
  ["the target has moved", { isBehind: true }],
  ["nobody is to start CI on a head that will be rebuilt", { isBehind: true, ci: unstarted }],
])("keeps a unit waiting when %s", (_, change) => {
  expect(conclusionOf(judge({ ...unit, ...change }))).toBe("pending");
});

describe.each([
  ["a unit", unit],
  ["the final pull request", final],
])("the gate of %s", (_, pull) => {
  it.each<[string, string, Partial<Judged>]>([
    ["work waits", "pending", { awaits: "a requested change" }],
    ["work waits, approval asks", "pending", { awaits: "a requested change", flags: ["secret"] }],
    ["evidence unknown", "action_required", { doubt: "somebody else pushed" }],
    ["verified waits, evidence unknown", "pending", { doubt: "a push", isVerified: false }],
    ["ci fails", "failure", { restsOnUnits: true, ci: { ...green, ci: "red" } }],
    ["verified waits", "pending", { isVerified: false }],
    ["required waits", "pending", proving],
    ["required waits", "pending", { ...proving, provers: ["Coq"], isVerified: false }],
    ["ci waits, reviews waits", "pending", { ci: null }],
    ["ci waits", "pending", { ci: pending }],
    ["waivable waits", "pending", { ...measured(null), approvedBy: ["ann"] }],
    ["ci asks", "action_required", { ci: unstarted }],
    ["reviews asks", "action_required", { changesRequestedBy: ["ann"], approvedBy: ["bob"] }],
    ["approval asks", "action_required", { flags: ["secret"] }],
    ["approval asks", "action_required", { approvalsMin: 2, approvedBy: ["ann"] }],
    ["waivable asks", "action_required", measured(false)],
    ["acceptance asks", "action_required", { toAccept: ["R1.A1 (proof)"] }],
    ["ci unknown", "action_required", late],
    ["ci unknown", "action_required", { ...late, ...approvedAt(4000) }],
    ["problem fails", "failure", { problem: "it conflicts with main" }],
    ["verified waits, ci fails", "failure", { isVerified: false, ci: { ...green, ci: "red" } }],
    ["required fails", "failure", { ...proving, sandbox: { ...proving.sandbox, isUsed: false } }],
    ["evidence fails", "failure", { sandbox: { ...sandbox, isUsed: false }, needsCi: false }],
  ])("finds that %s, and concludes %s", (conditions, conclusion, change) => {
    const verdict = judge({ ...pull, ...change });
    expect([unmet({ ...pull, ...change }), conclusionOf(verdict)]).toEqual([
      conditions,
      conclusion,
    ]);
    expect(verdict).not.toHaveProperty("pass");
  });

  it.each<[string, Partial<Judged>]>([
    ["an approval covers a flag", { flags: ["secret"], approvedBy: ["ann"] }],
    ["an approval waives a threshold", { ...measured(false), approvedBy: ["ann"] }],
    ["an approval accepts what a person sees", { toAccept: ["R1.A1"], approvedBy: ["ann"] }],
    ["an approval vouches for a person's push", { doubt: "somebody pushed", ...approvedAt(0) }],
    ["an approval waives CI that is late", { ...late, ...approvedAt(5000) }],
    ["CI stands in for the sandbox", { sandbox: { ...sandbox, isUsed: false }, isVerified: false }],
    ["the sandbox stands in for CI", { needsCi: false, ci: pending }],
    ["its units have passed", { restsOnUnits: true, ci: null }],
    ["the prover has accepted it", { ...proving, provers: ["Coq"] }],
  ])("opens when %s", (_name, change) => {
    expect(judge({ ...pull, ...change }).kind).toBe("open");
  });
});

it.each<[string, Partial<Judged>]>([
  ["passed", {}],
  ["unreviewed", { isVerified: false, ci: unstarted }],
  ["unreviewed", { ci: pending, ...approvedAt(4000) }],
  ["passed", { isVerified: false, ci: pending, ...approvedAt(6000) }],
  ["failed", { ci: { ...green, ci: "red" }, ...approvedAt(6000) }],
  ["unreviewed", { ...proving, isVerified: false, ...approvedAt(6000) }],
  ["opposed", { ci: null, changesRequestedBy: ["ann"] }],
  ["unreviewed", { ci: null, flags: ["secret"] }],
  ["unreviewed", { ...proving, isVerified: false }],
  ["failed", { problem: "it conflicts with main" }],
])("a stopped run's pull request is %s", (standing, change) => {
  expect(standingOf(judge({ ...final, isAbandoned: true, givenUpAt: 5000, ...change }))).toBe(
    standing,
  );
});
