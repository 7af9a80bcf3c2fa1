// Applies commands to a run, each comment at most once.
import { answerForwarded } from "../../features/child-runs/run/commands.ts";
import { budgetRaised } from "./raise.ts";
import { isOrder, ordered } from "./control.ts";
import { chosen } from "./question.ts";
import type { CommandEvent, Event } from "./event.ts";
import { fixRequested } from "../../features/review-comments/run/rounds.ts";
import type { HandledCommand, Run } from "./state.ts";
import { planEdited } from "../../features/plan-edits/run/edits.ts";
import { contractEdited } from "../../features/contracts/run/edits.ts";

export const isCommand = (event: Event): event is CommandEvent =>
  isOrder(event) ||
  [
    "chosen",
    "fixRequested",
    "planEdited",
    "contractEdited",
    "budgetRaised",
    "commandRefused",
  ].includes(event.kind);

/** The outcome of an earlier delivery of the same comment, if there was one. */
export const handledBefore = (run: Run, { key }: CommandEvent): HandledCommand | undefined =>
  run.commands?.find((one) => one.key === key);

/** The run after the command; unchanged if the command was handled before or does not apply. */
export function commanded(run: Run, event: CommandEvent): Run {
  if (handledBefore(run, event)) return run;
  const after = applied(run, event);
  const refusal = event.kind === "commandRefused" ? event.reply : null;
  if (event.key === undefined || (after === run && refusal === null)) return after;
  return { ...after, commands: [...(run.commands ?? []), { key: event.key, refusal }] };
}

function applied(run: Run, event: CommandEvent): Run {
  if (isOrder(event)) return ordered(run, event);
  if (event.kind === "planEdited" || event.kind === "contractEdited") {
    const edited =
      event.kind === "planEdited" ? planEdited(run, event) : contractEdited(run, event);
    return edited.ok ? edited.value : run;
  }
  if (event.kind === "fixRequested") return fixRequested(run, event);
  if (event.kind === "chosen") {
    const isOwn = event.issue === undefined || event.issue === run.started.issue.number;
    return isOwn ? chosen(run, event) : answerForwarded(run, event);
  }
  return event.kind === "budgetRaised" ? budgetRaised(run, event) : run;
}
