// Where a unit of format 1 stands. No winner is worked out: a push shows that there was one, and
// an event of a later attempt that the earlier one failed. Only that a unit is blocked has no event
// of its own; that is inferred from its last votes, and any later event corrects it.
import { emptyElection } from "../../core/election/election.ts";
import { markUnitMerged } from "../../core/pull-request/unit-transitions.ts";
import { stopRuleOf } from "../stop-rule.ts";
import { emptyChoice, type OldUnitProgress, type Run } from "../../core/run/state.ts";
import { restartUnit } from "../../core/run/unit/attempts.ts";
import {
  releaseDependents,
  startReadyUnits,
  withUnit,
  withUnitPlan,
} from "../../core/run/unit/plan.ts";
import { blockedPhase, electedPhase, type UnitPhase } from "../../core/run/unit/state.ts";
import type { ChoicePoll, OldVerified, OldVote, StepPoll, StepRef } from "./stored.ts";
import {
  countChoice,
  endOf,
  joinVotes,
  replanOldUnit,
  standingsAfterEachVote,
  type OldRun,
} from "./plan.ts";

const noVotes = { votes: [], runoff: [], checks: [] };

/** What is known of an attempt; null where its events no longer count. */
function progressOf(
  { format1, units }: OldRun,
  unit: number,
  attempt: number,
): OldUnitProgress | null {
  const [known, state] = [format1.progress.get(unit), units[unit]];
  if (!state || state.child || state.phase.kind === "merged") return null;
  if (format1.halted.includes(unit)) return null;
  if (known && attempt <= known.attempt) return attempt === known.attempt ? known : null;
  // Only a retry or a new plan names the next attempt before its first event does.
  const restart = state.attempt === attempt && state.attemptsMax === attempt + 1;
  const doubted = restart ? null : (known?.doubted ?? null);
  return { ...noVotes, attempt, step: 0, closed: false, replan: emptyChoice, doubted };
}

function placeUnit(run: OldRun, unit: number, known: OldUnitProgress, phase: UnitPhase): Run {
  const active = [...run.format1.progress].filter(([i]) => run.active.includes(i));
  const format1 = { ...run.format1, progress: new Map(active).set(unit, known) };
  return withUnit({ ...run, format1 }, unit, (s) => ({ ...s, attempt: known.attempt, phase }));
}

const votingPhaseOf = ({ branch, started }: Run): UnitPhase => ({
  kind: "voting",
  onto: branch.head ?? started.base.head,
  election: emptyElection,
});

/** An event shows that the attempt had a winner. */
export function markAttemptElected(run: OldRun, { unit, attempt }: Omit<StepRef, "step">): Run {
  const known = progressOf(run, unit, attempt);
  if (!known || known.closed) return run;
  const verifiedOnto = known.checks.findLast((one) => one.verdict === "passed")?.onto ?? null;
  const closed = { ...known, ...noVotes, closed: true };
  return placeUnit(run, unit, closed, { ...electedPhase(null), verifiedOnto });
}

/** Votes on a step, or ballots of its runoff. */
export function countStepVotes(run: OldRun, poll: StepPoll, votes: readonly OldVote[]): Run {
  if (poll.part === "probe") return run;
  const list = poll.part === "ballot" ? "runoff" : "votes";
  return updateStep(run, poll, (known) => ({ ...known, [list]: joinVotes(known[list], votes) }));
}

/** The check of one class of a step. */
export const recordClassCheck = (run: OldRun, event: OldVerified): Run =>
  updateStep(run, event, (known) => ({ ...known, checks: [...known.checks, event] }));

function updateStep(
  run: OldRun,
  ref: StepRef,
  change: (known: OldUnitProgress) => OldUnitProgress,
): Run {
  const { unit, attempt, step } = ref;
  const [before, state] = [progressOf(run, unit, attempt), run.units[unit]];
  if (!before || !state || before.closed || step < before.step) return run;
  const known = change(step > before.step ? { ...before, ...noVotes, step } : before);
  const outcome = outcomeOf(run, known);
  const doubted = known.doubted ?? (outcome === "contradicted" ? attempt : null);
  const last = state.rebriefed || !run.started.config.vote.replan;
  const exhausted = last && attempt >= state.attemptsMax;
  const blocked = {
    open: false,
    elected: false,
    divided: last && "the answers did not agree",
    contradicted: (exhausted || doubted !== attempt) && "code and tests contradict each other",
    unstable: exhausted && "the tests are flaky",
    inconclusive: "verification stayed inconclusive",
  }[outcome];
  const phase = typeof blocked === "string" && blockedPhase(`step ${step + 1}: ${blocked}`);
  const after = placeUnit(run, unit, { ...known, doubted }, phase || votingPhaseOf(run));
  const done = outcome === "elected" && step + 1 === run.format1.plan.units[unit]?.steps.length;
  return done && run.started.repository === null ? finishVotedUnit(after, unit) : after;
}

