// How each sample of a run is drawn: its model, prompt variant, seed and reasoning effort.
import { chooseEffort, type Effort } from "../../core/config/effort.ts";
import type { Task } from "../../core/election/election.ts";
import { assert } from "../../core/kernel.ts";
import type { Draw } from "../../core/prompts/prompt.ts";
import { nonceOf, variantCount } from "../../core/prompts/question.ts";
import { keyOf, type Action, type AgentAction } from "../../core/run/action.ts";
import { modelForRole, settingForRole } from "../../core/run/models.ts";
import { modelCountOf, modelOf, roundOf, variantOf } from "../../core/run/sample-origin.ts";
import type { Run } from "../../core/run/state.ts";
import { modelOfConversation } from "../../features/check/model.ts";
import { temperatureOf } from "./temperature-and-reasoning.ts";

/** Strata that samples rotate through: models × prompt variants, at most 31. */
export const strataOf = (models: number): number => Math.min(31, models * variantCount);

/** Sorting sections needs little thought; finding faults needs most. */
const efforts: Readonly<Record<Task["role"], Effort>> = {
  reading: "low",
  brief: "medium",
  approval: "medium",
  code: "medium",
  tests: "medium",
  vote: "medium",
  examine: "high",
};

/** Retries of a model at one sample after which the next model is asked for it. */
const failuresPerModel = 2;

export interface DrawnModel {
  readonly how: Draw;
  /** Index, among the run's models, of the one that is asked. */
  readonly model: number;
}

/**
 * The model of the role or the number, or the next one that works: when this sample failed twice,
 * when a person has to act before the model can be used, or when it is not configured any more.
 * @param names the configured models, with at least one of the run's.
 * @param conversation its name, where the action has several.
 */
export function drawFor(
  run: Run,
  action: AgentAction,
  names: readonly string[],
  conversation = "",
): DrawnModel {
  const { started } = run;
  const nth = Number(/\d+$/.exec(conversation)?.[0] ?? 0);
  // A setup agent explores, like the author of the first brief.
  const named = conversation === "" ? "brief" : conversation.includes("vote") ? "vote" : "examine";
  const { role, n } = action.kind === "sample" ? action.task : ({ role: named, n: nth } as const);
  const key = keyOf(action);
  // One conversation at a server that is down fails the whole action, so in the end all share one.
  const mustShare = action.kind !== "sample" && failuresOf(run, key) >= 2 * failuresPerModel;
  const turn = conversation ? modelOfConversation(conversation, modelCountOf(started)) : n;
  const own = modelForRole(started, role) ?? modelInTurn(run, action, mustShare ? 0 : turn);
  const model = workingModel(run, key, own, names);
  // The voter of a run searches and corrects like its examiner.
  const searches = action.kind === "sample" && role === "vote";
  const isReading = ["readMessage", "readChecks", "findNeeds", "raiseDecisions"].includes(
    action.kind,
  );
  const chosen = started.config.effort?.[settingForRole(started.config, role)];
  const how: Draw = {
    model: names.indexOf(started.models[model]?.name ?? ""),
    variant: variantOf(started, n) % variantCount,
    temperature: temperatureOf(variantOf(started, n), roundOf(started, n)),
    seed: seedOf(`${started.seed}/${key}${conversation}`),
    ...(isReading ? { effort: "low" } : chooseEffort(chosen, efforts[searches ? "examine" : role])),
    ...(answersPerson(action) && { isAwaited: true }),
  };
  return { how, model };
}

/** The corrector of a review writes the replies to its comments. */
const answersPerson = (action: AgentAction): boolean =>
  action.kind === "sample"
    ? action.task.role === "examine" && action.task.purpose === "review"
    : action.kind === "readMessage";

/** With several models, none votes on its own last correction. */
function modelInTurn({ started, models }: Run, action: Action, n: number): number {
  const task = action.kind === "sample" ? action.task : null;
  if (task?.role !== "vote" && task?.role !== "examine") return modelOf(started, n);
  const avoided = task.role === "vote" ? task.corrector : modelForRole(started, "vote");
  const others = [...started.models.keys()].filter(
    (i) => i !== avoided && !models.down.includes(i),
  );
  return others[n % others.length] ?? modelOf(started, n);
}

const failuresOf = (run: Run, key: string): number => run.retries.get(key)?.model ?? 0;

function workingModel(run: Run, key: string, own: number, names: readonly string[]): number {
  const terms = run.started;
  const count = modelCountOf(terms);
  const configured = (i: number): boolean => names.includes(terms.models[i]?.name ?? "");
  const first = own + Math.floor(failuresOf(run, key) / failuresPerModel);
  const order = Array.from({ length: count }, (_, j) => (first + j) % count).filter(configured);
  const chosen = order.find((i) => !run.models.down.includes(i)) ?? order[0];
  assert(chosen !== undefined, "a sample is drawn before the run's models were replaced");
  return chosen;
}

/** A whole number from 0, below 2^31 − 1, as model servers take, that only the key decides. */
function seedOf(key: string): number {
  let seed = 0;
  for (const char of nonceOf("draw", key)) seed = (seed * 36 + parseInt(char, 36)) % 0x7fffffff;
  return seed;
}
