// A later attempt on a pull request: what its agents are told, and what its commit says.
import { expect, it } from "vitest";
import { withFinal } from "../../../src/core/pull-request/state.ts";
import { commitMessage } from "../../../src/core/report/commit-message.ts";
import { fullEvidence } from "../../../src/core/report/full-evidence.ts";
import { winnerOf } from "../../../src/core/run/unit/state.ts";
import { treeOf } from "../patch/trees.ts";
import { commit, inReview, told } from "../report/story.ts";
import { opened, planOf, unit } from "../run/facts.ts";
import { codeTask, sampled } from "../../engine/real.ts";

it("does not call a pull request's own tests outdated when it is amended", async () => {
  const run = opened(planOf({ ...unit("u1"), outdated: ["keeps the hash"] }));
  const read = async (from: number) =>
    (await sampled(withFinal(run, { amendments: { from, attempts: 0 } }), codeTask, treeOf({}), ""))
      .prompt;
  expect((await read(1))?.user).toContain("Outdated test");
  expect((await read(0))?.user).not.toContain("Outdated test");
  expect((await read(0))?.user).toContain("The tests that this pull request added stay");
});

it.each([
  ["another diff", "CI was red on 1234: lint", "Fix the failing checks"],
  ["another diff", "it conflicts with the base", "Add keyOf"],
  [null, "CI was red on 1234: lint", "Add keyOf"],
])("after pushing %s, and %s, the commit says: %s", (diff, cause, subject) => {
  const run = told(inReview);
  const ciEvidence = ["CI was red on 1234: lint"];
  const units = run.units.map((state) => {
    const won = winnerOf(state);
    return won
      ? { ...state, evidence: [cause], ciEvidence, pushedWon: { ...won, diff: diff ?? won.diff } }
      : state;
  });
  expect(commitMessage({ ...run, units }, 0).split("\n")[0]).toBe(subject);
});

it("keeps the sandbox's result in the evidence when later commits follow the unit's", () => {
  const run = told(inReview);
  const [head, proof] = [commit("b"), { tests: 480, own: ["keeps the hash"], runs: 3 }];
  const phase = { kind: "merged", proof, measured: null, head, commit: head } as const;
  const units = run.units.map((state) => ({ ...state, phase: { ...phase, won: winnerOf(state) } }));
  expect(fullEvidence({ ...run, units }, 0)).toContain(
    `Sandbox: 480 named tests passed, its 1 new one in 3 runs, at ${head.slice(0, 12)}.`,
  );
});
