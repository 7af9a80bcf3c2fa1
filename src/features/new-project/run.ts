// A run that starts a new project, and the one approval that it needs.
import { projectNames, type Run } from "../../core/run/state.ts";

/** Whether the run's next brief may choose a starter. */
export const mayStartProject = (run: Run): boolean =>
  run.withoutCode !== undefined &&
  run.ciOnly === undefined &&
  run.merged === 0 &&
  !run.started.backlog;

export const awaitsProjectApproval = (run: Run): boolean =>
  run.phase.kind === "approval" && projectNames(run).length > 0;

export const approvesProject = (run: Run, names: readonly string[] = []): boolean =>
  projectNames(run).every((name) => names.includes(name));

/** The starter that unit `i` brings, by itself or through its child run. */
export const starterIn = ({ plan, units }: Run, i: number) =>
  plan.units[i]?.starter ?? units[i]?.child?.view?.result?.starter;
