// The actions that features add to a run, by the names of their folders. `ActionRow` in
// core/run/action.ts explains a row.
import { earlyDecisionActionRows } from "../early-decisions/events.ts";
import { applicationActionRows } from "../application/events.ts";
import { backlogActionRows } from "../backlog/run/event.ts";
import { checkActionRows } from "../check/events.ts";
import { childRunActionRows } from "../child-runs/run/event.ts";
import { inspectionActionRows } from "../inspections/events.ts";
import { manualCommitActionRows } from "../manual-commits/events.ts";
import { measurementActionRows } from "../measurements/events.ts";
import { milestoneActionRows } from "../milestones/events.ts";
import { packageActionRows } from "../new-packages/events.ts";
import { redCiActionRows } from "../red-ci/events.ts";
import { riskActionRows } from "../risk/events.ts";
import { specificationActionRows } from "../specification/events.ts";

export const featureActions = {
  ...applicationActionRows,
  ...backlogActionRows,
  ...checkActionRows,
  ...childRunActionRows,
  ...earlyDecisionActionRows,
  ...inspectionActionRows,
  ...manualCommitActionRows,
  ...measurementActionRows,
  ...milestoneActionRows,
  ...packageActionRows,
  ...redCiActionRows,
  ...riskActionRows,
  ...specificationActionRows,
};
