// The functions that perform the actions of features, by the names of their folders.
import { fileIssues } from "../specification/engine/plan.ts";
import { raiseDecisions } from "../early-decisions/engine.ts";
import type { LeaveOut, Performer } from "../../engine/actions/context.ts";
import { measureBranch, measureUnit } from "../../engine/actions/verification.ts";
import { findApplication } from "../application/engine/search.ts";
import { findNeeds } from "../backlog/engine.ts";
import { compareBacklog } from "../backlog/engine/turn.ts";
import { checkPull } from "../check/engine/pull-request.ts";
import { closeChild, openChild, pollChild, startChild, tellChild } from "../child-runs/engine.ts";
import { answerFinding } from "../inspections/engine/findings.ts";
import { readManualCommits } from "../manual-commits/engine.ts";
import { beginMilestone, releaseMilestone } from "../milestones/engine.ts";
import { prepareFiles } from "../new-packages/engine.ts";
import { readChecks } from "../red-ci/engine/reader.ts";
import { mergeBase, rerunJobs, rewordPull } from "../red-ci/engine/remedies.ts";
import { learnRisk } from "../risk/engine.ts";
import { unavailableRisk } from "../risk/model.ts";
import { loadSpec } from "../specification/engine.ts";
import { voteOnPulls } from "../vote/engine/pull-requests.ts";
import type { featureActions } from "./actions.ts";

type Kind = keyof typeof featureActions;

export const featurePerformers: { readonly [K in Kind]: Performer<K> } = {
  findApplication,
  compareBacklog,
  findNeeds,
  checkPull: (action, context) =>
    (context.run.started.check?.pulls ? voteOnPulls : checkPull)(action, context),
  openChild,
  startChild,
  pollChild,
  tellChild,
  closeChild,
  raiseDecisions,
  answerFinding,
  takeOver: readManualCommits,
  measure: measureUnit,
  measureBranch,
  beginMilestone,
  releaseMilestone,
  prepareFiles,
  rerunJobs,
  readChecks,
  rewordPull,
  mergeBase,
  learnRisk,
  loadSpec,
  fileIssues,
};

/** The actions that a run can do without, and what takes their place when a bug recurs. */
export const optionalFeatureSteps: { readonly [K in Kind]?: LeaveOut<K> } = {
  findApplication: (_, { now }, because) => [
    { kind: "applicationSought", at: now(), search: { inputs: "", because, isPassing: true } },
  ],
  findNeeds: ({ unit }, { now }) => [{ kind: "needsFound", at: now(), unit, needs: [] }],
  raiseDecisions: ({ part: unit }, { now }) => [
    { kind: "decisionsRaised", at: now(), unit, decisions: [] },
  ],
  learnRisk: (_, { now }) => [{ kind: "riskLearned", at: now(), risk: unavailableRisk }],
};
