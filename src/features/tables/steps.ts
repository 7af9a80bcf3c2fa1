// What happens around the transition of every event, in this order. Here a feature reacts to events
// of the core, or moves on once the run allows it. The core's own steps are listed too, because
// each step works on the result of the one before.
import { keepOfferedNumbers } from "../early-decisions/run.ts";
import { moveAnswersToFinal } from "../../core/decisions/run/between-issues.ts";
import { queueDemands } from "../../core/messages/run/transitions.ts";
import { withBriefTime } from "../../core/plan-edits/run/what-approval-covers.ts";
import { advanceRounds } from "../../core/review-comments/run/request-states.ts";
import type { Event } from "../../core/run/event.ts";
import { withBranchMoveTime, type Run } from "../../core/run/state.ts";
import { clearMetLimit } from "../../core/run/test-commands.ts";
import { unparkUnits } from "../../core/assembly-line/waiting.ts";
import { advanceBacklog, pollPartsAfterMerge } from "../backlog/run/transitions.ts";
import { recordBreaches, recordCheckedContracts } from "../contracts/run/record.ts";
import { settleInspection } from "../inspections/run/inspection.ts";
import { skipBlockedRefactorings } from "../layout/run.ts";
import { recordUnseenImages } from "../linked-material/run.ts";
import { beginOnMilestone } from "../milestones/run/transitions.ts";
import { approveNamedPackages } from "../new-packages/run.ts";
import { withCiRemedies } from "../red-ci/run.ts";
import { recordSetup } from "../setup-agent/run.ts";
import { recordBatchReading } from "../specification/run.ts";

export const stepsBefore: readonly ((run: Run, event: Event) => Run)[] = [withCiRemedies];

/**
 * A step with nothing to do returns the run as it is, and must find that out quickly.
 * @param before the run before the transition.
 */
type Step = (run: Run, event: Event, before: Run) => Run;

export const stepsAfter: readonly Step[] = [
  // Features keep what an event of the core carries for them.
  recordSetup,
  recordUnseenImages,
  recordBatchReading,
  recordBreaches,
  recordCheckedContracts,
  keepOfferedNumbers,
  clearMetLimit,
  approveNamedPackages,
  // Work ends, and other work begins in its place.
  beginOnMilestone,
  advanceBacklog,
  pollPartsAfterMerge,
  settleInspection,
  queueDemands,
  moveAnswersToFinal,
  advanceRounds,
  skipBlockedRefactorings,
  unparkUnits,
  // The run notes since when it has stood where all this has left it.
  withBriefTime,
  withBranchMoveTime,
];
