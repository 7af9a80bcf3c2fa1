// The gate on the final pull request passes only a branch that consists of gated units.
import { expect, it } from "vitest";
import { gateCheck } from "../../../src/core/pull-request/report.ts";
import {
  commit,
  line,
  merged,
  opened,
  passed,
  planOf,
  plus,
  readyUnit,
  unit,
  type Told,
} from "../run/facts.ts";

const [first, second, other] = [commit("a"), commit("b"), commit("c")];
const gated = (i: number, head: typeof line, onto: typeof line) => [
  ...readyUnit(i, head, onto),
  passed(i, head),
  merged(i, head, head),
];
const half = plus(opened(planOf(unit("u1"), unit("u2", ["u1"]))), gated(0, first, line));
const movedTo = (head: typeof line | null): Told => ({ kind: "branchMoved", at: 0, head });
const restoredAt = (head: typeof line): readonly Told[] => [
  movedTo(null),
  { kind: "retried", at: 0, by: { id: 1, login: "ann" } },
  { kind: "branchOpened", at: 0, head },
];
const last = gated(1, second, first);

it.each<[string, string, readonly Told[]]>([
  ["nobody else moved the branch", "success", [last]],
  ["the branch was restored where it was", "success", [last, ...restoredAt(second)]],
  ["a push after the last unit", "action_required", [last, movedTo(other)]],
  ["a push between two units", "action_required", [movedTo(other), gated(1, second, other)]],
  [
    "the branch was created again at another commit",
    "action_required",
    [last, ...restoredAt(other)],
  ],
])("%s: %s", (_, conclusion, events) => {
  const run = plus(half, ...events);
  expect(run.phase.kind).toBe("closing");
  expect(gateCheck(run, "final").conclusion).toBe(conclusion);
});
