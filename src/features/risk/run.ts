// When a run reads its repository's history. Nothing waits for it, and only reports use it.
import type { TimedAction } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import type { RiskLearned } from "./events.ts";
import type { Risk } from "./model.ts";

/** `due` until the history has been read; undefined where the run does not read it. */
export const riskOf = (run: Run): Risk | "due" | undefined => run.features.risk ?? run.started.risk;

const recordRisk = (run: Run, { risk }: EventOf<"riskLearned">): Run =>
  withFeatureState(run, "risk", risk);

const working: readonly Run["phase"]["kind"][] = ["briefing", "approval", "units", "closing"];

export const riskActions = (run: Run): readonly TimedAction[] =>
  riskOf(run) === "due" && working.includes(run.phase.kind) ? [[{ kind: "learnRisk" }, 0]] : [];

export const riskTransitions: Transitions<RiskLearned> = {
  riskLearned: { apply: recordRisk, settles: (key) => key === "learnRisk" },
};
