// What a unit waits for while a child run handles it.
import { budgetAsk, budgetText } from "../../../core/report/budget.ts";
import { many } from "../../../core/report/numbers.ts";
import { wait, type UnitWait, type Wait } from "../../../core/report/parts.ts";
import { isFundable } from "../../../core/run/child-runs.ts";
import { budgetOf, type Run } from "../../../core/run/state.ts";
import { partsAhead } from "../run/parallel-parts.ts";

export function childWait(run: Run, i: number, unitWait: UnitWait): Wait {
  const { child, omission } = run.units[i] ?? {};
  if (omission) return wait("GitHub", "is being taken out");
  if (!child) {
    return wait(
      isHeld(run, i, unitWait) ? "person" : "units",
      run.started.backlog ? "is starting" : "is waiting for its turn to become a child run",
    );
  }
  const place = `#${child.issue}`;
  if (child.view === null)
    return wait(
      "GitHub",
      run.started.backlog ? "is starting" : `is waiting for its child run in ${place} to start`,
    );
  const { standing, because, budget, merged, units, hold } = child.view;
  if (hold) return wait("agents", `is held up: ${hold.because}`);
  if (standing === "waiting" && !isFundable(run, child)) {
    const ask = budget ? budgetAsk(run, budget) : `Follow the instructions in ${place}.`;
    const where = run.started.backlog ? "" : `is handled by a child run in ${place}, which `;
    const limit = child.view.shortfall && budget && !run.started.parent && budgetOf(run)[budget];
    const cause = limit
      ? `the run's budget of ${budgetText({ limit: budget, amount: limit })} may not cover ` +
        "the next model call"
      : because;
    return wait("person", `${where}needs you: ${cause}`, ask);
  }
  if (run.started.backlog) return wait("agents", `is in progress: ${because}`);
  const so = units === 0 ? because : `${merged} of ${many(units, "unit")} merged`;
  return wait("agents", `is handled by a child run in ${place} (${so})`);
}

/** Whether a part cannot start before a person acts on the child runs ahead of it. */
function isHeld(run: Run, i: number, unitWait: UnitWait): boolean {
  const ahead = partsAhead(run, i);
  // One that has not started either reports its own wait.
  return (
    ahead.length > 0 && ahead.every((j) => !run.units[j]?.child || unitWait(run, j).on === "person")
  );
}
