// Model calls, finished samples and the outcomes of elections as they enter the run.
import { recordElectionEntry, type DrawnSample, type Observation } from "../election/election.ts";
import type { Count, UnitOutcome } from "../election/outcome.ts";
import { blockRun } from "./block.ts";
import { endBriefing, endRebrief } from "./elected-brief.ts";
import type { EventOf } from "./event.ts";
import { addInterrupted, chargeSolver, type SolverSpend, type SpendSum } from "./spend.ts";
import { isSettingUp, withBriefing, withModels, type Run } from "./state.ts";
import { chargeUnit, endElection, haltUnit } from "./unit/attempts.ts";
import { markStatusStale, skipUnit, withUnit } from "./unit/plan.ts";
import { electionPhaseOf, type UnitPhase } from "./unit/state.ts";

/** A model call is paid for, whatever becomes of its sample. */
export function recordModelCall(run: Run, event: EventOf<"called">): Run {
  const { unit, microUsd, inputTokens, cachedInputTokens: cached, outputTokens } = event;
  const tokens = inputTokens + outputTokens;
  const call = { microUsd, tokens, inputTokens, calls: 1 };
  const spend = {
    ...run.spend,
    spent: run.spend.spent + microUsd,
    tokens: run.spend.tokens + tokens,
    inputTokens: run.spend.inputTokens + inputTokens,
    ...(cached && { cachedInputTokens: (run.spend.cachedInputTokens ?? 0) + cached }),
    calls: run.spend.calls + 1,
    ...(event.isHurried &&
      (event.solver
        ? { wasSolverHurried: event.isHurried }
        : { wasExaminerHurried: event.isHurried })),
    ...(event.interrupted && { interrupted: addInterrupted(run.spend.interrupted, call) }),
  };
  const paid = { ...run, spend };
  // The status comment has to show that the setup agent has begun.
  if (isSettingUp(paid) && !isSettingUp(run)) return markStatusStale(paid);
  const cost = { microUsd, tokens };
  if (unit === null) return { ...paid, briefing: withSolverCharged(paid.briefing, event, cost) };
  return withUnit(paid, unit, (s) => withSolverCharged(chargeUnit(s, cost), event, cost));
}

const withSolverCharged = <T extends { readonly solverSpend?: SolverSpend }>(
  payer: T,
  { solver }: EventOf<"called">,
  cost: SpendSum,
): T => (solver ? { ...payer, solverSpend: chargeSolver(payer.solverSpend, solver, cost) } : payer);

export const recordCallWait = (run: Run, { cause }: EventOf<"callWaited">): Run =>
  markStatusStale(withModels(run, { waits: [...new Set([...(run.models.waits ?? []), cause])] }));

/** A sample enters its election; one of another attempt is only counted as drawn. */
export function recordSample(before: Run, event: EventOf<"answered">): Run {
  const { unit, attempt, sample } = event;
  const { answer, role } = sample;
  const { spoiled, samples } = before.spend;
  const more = answer.kind === "spoiled" ? { [answer.flag]: (spoiled[answer.flag] ?? 0) + 1 } : {};
  const spend = { ...before.spend, samples: samples + 1, spoiled: { ...spoiled, ...more } };
  const run = { ...before, spend };
  // The reading of a specification belongs to no election.
  if (role === "reading") return run;
  if (unit === null) {
    if (attempt !== run.briefing.attempt) return run;
    const election = recordElectionEntry(run.briefing.election, sample);
    return withBriefing(run, { election });
  }
  if (run.units[unit]?.attempt !== attempt) return run;
  const isOfBrief = role === "brief" || role === "approval";
  return enterElection(run, unit, isOfBrief ? "briefing" : "voting", sample);
}

/** An observation enters the election of its unit's attempt. */
export const recordObservation = (
  run: Run,
  { unit, attempt, observation }: EventOf<"observed">,
): Run =>
  run.units[unit]?.attempt === attempt ? enterElection(run, unit, "voting", observation) : run;

function enterElection(
  run: Run,
  unit: number,
  kind: "briefing" | "voting",
  entry: DrawnSample | Observation,
): Run {
  const phase = electionPhaseOf(run.units[unit]);
  if (phase?.kind !== kind) return run;
  const election = recordElectionEntry(phase.election, entry);
  return election === phase.election ? run : withPhase(run, unit, { ...phase, election });
}

const withPhase = (run: Run, unit: number, phase: UnitPhase): Run =>
  enterEvenIfPaused(run, unit, (open) => withUnit(open, unit, (state) => ({ ...state, phase })));

/** What finishes after a unit's budget blocked it is paid for, so it still enters the election. */
function enterEvenIfPaused(run: Run, unit: number, enter: (run: Run) => Run): Run {
  const phase = run.units[unit]?.phase;
  if (phase?.kind !== "blocked" || !phase.paused) return enter(run);
  const { cause, paused } = phase;
  const after = enter(withUnit(run, unit, (state) => ({ ...state, phase: paused.phase })));
  return withUnit(after, unit, (state) => haltUnit(state, cause, paused.budget));
}

/** Ends an election as the event says. The outcome of one that is not open changes nothing. */
export function applyOutcome(run: Run, event: EventOf<"decided">): Run {
  const { unit, attempt } = event;
  if (unit === null) {
    const isOpen = run.phase.kind === "briefing" && run.briefing.attempt === attempt;
    return isOpen && event.of === "brief" ? endBriefing(run, event.outcome) : run;
  }
  const state = run.units[unit];
  const kind = event.of === "brief" ? "briefing" : "voting";
  if (state?.attempt !== attempt || electionPhaseOf(state)?.kind !== kind) return run;
  return enterEvenIfPaused(run, unit, (open) =>
    event.of === "brief"
      ? endRebrief(open, unit, event.outcome)
      : endVoting(open, unit, event.outcome, event.count),
  );
}

function endVoting(run: Run, unit: number, outcome: UnitOutcome, count: Count): Run {
  if (outcome.kind === "skipped") return skipUnit(run, unit, outcome.cause);
  const after = withUnit(
    run,
    unit,
    (state, context) => endElection(state, outcome, count, context),
    count,
  );
  if (outcome.kind === "blocked" && outcome.blamesEnvironment)
    return blockRun(after, outcome.cause);
  const elections = run.spend.elections + 1;
  const noAgreement = run.spend.noAgreement + (outcome.kind === "elected" ? 0 : 1);
  return markStatusStale({ ...after, spend: { ...run.spend, elections, noAgreement } });
}
