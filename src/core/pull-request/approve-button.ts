// Approvals of one exact commit, given with the gate's button.
import type { Sha } from "../kernel.ts";
import type { Run } from "../run/state.ts";
import { withUnit } from "../run/unit/plan.ts";
import { electedPhaseOf, type UnitState } from "../run/unit/state.ts";

/** The unit whose pull request is at exactly this head. */
export const unitAt = (run: Run, head: Sha): number | undefined =>
  run.active.find((i) => electedPhaseOf(run.units[i])?.push?.head === head);

/** The approval reaches the gate with the next poll, like a review, so CI is read again first. */
export function approveHead(run: Run, head: Sha, login: string): Run {
  const i = unitAt(run, head);
  if (i === undefined) return run;
  return withUnit(run, i, (state) => {
    const by = [...new Set([...approversOf(state, head), login])];
    return { ...state, approval: { head, by } };
  });
}

/** Those who pressed Approve on exactly this head. */
export const approversOf = ({ approval }: UnitState, head: Sha): readonly string[] =>
  approval?.head === head ? approval.by : [];