function outcomeOf(run: OldRun, known: OldUnitProgress) {
  const { votes, checks } = known;
  const unclear = checks.slice(-4).filter(({ verdict }) => verdict === "inconclusive");
  if (unclear.length === 4) return "inconclusive";
  if (checks.some(({ doubt }) => doubt?.kind === "unstable")) return "unstable";
  const checkOf = (vote: OldVote): OldVerified | undefined =>
    checks.find((one) => one.class === vote.class && one.verdict !== "inconclusive");
  if (checks.length > 0 && votes.some((vote) => "class" in vote && !checkOf(vote))) return "open";
  const failed = checks.flatMap((one) => (one.verdict === "failed" ? [one.class] : []));
  if (checks.some(({ doubt }) => doubt)) {
    const alike = votes.map((vote) => {
      const behaviour = checkOf(vote)?.doubt?.behaviour;
      return behaviour === undefined ? vote : { ...vote, class: behaviour };
    });
    const end = endOf(
      standingsAfterEachVote(
        run,
        { ...stopRuleOf(run.started), discardsFrom: 0, scatterMax: 0 },
        alike,
        failed,
      ),
    );
    const against = end?.kind === "elected" && checks.some((c) => c.doubt?.behaviour === end.class);
    if (against) return "contradicted";
  }
  return countOf(run, known, failed);
}

/** In a cautious run, a winner at the cap or of a runoff counts once a later event shows it. */
function countOf(
  run: OldRun,
  { votes, runoff }: OldUnitProgress,
  failed: readonly (string | null)[],
) {
  const { format1, started } = run;
  const rule = stopRuleOf(started);
  if (runoff.length > 0) {
    const end = endOf(standingsAfterEachVote(run, { ...rule, scatterMax: 0 }, runoff));
    const won = end?.kind === "elected" && end.class !== "none" && !format1.cautious;
    return won ? "elected" : end ? "divided" : "open";
  }
  const all = standingsAfterEachVote(run, rule, votes, failed);
  const end = format1.cautious ? all.at(-1) : endOf(all);
  if (!end || end.kind === "open") return "open";
  const valid = votes.flatMap((vote) => vote.class ?? []).filter((one) => !failed.includes(one));
  const capped = valid.length >= rule.capVotes || votes.length >= rule.samplesMax;
  if (end.kind === "elected" && !(format1.cautious && capped)) return "elected";
  const vote: { readonly lead: number; readonly runoff?: number } = started.config.vote;
  return Math.min(new Set(valid).size, vote.runoff ?? 0) > 1 ? "open" : "divided";
}

/** A run without a repository only voted: an elected unit counts as merged. */
function finishVotedUnit(run: Run, unit: number): Run {
  const { head } = run.started.base;
  const phase = electedPhase(null);
  const voted = withUnit(run, unit, (s) => markUnitMerged({ ...s, phase }, { head, commit: head }));
  const after = releaseDependents(voted, unit, head);
  return after.phase.kind === "closing" ? { ...after, phase: { kind: "done" } } : after;
}

/** Proposals or ballots for the new plan of one unit. */
export function countReplanVotes(run: OldRun, poll: ChoicePoll, votes: readonly OldVote[]): Run {
  const known = poll.unit && progressOf(run, poll.unit.index, poll.unit.attempt);
  if (!poll.unit || !known?.replan) return run;
  const { index: unit } = poll.unit;
  const result = countChoice(run, known.replan, poll, votes);
  if (result.kind === "open") {
    return placeUnit(run, unit, { ...known, replan: result.choice }, votingPhaseOf(run));
  }
  const plan = result.kind === "elected" ? replanOldUnit(run, unit, result.text) : null;
  // A unit that was only too large continues without a new plan.
  const goesOn = !plan && known.votes.some(({ large }) => large !== undefined);
  const phase = goesOn
    ? votingPhaseOf(run)
    : blockedPhase("it failed, and no new plan was agreed on");
  const ended = placeUnit(run, unit, { ...known, replan: null, closed: plan !== null }, phase);
  const after = withUnit(ended, unit, (s) => ({ ...s, rebriefed: true }));
  if (!plan) return after;
  return startReadyUnits(withUnit(withUnitPlan(after, plan, after.units), unit, restartUnit));
}
