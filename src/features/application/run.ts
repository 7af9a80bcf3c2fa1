// When a run looks for the way to start its application, and what it knows of it.
import type { Unit } from "../../core/brief/brief.ts";
import type { TimedAction } from "../../core/run/action.ts";
import { withBaseFindings } from "../../core/run/base-tests.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import type { ApplicationSought } from "./events.ts";

/** Absent unless agents can use the application in a browser. */
export const applicationOf = (run: Run) =>
  usesSandbox(run) ? run.baseTests.findings?.search?.application : undefined;

/** Whether a brief is asked which units change a page. */
export const maySeePages = (run: Run): boolean =>
  usesSandbox(run) && Boolean(run.started.hasSetupAgent ?? run.started.config.application);

export const needsApplication = ({ changesPage, start }: Unit): boolean =>
  Boolean(changesPage ?? start);

/** Agents wait for the search, which costs less than work that nobody has seen. */
export const awaitsApplication = (run: Run): boolean =>
  run.baseTests.findings !== undefined &&
  !run.baseTests.findings.search &&
  maySeePages(run) &&
  run.plan.units.some(needsApplication);

/** It begins beside the approval, because later runs can use its result anyway. */
export const applicationActions = (run: Run): readonly TimedAction[] =>
  awaitsApplication(run) && (run.phase.kind === "approval" || run.phase.kind === "units")
    ? [[{ kind: "findApplication" }, 0]]
    : [];

const recordSearch = (run: Run, { search }: EventOf<"applicationSought">): Run =>
  run.baseTests.findings
    ? markStatusStale(withBaseFindings(run, { ...run.baseTests.findings, search }))
    : run;

export const showsPictures = (run: Run): boolean =>
  applicationOf(run) !== undefined && run.started.config.pulls?.pictures !== false;

export const applicationTransitions: Transitions<ApplicationSought> = {
  applicationSought: { apply: recordSearch, settles: (key) => key === "findApplication" },
};
