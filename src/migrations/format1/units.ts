// Where a unit of format 1 stands. No winner is worked out: a push shows that there was one, and
// an event of a later attempt that the earlier one failed. Only that a unit is blocked has no event
// of its own; that is inferred from its last votes, and any later event corrects it.
import type { Restoration } from "../../core/run/event.ts";
import type { Format3Of } from "../format3.ts";
import { stopRuleOf } from "../stop-rule.ts";
import {
  countChoice,
  emptyChoice,
  endOf,
  joinVotes,
  replanOldUnit,
  standingsAfterEachVote,
  type Progress,
  type Reading,
} from "./plan.ts";
import type { ChoicePoll, OldVerified, OldVote, StepPoll, StepRef } from "./stored.ts";

type Changes = Generator<Restoration | Format3Of<"merged">>;

const noVotes = { votes: [], runoff: [], checks: [] };

/** What is known of an attempt; null where its events no longer count. */
function progressOf(
  { progress, halted, facts }: Reading,
  unit: number,
  attempt: number,
): Progress | null {
  const [known, state] = [progress.get(unit), facts.unit(unit)];
  if (!state || state.hasChildRun || state.phase === "merged" || halted.has(unit)) return null;
  if (facts.run().phase === "failed") return null;
  if (known && attempt <= known.attempt) return attempt === known.attempt ? known : null;
  // Only a retry or a new plan names the next attempt before its first event does.
  const restart = state.attempt === attempt && state.attemptsMax === attempt + 1;
  const doubted = restart ? null : (known?.doubted ?? null);
  return { ...noVotes, attempt, step: 0, closed: false, replan: emptyChoice, doubted };
}

/** @param cause why the unit is blocked; false while it votes. */
function placeUnit(reading: Reading, unit: number, known: Progress, cause: string | false) {
  reading.progress.set(unit, known);
  const place = cause ? ({ phase: "blocked", cause } as const) : ({ phase: "voting" } as const);
  return { of: "unit", unit, attempt: known.attempt, ...place } as const;
}

/** An event shows that the attempt had a winner. */
export function* markAttemptElected(
  reading: Reading,
  { unit, attempt }: Omit<StepRef, "step">,
): Changes {
  const known = progressOf(reading, unit, attempt);
  if (!known || known.closed) return;
  reading.progress.set(unit, { ...known, ...noVotes, closed: true });
  yield { of: "unit", unit, attempt, phase: "elected" };
}

/** Votes on a step, or ballots of its runoff. */
export function* countStepVotes(
  reading: Reading,
  poll: StepPoll,
  votes: readonly OldVote[],
  at: number,
): Changes {
  if (poll.part === "probe") return;
  const list = poll.part === "ballot" ? "runoff" : "votes";
  yield* updateStep(reading, { ...poll, at }, (known) => ({
    ...known,
    [list]: joinVotes(known[list], votes),
  }));
}

/** The check of one class of a step. */
export const recordClassCheck = (reading: Reading, event: OldVerified): Changes =>
  updateStep(reading, event, (known) => ({ ...known, checks: [...known.checks, event] }));

function* updateStep(
  reading: Reading,
  { unit, attempt, step, at }: StepRef & { readonly at: number },
  change: (known: Progress) => Progress,
): Changes {
  const { started, facts } = reading;
  const [before, state] = [progressOf(reading, unit, attempt), facts.unit(unit)];
  if (!before || !state || before.closed || step < before.step) return;
  const known = change(step > before.step ? { ...before, ...noVotes, step } : before);
  const outcome = outcomeOf(reading, known);
  const doubted = known.doubted ?? (outcome === "contradicted" ? attempt : null);
  const last = state.isRebriefed || !started.config.vote.replan;
  const exhausted = last && attempt >= state.attemptsMax;
  const blocked = {
    open: false as const,
    elected: false as const,
    divided: last && "the answers did not agree",
    contradicted: (exhausted || doubted !== attempt) && "code and tests contradict each other",
    unstable: exhausted && "the tests are flaky",
    inconclusive: "verification stayed inconclusive",
  }[outcome];
  yield placeUnit(reading, unit, { ...known, doubted }, blocked && `step ${step + 1}: ${blocked}`);
  const done = outcome === "elected" && step + 1 === reading.steps.units[unit]?.steps.length;
  if (!done || started.repository !== null) return;
  // A run without a repository only voted, so an elected unit counts as merged.
  const { head } = started.base;
  yield { of: "unit", unit, attempt, phase: "elected" };
  yield { kind: "merged", at, unit, head, commit: head, line: head };
  if (facts.run().phase === "closing") yield { of: "phase", phase: "done" };
}

function outcomeOf(reading: Reading, known: Progress) {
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
        reading.started,
        { ...stopRuleOf(reading.started), discardsFrom: 0, scatterMax: 0 },
        alike,
        failed,
      ),
    );
    const against = end?.kind === "elected" && checks.some((c) => c.doubt?.behaviour === end.class);
    if (against) return "contradicted";
  }
  return countOf(reading, known, failed);
}

/** In a cautious run, a winner at the cap or of a runoff counts once a later event shows it. */
function countOf(
  { first, started }: Reading,
  { votes, runoff }: Progress,
  failed: readonly (string | null)[],
) {
  const isCautious = first.cautions !== undefined;
  const rule = stopRuleOf(started);
  if (runoff.length > 0) {
    const end = endOf(standingsAfterEachVote(started, { ...rule, scatterMax: 0 }, runoff));
    const won = end?.kind === "elected" && end.class !== "none" && !isCautious;
    return won ? "elected" : end ? "divided" : "open";
  }
  const all = standingsAfterEachVote(started, rule, votes, failed);
  const end = isCautious ? all.at(-1) : endOf(all);
  if (!end || end.kind === "open") return "open";
  const valid = votes.flatMap((vote) => vote.class ?? []).filter((one) => !failed.includes(one));
  const capped = valid.length >= rule.capVotes || votes.length >= rule.samplesMax;
  if (end.kind === "elected" && !(isCautious && capped)) return "elected";
  return Math.min(new Set(valid).size, first.config.vote.runoff ?? 0) > 1 ? "open" : "divided";
}

/** Proposals or ballots for the new plan of one unit. */
export function* countReplanVotes(
  reading: Reading,
  poll: ChoicePoll,
  votes: readonly OldVote[],
): Changes {
  const known = poll.unit && progressOf(reading, poll.unit.index, poll.unit.attempt);
  if (!poll.unit || !known?.replan) return;
  const { index: unit, attempt } = poll.unit;
  const result = countChoice(reading.started, known.replan, poll, votes);
  if (result.kind === "open")
    return yield placeUnit(reading, unit, { ...known, replan: result.choice }, false);
  const plan = result.kind === "elected" ? replanOldUnit(reading, unit, result.text) : null;
  // A unit that was only too large continues without a new plan.
  const goesOn = plan !== null || known.votes.some(({ large }) => large !== undefined);
  const ended = { ...known, replan: null, closed: plan !== null };
  const place = placeUnit(
    reading,
    unit,
    ended,
    !goesOn && "it failed, and no new plan was agreed on",
  );
  yield {
    ...place,
    ...(plan && { attempt: attempt + 1, attemptsMax: attempt + 2 }),
    isRebriefed: true,
  };
  if (!plan) return;
  reading.plan = plan;
  yield { of: "plan", requirements: reading.requirements, plan };
}
