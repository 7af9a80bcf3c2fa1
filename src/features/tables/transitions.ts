// What the events of features do to a run, by the names of their folders.
import { earlyDecisionTransitions } from "../early-decisions/run.ts";
import type { Event } from "../../core/run/event.ts";
import type { Transition, Transitions } from "../../core/run/transition.ts";
import { applicationTransitions } from "../application/run.ts";
import { backlogTransitions } from "../backlog/run/transitions.ts";
import { blockerTransitions } from "../blockers/run.ts";
import { checkTransitions } from "../check/run.ts";
import { childRunTransitions } from "../child-runs/run/parent.ts";
import { inspectionTransitions } from "../inspections/run/bot-findings.ts";
import { manualCommitTransitions } from "../manual-commits/run.ts";
import { measurementTransitions } from "../measurements/run.ts";
import { milestoneTransitions } from "../milestones/run/transitions.ts";
import { packageTransitions } from "../new-packages/run.ts";
import { redCiTransitions } from "../red-ci/run.ts";
import { riskTransitions } from "../risk/run.ts";
import { specificationTransitions } from "../specification/run.ts";
import type { FeatureEvent } from "./events.ts";

export const featureTransitions: Transitions<FeatureEvent> = {
  ...applicationTransitions,
  ...backlogTransitions,
  ...blockerTransitions,
  ...checkTransitions,
  ...childRunTransitions,
  ...earlyDecisionTransitions,
  ...inspectionTransitions,
  ...manualCommitTransitions,
  ...measurementTransitions,
  ...milestoneTransitions,
  ...packageTransitions,
  ...redCiTransitions,
  ...riskTransitions,
  ...specificationTransitions,
};

export const isOfFeature = (event: Event): event is FeatureEvent =>
  Object.hasOwn(featureTransitions, event.kind);

export const transitionOf = ({ kind }: FeatureEvent) =>
  featureTransitions[kind] as Transition<Event>;
