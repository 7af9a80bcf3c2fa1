// The transitions of a unit until it is verified.
import { isChild, type Unit } from "../../brief/brief.ts";
import { emptyElection, withoutBallots } from "../../election/election.ts";
import type { Count, UnitOutcome, Winner } from "../../election/outcome.ts";
import { definedFields, shortSha, type Sha } from "../../kernel.ts";
import type { EventOf } from "../event.ts";
import type { BudgetLimit, SpendSum } from "../spend.ts";
import { repairChild, retryChild } from "./child.ts";
import {
  blockedPhase,
  blockUntilBranchRead,
  electedPhase,
  hasManualCommits,
  hasStoodInRedCi,
  winnerOf,
  type BlockedPhase,
  type TransitionContext,
  type UnitState,
} from "./state.ts";
import { withheldFlag } from "../../election/solutions.ts";

const inconclusiveMax = 4;
export const evidenceMax = 3;
const faultsMax = 12;

export const noSpend: SpendSum = { microUsd: 0, tokens: 0 };

/** A unit that waits for all that it needs. */
export const unitAtStart = (unit: Unit, attemptsMax: number): UnitState => ({
  attempt: 1,
  attemptsMax,
  phase: { kind: "waiting", missing: unit.needs.length },
  evidence: [],
  branch: null,
  pull: null,
  describedAttempt: 0,
  gatePosted: null,
  spend: noSpend,
  rebriefed: false,
  inconclusive: null,
  child: null,
  dropped: [],
});

/** What a unit needs is merged: its election is opened, or a child run is to be started. */
export const beginUnitWork = (
  state: UnitState,
  context: TransitionContext,
  onto: Sha,
): UnitState =>
  isChild(context.unit) ? { ...state, phase: { kind: "child" } } : openVoting(state, onto);

const openVoting = (state: UnitState, onto: Sha): UnitState => ({
  ...state,
  phase: { kind: "voting", onto, election: emptyElection },
  inconclusive: null,
});

const withEvidence = (state: UnitState, cause: string): UnitState => ({
  ...state,
  evidence: [...state.evidence, cause].slice(-evidenceMax),
});

/** A later attempt after a failure; when the attempts are used up, a new brief or a person. */
export function startNextAttempt(
  state: UnitState,
  context: TransitionContext,
  evidence: string,
): UnitState {
  const won = winnerOf(state);
  const known = { ...withEvidence(state, evidence), ...(won && { failed: { won } }) };
  if (hasManualCommits(state)) return blockUntilBranchRead(known, evidence);
  if (isChild(context.unit)) return repairChild(known, evidence, context);
  if (state.attempt < state.attemptsMax && context.target !== null) {
    return openVoting({ ...known, attempt: state.attempt + 1 }, context.target);
  }
  const cause = `attempt ${state.attempt} of ${state.attemptsMax} failed: ${evidence}`;
  const draft = won?.diff ?? null;
  const inCi = state.ciEvidence?.includes(evidence) && ({ failedInCi: true } as const);
  const phase = { ...blockedPhase(cause), draft, ...inCi };
  return startRebrief({ ...known, phase }, cause, context);
}

/** Opens the election of a new brief, once for each unit. Otherwise the unit stays in its phase. */
export function startRebrief(
  state: UnitState,
  cause: string,
  { rebriefs, target }: TransitionContext,
): UnitState {
  if (!rebriefs || state.rebriefed || target === null) return state;
  const fresh = { kind: "briefing", onto: target, election: emptyElection } as const;
  return { ...state, rebriefed: true, phase: { ...fresh, cause, otherwise: state.phase } };
}

/** The unit cannot be built as its brief says: it gets a new one, or waits for a person. */
export const rebriefOrBlock = (
  state: UnitState,
  cause: string,
  context: TransitionContext,
): UnitState => startRebrief({ ...state, phase: blockedPhase(cause) }, cause, context);

