// A backlog in virtual time that needs two milestones, because two of its issues have many files.
import { unit } from "../../../lab/simulate/plans.ts";
import { land } from "../../../lab/simulate/reviewer.ts";
import { assert } from "../../../src/core/kernel.ts";
import { finalNumberOf } from "../../../src/core/pull-request/state.ts";
import type { Run } from "../../../src/core/run/state.ts";
import { planOf } from "../../core/run/facts.ts";
import { minute, type Play } from "../../engine/stage.ts";
import { backlogStage } from "../backlog/backlog.ts";

/** Each needs the one before it. */
export const tenIssues = planOf(
  ...Array.from({ length: 10 }, (_, i) => ({
    ...unit(`u${i + 1}`, i > 0 ? [`u${i}`] : [], i === 2 || i === 3 ? 100 : 1),
    lines: 1,
  })),
);

export function milestoneStage(play: Play = {}) {
  const one = backlogStage({ plan: tenIssues, ...play, terms: { follows: true, ...play.terms } });
  return {
    ...one,
    next(): Run {
      const run = one.child(7);
      assert(run?.started.milestone !== undefined, "the second milestone has begun");
      return run;
    },
    pullOf(run: Run) {
      const pull = one.github.pulls.find(({ number }) => number === finalNumberOf(run));
      assert(pull !== undefined, "the milestone has a pull request");
      return pull;
    },
    async squash(run: Run) {
      land(one, this.pullOf(run), "squash");
      one.engine().wake();
      await one.play(90 * minute);
    },
  };
}

/** The first milestone is merged, and the second is ready for review. */
export async function twoMilestones() {
  const one = milestoneStage();
  await one.play(90 * minute);
  await one.squash(one.run());
  return one;
}
