// When the actions of features are due. Rows of the core stand among them where order matters.
import { briefOfConformanceTests, filingActions } from "../specification/run/backlog.ts";
import { raisingActions } from "../early-decisions/run.ts";
import type { Brief } from "../../core/brief/brief.ts";
import { briefToFollowUp } from "../../core/decisions/run/follow-up.ts";
import { messageActions } from "../../core/messages/run/transitions.ts";
import { remarkActions } from "../../core/review-comments/run/rounds.ts";
import type { TimedAction } from "../../core/run/action.ts";
import { childOrders } from "../../core/run/child-runs.ts";
import { briefToCorrect } from "../../core/run/corrected-pull.ts";
import { briefToRepair } from "../../core/run/repair.ts";
import type { Run } from "../../core/run/state.ts";
import { applicationActions, awaitsApplication } from "../application/run.ts";
import { lineActions } from "../backlog/run/line.ts";
import { briefOfBacklog } from "../backlog/run/parts.ts";
import { childClosings } from "../child-runs/run/parent.ts";
import { findingActions } from "../inspections/run/bot-findings.ts";
import { milestoneActions } from "../milestones/run/transitions.ts";
import { preparationActions } from "../new-packages/run.ts";
import { fixedBaseActions, remedyActions } from "../red-ci/run.ts";
import { riskActions } from "../risk/run.ts";

/**
 * What is due beside the work of the units. The engine starts actions in this order, so another
 * order changes what the seed of a simulation means. Each row is asked after every event.
 */
export const dueInRun: readonly ((run: Run) => readonly TimedAction[])[] = [
  applicationActions,
  childOrders,
  remedyActions,
  fixedBaseActions,
  remarkActions,
  findingActions,
  messageActions,
  riskActions,
  childClosings,
  lineActions,
  raisingActions,
  filingActions,
  milestoneActions,
];

/**
 * What a unit's election waits for. The first row that returns a list holds the election back, and
 * only that list is due, even if it is empty.
 */
export const dueBeforeElection: readonly ((run: Run, unit: number) => TimedAction[] | null)[] = [
  (run) => (awaitsApplication(run) ? [] : null),
  preparationActions,
];

/** The briefs that need no election. The first one counts. */
export const givenBriefs: readonly ((run: Run) => Brief | null)[] = [
  briefOfBacklog,
  briefToRepair,
  briefToCorrect,
  briefToFollowUp,
  briefOfConformanceTests,
];
