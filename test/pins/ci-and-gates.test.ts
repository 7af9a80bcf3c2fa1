// What people read about red CI, and on gates that wait, pass or do not judge.
import { expect, it } from "vitest";
import { unit } from "../../lab/simulate/plans.ts";
import { gateCheck, unjudgedGates } from "../../src/core/pull-request/report.ts";
import { fullEvidence } from "../../src/core/report/full-evidence.ts";
import { ciNotes, excuseAsk } from "../../src/features/red-ci/report.ts";
import { withRedCi } from "../../src/features/red-ci/run.ts";
import {
  commit,
  elect,
  pullPolled,
  merged,
  opened,
  passed,
  planOf,
  plus,
  readyUnit,
  startedWith,
} from "../core/run/facts.ts";
import { titled } from "./titled.ts";

const [head, second] = [commit("a"), commit("b")];
const plan = planOf({ ...unit("u1"), tests: [] }, { ...unit("u2", ["u1"]), tests: [] });
const green = plus(opened(plan), readyUnit(0, head));
const red = plus(green, pullPolled(0, head, "red"));
const opposed = plus(green, pullPolled(0, head, "green", { changesRequestedBy: ["ann"] }));
const merge = { ...startedWith().config.merge, into: "base", approvals: 2 } as const;
const unapproved = plus(opened(plan, { config: { merge } }), readyUnit(0, head));
const ready = plus(
  green,
  [passed(0, head), merged(0, head, head)],
  [...readyUnit(1, second, head), passed(1, second), merged(1, second, second)],
  { kind: "finalOpened", at: 0, pull: 102, draft: false },
);

it("keeps the texts about CI and gates", async () => {
  const rerun = { id: 1, attempt: 1, head, checks: ["test"], state: "passed" } as const;
  const texts = titled({
    "another attempt": ciNotes(red),
    "the evidence of the second": fullEvidence(plus(red, elect(0, 2)), 0),
    "a flaky job": ciNotes(withRedCi(green, { reruns: [rerun] })),
    "a broken base": excuseAsk(green, { kind: "base", of: "" }, 100),
    "requested changes": gateCheck(opposed, 0).summary,
    "missing approvals": gateCheck(unapproved, 0).summary,
    "the final gate": gateCheck(ready, "final").title,
    "gates of commits that no run judges": Object.values(unjudgedGates).map(({ title }) => title),
  });
  await expect(texts).toMatchFileSnapshot("ci-and-gates.txt");
});