/** An election is dropped when it ends, and later briefs and authors must not repeat its faults. */
function withFaults(state: UnitState, { faults }: Count): UnitState {
  if (faults.length === 0) return state;
  return { ...state, faults: [...new Set([...(state.faults ?? []), ...faults])].slice(-faultsMax) };
}

/** The unit goes on with its winner, gets a new brief, or waits for a person. */
export function endElection(
  before: UnitState,
  outcome: Extract<UnitOutcome, { readonly kind: "elected" | "blocked" }>,
  count: Count,
  context: TransitionContext,
): UnitState {
  if (before.phase.kind !== "voting") return before;
  const state = withFaults(before, count);
  if (outcome.kind === "elected") return acceptWinner(state, outcome.won, context);
  const { onto, election } = before.phase;
  const { among, ...asked } = outcome;
  const kept = among && { unjudged: { ...among, onto, election: withoutBallots(election) } };
  const blocked: UnitState = { ...state, phase: { ...asked, ...kept } };
  if (outcome.blamesEnvironment || outcome.question || outcome.refusedBy === withheldFlag)
    return blocked;
  return startRebrief(withEvidence(blocked, outcome.cause), outcome.cause, context);
}

/**
 * A winner above the size limit needs a review. The only unit of a run is reviewed anyway, so there
 * its size is a mere warning.
 */
function acceptWinner(
  { failed: _replaced, ...state }: UnitState,
  won: Winner,
  { single }: TransitionContext,
): UnitState {
  if (!single || !won.flags.includes("large")) return { ...state, phase: electedPhase(won) };
  const flags = won.flags.filter((flag) => flag !== "large");
  return { ...state, phase: electedPhase({ ...won, flags, warned: [...won.warned, "large"] }) };
}

/** Grants two more attempts and starts the first: after a new brief, an answer or a retry. */
export function restartUnit(state: UnitState, context: TransitionContext): UnitState {
  if (context.target === null) return state;
  const attempts = { attempt: state.attempt + 1, attemptsMax: state.attempt + 2 };
  return openVoting({ ...state, ...attempts }, context.target);
}

/** A new brief is for solvers, who are only shown the patch that failed. */
export const restartWithNewBrief = (state: UnitState, context: TransitionContext): UnitState =>
  restartUnit(
    state.failed ? { ...state, failed: { ...state.failed, isGivenUp: true } } : state,
    context,
  );

/** A verification of the elected code and tests came in. */
export function recordVerification(
  state: UnitState,
  event: EventOf<"verified">,
  context: TransitionContext,
): UnitState {
  const { phase } = state;
  if (event.attempt !== state.attempt || phase.kind !== "elected") return state;
  const { verdict, because, onto, tests, own, red, gone, part, provers } = event;
  if (verdict === "inconclusive") return countInconclusive(state, event);
  if (verdict === "failed") {
    const known = event.missed && phase.won ? withMissedFailure(state) : state;
    return startNextAttempt(known, context, `verification on ${shortSha(onto)}: ${because}`);
  }
  // A slow verification on an older head must not replace the one on the current head.
  if (phase.verifiedOnto === context.target && onto !== context.target) return state;
  const runs = (phase.proof?.runs ?? 0) + (own?.runs ?? 1);
  const more = definedFields({ command: event.command, red, gone, part, provers });
  const proof = { tests, own: own?.names ?? [], runs, ...more };
  return { ...state, inconclusive: null, phase: { ...phase, verifiedOnto: onto, proof } };
}

/**
 * The winner failed a test that runs only in the whole suite, so its authors could not have seen
 * the failure. The first time, the unit gets an extra attempt.
 */
const withMissedFailure = (state: UnitState): UnitState => ({
  ...state,
  attemptsMax: state.attemptsMax + (state.missed ? 0 : 1),
  missed: true,
});

