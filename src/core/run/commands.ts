// Applies commands to a run, each comment at most once, and resumes what a budget had blocked.
import { forwardAnswer } from "./child-runs.ts";
import { applyContractEdit } from "../../features/contracts/run/edits.ts";
import { applyOverruling } from "../decisions/run/overrule.ts";
import { recordMessage } from "../messages/run/transitions.ts";
import { applyPlanAnswers } from "../open-points/run.ts";
import { applyPlanEdit } from "../plan-edits/run/rejections-and-edits.ts";
import { queueFixRequest } from "../review-comments/run/rounds.ts";
import { applyOrder, continueRun, isOrder } from "./approve-stop-retry.ts";
import type { CommandEvent, Event, EventOf } from "./event.ts";
import { applyPersonsAnswer } from "./question.ts";
import type { BudgetAmount, BudgetLimit } from "./spend.ts";
import { budgetOf, isOver, type HandledCommand, type Run } from "./state.ts";
import { markStatusStale, withUnit } from "./unit/plan.ts";
import type { UnitState } from "./unit/state.ts";

export const isCommand = (event: Event): event is CommandEvent =>
  isOrder(event) ||
  [
    "chosen",
    "fixRequested",
    "messageHeard",
    "planEdited",
    "contractEdited",
    "budgetRaised",
    "commandRefused",
  ].includes(event.kind);

/** The outcome of an earlier delivery of the same comment, if there was one. */
export const earlierOutcomeOf = (run: Run, { key }: CommandEvent): HandledCommand | undefined =>
  run.commands?.find((one) => one.key === key);

/** The run after the command; unchanged if the command was handled before or does not apply. */
export function applyCommandOnce(run: Run, event: CommandEvent): Run {
  if (earlierOutcomeOf(run, event)) return run;
  const after = applyCommand(run, event);
  const refusal = event.kind === "commandRefused" ? event.reply : null;
  if (event.key === undefined || (after === run && refusal === null)) return after;
  const { key, understood } = event;
  const handled = { key, refusal, ...(understood && { understood }) };
  return { ...after, commands: [...(run.commands ?? []), handled] };
}

function applyCommand(run: Run, event: CommandEvent): Run {
  if (isOrder(event)) return applyOrder(run, event);
  if (event.kind === "planEdited" || event.kind === "contractEdited") {
    const edited =
      event.kind === "planEdited" ? applyPlanEdit(run, event) : applyContractEdit(run, event);
    return edited.ok ? edited.value : run;
  }
  if (event.kind === "messageHeard") return recordMessage(run, event);
  if (event.kind === "fixRequested") return queueFixRequest(run, event);
  if (event.kind === "chosen") {
    if (event.planAnswers) return applyPlanAnswers(run, event);
    if (event.answers) return applyOverruling(run, event);
    const isOwn = event.issue === undefined || event.issue === run.started.issue.number;
    return isOwn ? applyPersonsAnswer(run, event) : forwardAnswer(run, event);
  }
  return event.kind === "budgetRaised" ? raiseBudgetLimit(run, event) : run;
}

/**
 * Whether a run takes this total. Its first may be below the settings' dollars, if it covers what
 * is reserved. Later ones only grow, so a repeated or late event changes nothing.
 */
export function takesBudget(run: Run, { limit, amount }: BudgetAmount): boolean {
  const { spend, started, raises } = run;
  const before = budgetOf(run)[limit];
  if (before === null || amount === before) return false;
  const isFirst = limit === "runUsd" && !raises?.length && !started.parent;
  return amount > before || (isFirst && amount * 1e6 > spend.reserved + spend.granted.microUsd);
}

/**
 * Sets a limit; what a lower one blocked continues with every sample kept. A stopped run stays
 * stopped, and other blocks stay as well.
 */
function raiseBudgetLimit(run: Run, { limit, amount }: EventOf<"budgetRaised">): Run {
  const before = budgetOf(run)[limit] ?? 0;
  if (isOver(run) || !takesBudget(run, { limit, amount })) return run;
  let after = markStatusStale({ ...run, raises: [...(run.raises ?? []), { limit, amount }] });
  if (amount < before) return after;
  for (const i of run.active) {
    after = withUnit(after, i, (state) => {
      const paused = state.phase.kind === "blocked" ? state.phase.paused : undefined;
      return paused?.budget === limit
        ? { ...state, phase: paused.phase }
        : pollChildForBudget(state, limit);
    });
  }
  return liftBudgetBlock(after, limit);
}

/** Resumes the calls that waited for room under a limit. */
export function liftBudgetBlock(run: Run, limit: BudgetLimit): Run {
  const waiting = [...run.retries].filter(([, { budget }]) => budget !== limit);
  const { phase } = run;
  if (phase.kind !== "blocked" || phase.question || phase.budget !== limit) {
    return { ...run, retries: new Map(waiting) };
  }
  // Another cause that the budget's block replaced is tried again, and blocks again if it remains.
  const retries = new Map(waiting.filter(([, one]) => !one.lasting || one.holdsGates));
  return continueRun({ ...run, retries, phase: phase.resume });
}

/** Makes a poll of the child run due at once, which passes on the budget that it needs. */
function pollChildForBudget(state: UnitState, limit: BudgetLimit): UnitState {
  if (state.phase.kind !== "child" || state.child === null) return state;
  const { view } = state.child;
  const resumed = view?.budget === limit ? { ...view, ...continuing } : view;
  return { ...state, child: { ...state.child, seenAt: 0, view: resumed } };
}

const continuing = { standing: "working", because: "its budget was raised" } as const;
