// The decisions that people see before a backlog is finished keep their numbers to its end.
import { listedDecisions } from "../../../core/decisions/run/listed.ts";
import { isFinalProposed, raisedDecisionsOf, withFinal } from "../../../core/pull-request/state.ts";
import type { Event, EventOf } from "../../../core/run/event.ts";
import type { Run } from "../../../core/run/state.ts";
import { markStatusStale } from "../../../core/run/unit/plan.ts";

/** An offer shows all decisions so far. */
export function keepOfferedNumbers(run: Run, event: Event): Run {
  if (event.kind !== "finalOpened" || !event.isOffer) return run;
  const raised = raisedDecisionsOf(run);
  const shown = listedDecisions(run)
    .slice(raised.length)
    .map(({ answer: _answer, by: _by, answeredAt: _at, pending: _pending, ...one }) => one);
  return shown[0] ? withFinal(run, { raised: [...raised, ...shown] }) : run;
}

/** An earlier release has shown these in its status, unless an offer had taken that over. */
export function keepRaisedNumbers(run: Run, { decisions }: EventOf<"decisionsRaised">): Run {
  const raised = raisedDecisionsOf(run);
  const fresh = decisions.filter(({ says }) => raised.every((one) => one.says !== says));
  const wereShown = fresh.length > 0 && run.phase.kind === "units" && !isFinalProposed(run);
  return wereShown ? markStatusStale(withFinal(run, { raised: [...raised, ...fresh] })) : run;
}
