// The golden stories of pull requests that CI or reviewers find fault with.
import { unit } from "../../lab/simulate/plans.ts";
import type { Check } from "../../src/core/gate/checks.ts";
import { planOf } from "../core/run/facts.ts";
import { stage } from "../engine/stage.ts";

const job = { name: "test", app: "github-actions", suite: 1, url: null, summary: "" };

export const mended = {
  async flaky() {
    let attempt = 1;
    const check = (): Check => {
      const conclusion = attempt === 1 ? "failure" : "success";
      return { ...job, job: attempt, status: "completed", conclusion };
    };
    const one = stage({
      plan: planOf(unit("u1")),
      repository: (inner) => ({
        ...inner,
        checks: async (head) => (head === one.started.base.head ? [] : [check()]),
        jobs: {
          log: async () => "not ok 1",
          workflowRuns: async () => [{ id: 7, suite: 1, attempt, isOver: true }],
          mayRerun: async () => true,
          rerun: async () => (attempt += 1) > 0,
        },
      }),
    });
    await one.play();
    return one;
  },
};
