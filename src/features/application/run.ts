// When a run looks for the way to start its application, and what it knows of it.
import type { TimedAction } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";

/** Absent unless agents can use the application in a browser. */
export const applicationOf = (run: Run) =>
  usesSandbox(run) ? run.applicationSearch?.application : undefined;

/** Whether a brief is asked which units change a page, if the repository has any. */
export const maySeePages = (run: Run): boolean =>
  usesSandbox(run) && Boolean(run.started.hasSetupAgent ?? run.started.config.application);

/** Agents wait for the search, which costs less than work that nobody has seen. */
export const awaitsApplication = (run: Run): boolean =>
  !run.applicationSearch && maySeePages(run) && run.plan.units.some((unit) => unit.changesPage);

/** It begins beside the approval, because later runs can use its result anyway. */
export const applicationActions = (run: Run): readonly TimedAction[] =>
  awaitsApplication(run) &&
  run.baseTests === "passed" &&
  (run.phase.kind === "approval" || run.phase.kind === "units")
    ? [[{ kind: "findApplication" }, 0]]
    : [];

export const showsPictures = (run: Run): boolean =>
  applicationOf(run) !== undefined && run.started.config.pulls?.pictures !== false;
