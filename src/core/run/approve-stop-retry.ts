// Approving, rejecting, stopping and retrying a run.
import { forwardRetry } from "./child-runs.ts";
import { approvePushes, isPushName } from "../held-pushes/run.ts";
import { forgetMissedThresholds, waiveThresholds } from "../../features/measurements/run.ts";
import { approvePackages, rejectPackage } from "../../features/new-packages/run.ts";
import { applyPlanAnswers } from "../open-points/run.ts";
import { rejectBrief } from "../plan-edits/run/rejections-and-edits.ts";
import { withPlanning } from "../plan-edits/run/what-approval-covers.ts";
import type { Instant } from "../kernel.ts";
import { approveHead } from "../pull-request/approve-button.ts";
import { forgetFinalCi, pollFinalNow, retryFinal } from "../pull-request/ready-for-review.ts";
import { withReadyFinal } from "../pull-request/state.ts";
import type { Event, EventOf } from "./event.ts";
import {
  approvesProject,
  awaitsProjectApproval,
  type Phase,
  type Run,
  withBriefing,
  withModels,
} from "./state.ts";
import { resumeUnit } from "./unit/attempts.ts";
import { finishUnitsPhase, markStatusStale, startReadyUnits, withUnit } from "./unit/plan.ts";

const orders = ["approved", "rejected", "stopped", "retried"] as const;

/** What people tell a run. */
export type RunOrder = (typeof orders)[number];

/** The cause that is recorded when a stop names none. */
export const stoppedByCommand = "a person stopped it";

export const isOrder = (event: Event): event is EventOf<RunOrder> =>
  orders.some((kind) => kind === event.kind);

/** A person's order; one that does not fit the phase changes nothing. */
export function applyOrder(run: Run, event: EventOf<RunOrder>): Run {
  const { phase } = run;
  switch (event.kind) {
    case "approved": {
      if (event.head) return approveHead(run, event.head, event.by.login);
      if (event.packages?.some(isPushName)) return approvePushes(run, event);
      if (awaitsProjectApproval(run) && !approvesProject(run, event.packages)) return run;
      const after = approvePackages(applyPlanAnswers(run, event), event);
      if (phase.kind !== "approval")
        return event.packages ? after : waiveThresholds(run, event.by.login);
      const isUntested = run.baseTests.kind === "due";
      const approved = isUntested
        ? withBriefing(after, { approvedUntested: run.briefing.attempt })
        : after;
      return startReadyUnits(markStatusStale({ ...approved, phase: { kind: "units" } }));
    }
    case "rejected":
      return phase.kind === "approval" ? rejectBrief(run, event) : rejectPackage(run, event);
    case "stopped": {
      if (phase.kind === "done" || phase.kind === "failed") return run;
      const closes = event.closesPulls && { closing: { seen: null, closed: [] } };
      if (phase.kind === "stopped") {
        return closes ? pollFinalNow({ ...run, phase: { ...phase, ...closes } }, event.at) : run;
      }
      const resume = phase.kind === "blocked" ? phase.resume : phase;
      const cause = event.because ?? stoppedByCommand;
      const withParent = event.isWithParent && { isWithParent: event.isWithParent };
      const stopped = {
        kind: "stopped",
        by: event.by.login,
        cause,
        resume,
        ...withParent,
      } as const;
      const after = withReadyFinal(run, { stoppedAt: event.at });
      return markStatusStale(
        pollFinalNow({ ...after, phase: { ...stopped, ...closes } }, event.at),
      );
    }
    case "retried": {
      const resumed = resumeAfterRetry(run, event.at);
      return forwardRetry(retryFinal(resumed, event.at), event);
    }
  }
}

function resumeAfterRetry(before: Run, at: Instant): Run {
  const run = before.planning ? withPlanning(before, { takesRetry: false }) : before;
  const { phase } = run;
  const resumed: Phase =
    phase.kind === "blocked" || phase.kind === "stopped" ? phase.resume : phase;
  const unread = forgetFinalCi(forgetMissedThresholds(run));
  const retries = unsettledWrites(run, at);
  let after = markStatusStale({ ...withModels(unread, { down: [] }), retries, phase: resumed });
  for (const i of run.active) {
    after = withUnit(after, i, resumeUnit);
  }
  return continueRun(after);
}

/** What GitHub may have done without showing it yet keeps its wait, or it would be done twice. */
function unsettledWrites({ retries, started }: Run, now: Instant): Run["retries"] {
  const recent = [...retries].filter(
    ([, { outcome, at }]) => outcome === "unknown" && now < at + started.pace.quietMs,
  );
  return new Map(recent.map(([key, one]) => [key, { ...one, times: 1, lasting: false }]));
}

/** A run that is back in its phase acts on what finished while it was blocked or stopped. */
export function continueRun(run: Run): Run {
  if (run.phase.kind !== "units") return run;
  return run.merged === run.units.length ? finishUnitsPhase(run) : startReadyUnits(run);
}