function countInconclusive(state: UnitState, { at, because }: EventOf<"verified">): UnitState {
  const times = (state.inconclusive?.times ?? 0) + 1;
  if (times < inconclusiveMax) return { ...state, inconclusive: { times, at } };
  const cause = `verification stayed inconclusive after ${times} tries: ${because}`;
  // The winner itself may be what hangs, so a second retry buys new answers.
  const isRepeated = state.phase.kind === "elected" && state.phase.isResumed;
  const phase = isRepeated ? blockedPhase(cause) : blockKeepingWinner(state, cause);
  return { ...state, inconclusive: null, phase };
}

/** The phase of an elected unit that the sandbox or CI has let down. New answers would not help. */
export function blockKeepingWinner({ phase }: UnitState, cause: string): BlockedPhase {
  if (phase.kind !== "elected") return blockedPhase(cause);
  return { ...blockedPhase(cause), resumes: { ...phase, status: null, isResumed: true } };
}

/** A person asked for another try: a new attempt starts, unless a budget blocked the unit. */
export function retryUnit(before: UnitState, context: TransitionContext): UnitState {
  if (before.phase.kind !== "blocked") return before;
  const state = requestBranchRead(before);
  if (isChild(context.unit)) return retryChild(state);
  const { paused } = before.phase;
  const funded = { ...state, spend: noSpend };
  return paused ? { ...funded, phase: paused.phase } : restartUnit(funded, context);
}

/** `/quorum retry` changes no demand, so a winner that nothing was found against goes on. */
export function resumeUnit(state: UnitState, context: TransitionContext): UnitState {
  const won = winnerOf(state);
  if (hasStoodInRedCi(state))
    return restartUnit({ ...state, ...(won && { failed: { won } }) }, context);
  const phase = state.phase.kind === "blocked" && state.phase.resumes;
  return phase ? { ...requestBranchRead(state), phase } : retryUnit(state, context);
}

/**
 * A person chose an option of the unit's question. Where that is the result of a call, the
 * solutions and their runs are kept, and judged again; on a branch that has moved, they are not.
 * An election that ran ahead continues on its own tree.
 */
export function applyChosenOption(
  before: UnitState,
  option: number,
  context: TransitionContext,
): UnitState {
  const state = retryUnit(before, context);
  const kept = before.phase.kind === "blocked" ? before.phase.unjudged : undefined;
  if (state.phase.kind !== "voting" || kept?.results[option] === undefined) return state;
  const phase = { ...state.phase, onto: kept.onto, election: kept.election };
  if (before.ahead?.attempt === before.attempt) {
    return { ...state, phase, ahead: { ...before.ahead, attempt: state.attempt } };
  }
  return kept.onto === state.phase.onto ? { ...state, phase } : state;
}

/** Adds what a model call cost to the unit's spending, whether or not its answer counts. */
export function chargeUnit(state: UnitState, { microUsd, tokens }: SpendSum): UnitState {
  if (microUsd === 0 && tokens === 0) return state;
  const { spend } = state;
  return {
    ...state,
    spend: { microUsd: spend.microUsd + microUsd, tokens: spend.tokens + tokens },
  };
}

/**
 * The unit alone waits for a person.
 * @param budget the limit that it has reached. Only with one does it keep its election.
 */
export function haltUnit(state: UnitState, cause: string, budget?: BudgetLimit): UnitState {
  if (state.phase.kind !== "voting" && state.phase.kind !== "briefing") return state;
  const kept = budget && { paused: { budget, phase: state.phase } };
  return { ...state, phase: { ...blockedPhase(cause), ...kept } };
}

/** A blocked unit's branch is not watched, so a retry reads it before any model is called. */
function requestBranchRead(state: UnitState): UnitState {
  if (state.takeover) return state;
  if (state.manual) return { ...state, takeover: { won: null } };
  if (!state.pushedWon || state.branch === null) return state;
  return { ...state, takeover: { won: null, ifMoved: true } };
}
