// A run branch that began on a broken base takes in the fix, because its CI cannot pass without it.
import type { CiReading } from "../../../core/gate/confirm.ts";
import type { Timed } from "../../../core/run/action.ts";
import { runBranch } from "../../../core/run/names.ts";
import type { Run } from "../../../core/run/state.ts";

/** A pull request in review has updates of its own, and units on the base branch are rebuilt. */
export function fixedBaseActions(run: Run): Timed[] {
  const { branch, branchCi, phase, started } = run;
  const { head } = branch;
  const isBuilding = (phase.kind === "units" || phase.kind === "closing") && !run.review;
  if (!isBuilding || head === null || branch.lost || branch.name !== runBranch(started.run)) {
    return [];
  }
  const readings = run.active.map((i): CiReading | null => {
    const own = run.units[i]?.phase;
    const isCurrent = own?.kind === "elected" && own.push?.onto === head;
    return isCurrent && own.status?.head === own.push?.head ? own.status : null;
  });
  if (branchCi?.head === head) readings.push(branchCi);
  const [base] = readings.flatMap((one) => one?.excused?.fixedAt ?? []);
  return base === undefined ? [] : [[{ kind: "mergeBase", head, base }, 0]];
}
