// Stories of how a final pull request ends: closed with its issue, not updated, and merged.
import { unit } from "../../lab/simulate/plans.ts";
import { noRules } from "../../src/core/ci/branch-rules.ts";
import { WorkflowRefused } from "../../src/engine/ports.ts";
import { maintainer } from "../core/run/facts.ts";
import { pushOnto } from "../engine/pushing.ts";
import { minute, stage, type Play, type Stage } from "../engine/stage.ts";

async function ready(play: Play = {}): Promise<Stage> {
  const one = stage({ plan: { units: [unit("u1")] }, terms: { follows: true }, ...play });
  await one.play(5 * minute);
  return one;
}

async function closedWithIssue(): Promise<Stage> {
  const one = await ready();
  const said = { at: one.time.now(), by: maintainer, because: "the issue was closed" };
  void one.engine().tell(one.started.run, { kind: "stopped", ...said, closesPulls: true });
  await one.play(10 * minute);
  return one;
}

export const tidied = {
  "closed-with-issue": closedWithIssue,
  async "update-refused"() {
    const refusal = new WorkflowRefused("refused", { outcome: "none", lasting: true });
    const one = await ready({
      repository: (github) => ({
        ...github,
        commit: (draft) =>
          draft.parents.length > 1 ? Promise.reject(refusal) : github.commit(draft),
      }),
    });
    pushOnto(one, "main");
    await one.play(60 * minute);
    return one;
  },
  async "branches-deleted"() {
    const rules = { base: { ...noRules, deletesMerged: true }, own: noRules } as const;
    const one = await ready({ terms: { follows: true, rules } });
    for (const pull of one.github.pulls) pull.state = "merged";
    await one.play(60 * minute);
    return one;
  },
};
