// As soon as an issue of a backlog has its winner, the decisions on which later issues build get
// the first numbers of the final pull request. Nothing waits for an answer.
import type { Event } from "../../core/run/event.ts";
import { listedDecisions, standingPoints } from "../../core/decisions/run/listed.ts";
import { isFinalProposed, raisedDecisionsOf, withFinal } from "../../core/pull-request/state.ts";
import type { TimedAction } from "../../core/run/action.ts";
import type { Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { markStatusStale, withUnit } from "../../core/run/unit/plan.ts";
import type { DecisionsRaised } from "./events.ts";

/** The others of the 99 numbers are left for the end. */
const raisedTotalMax = 40;

/** The issues after unit `i` that are not finished. */
export const laterParts = ({ plan, units }: Run, i: number): readonly number[] =>
  units.flatMap(({ phase, omission }, j) =>
    j > i && plan.units[j]?.issue && !omission && phase.kind !== "merged" ? j : [],
  );

export const decisionsOfPart = (run: Run, i: number) =>
  standingPoints(run, [i])[i]?.decisions.filter(({ answer }) => answer === undefined) ?? [];

/** After an offer, the final pull request shows all decisions, with their numbers. */
export const showsEarlyDecisions = (run: Run): boolean =>
  run.started.backlog !== undefined && run.phase.kind === "units" && !isFinalProposed(run);

export function raisingActions(run: Run): readonly TimedAction[] {
  if (!showsEarlyDecisions(run) || raisedDecisionsOf(run).length >= raisedTotalMax) return [];
  const unit = run.units.findIndex(
    ({ child, omission, hasRaisedDecisions }) =>
      child?.view?.decisions && !omission && !hasRaisedDecisions,
  );
  const isDue = unit >= 0 && laterParts(run, unit).length > 0;
  return isDue ? [[{ kind: "raiseDecisions", part: unit }, 0]] : [];
}

function raiseDecisions(run: Run, { unit, decisions }: DecisionsRaised): Run {
  const asked = withUnit(run, unit, (state) => ({ ...state, hasRaisedDecisions: true }));
  const raised = raisedDecisionsOf(run);
  const fresh = decisions.filter(({ says }) => raised.every((one) => one.says !== says));
  if (fresh.length === 0 || !showsEarlyDecisions(run)) return asked;
  return markStatusStale(withFinal(asked, { raised: [...raised, ...fresh] }));
}

/** An offer shows all decisions so far, so they keep their numbers if the work goes on. */
export function keepOfferedNumbers(run: Run, event: Event): Run {
  if (event.kind !== "finalOpened" || !event.isOffer) return run;
  const raised = raisedDecisionsOf(run);
  const shown = listedDecisions(run)
    .slice(raised.length)
    .map(({ answer: _answer, by: _by, answeredAt: _at, pending: _pending, ...one }) => one);
  return shown[0] ? withFinal(run, { raised: [...raised, ...shown] }) : run;
}

export const earlyDecisionTransitions: Transitions<DecisionsRaised> = {
  decisionsRaised: {
    apply: raiseDecisions,
    settles: (key, { unit }) => key === `raiseDecisions/${unit}`,
  },
};
