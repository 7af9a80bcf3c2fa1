// Converts a journal of format 2, which records no outcomes, by deciding its elections again and
// adding the event `decided`. This folder is a copy of the election of that time: do not change it.
import type { BlockedElection, DrawnSample, Observation } from "../../core/election/election.ts";
import type { UnitOutcome } from "../../core/election/outcome.ts";
import type { Facts } from "../facts.ts";
import type { Format3Event, Format3Of, StoredStart } from "../format3.ts";
import type { Closing } from "../whole-program/convert.ts";
import { decideBrief } from "./briefs.ts";
import { emptyElection, sampleAt, withEntry, type Election } from "./record.ts";
import { countElection } from "./rules.ts";

type Events = Generator<Format3Event>;

/** The latest election of a unit, or of the run's brief. */
interface Poll {
  readonly name: string;
  readonly election: Election;
  /** Present once it has ended with a question. */
  readonly asked?: BlockedElection;
  /** It holds the solutions of the one before, and nothing of its own yet. */
  readonly isInherited?: true;
}

/** What the converter keeps while it reads a journal. */
interface Reading {
  started: StoredStart;
  readonly facts: Facts;
  readonly closing: Closing;
  /** By the unit's index; null for the run's brief. */
  readonly polls: Map<number | null, Poll>;
}

export function openFormat2(first: StoredStart, facts: Facts, closing: Closing) {
  const reading: Reading = { started: first, facts, closing, polls: new Map() };
  return function* (stored: Format3Event): Events {
    const before = stored.kind === "started" ? null : facts.run().phase;
    if (stored.kind === "answered") yield* dropSolutions(reading, stored);
    yield withTypedCause(stored);
    if (stored.kind === "formatRaised" || facts.run().phase === "failed") return;
    if (stored.kind === "unblocked" && before === "waiting") reading.started = stored.started;
    if (stored.kind === "chosen") keepSolutions(reading, stored);
    if (stored.kind === "observed") yield* enterUnit(reading, stored, stored.observation);
    else if (stored.kind === "answered") {
      const { unit, sample } = stored;
      if (unit !== null) yield* enterUnit(reading, { ...stored, unit }, sample);
      else yield* enterBrief(reading, stored);
    } else if (before !== "briefing") yield* endBrief(reading, stored.at);
  };
}

function* enterBrief(reading: Reading, { at, attempt, sample }: Format3Of<"answered">): Events {
  if (sample.role === "reading" || attempt !== reading.facts.run().briefAttempt) return;
  const [name, known] = [String(attempt), reading.polls.get(null)];
  const election = withEntry(known?.name === name ? known.election : emptyElection, sample);
  reading.polls.set(null, { name, election });
  yield* endBrief(reading, at);
}

/** Samples that arrived while the run was halted count when it goes on. */
function* endBrief({ started, facts, polls }: Reading, at: number): Events {
  const [{ phase, briefAttempt: attempt }, poll] = [facts.run(), polls.get(null)];
  if (phase !== "briefing" || poll?.name !== String(attempt)) return;
  const outcome = decideBrief(poll.election, started.config.vote);
  if (outcome.kind !== "open")
    yield { kind: "decided", at, unit: null, attempt, of: "brief", outcome };
}

function* enterUnit(
  { started, facts, closing, polls }: Reading,
  { at, unit, attempt }: { readonly at: number; readonly unit: number; readonly attempt: number },
  entry: DrawnSample | Observation,
): Events {
  const state = facts.unit(unit);
  if (state?.attempt !== attempt || state.elects === null) return;
  // In a conformance unit, the role `brief` judges the program's structure.
  const isReview = closing.duties.get(state.id)?.kind === "conformance";
  const role = "role" in entry ? entry.role : null;
  const of = (role === "brief" && !isReview) || role === "approval" ? "brief" : "code";
  if (of !== state.elects) return;
  const [name, last] = [`${state.id} ${attempt} ${of}`, polls.get(unit)];
  const known = last?.name === name ? last.election : emptyElection;
  const election = withEntry(known, entry);
  if (election === known) return;
  polls.set(unit, { name, election });
  const ref = { kind: "decided", at, unit, attempt } as const;
  if (of === "brief") {
    const outcome = decideBrief(election, started.config.vote);
    if (outcome.kind !== "open") yield { ...ref, of, outcome };
    return;
  }
  const { outcome, count } = countElection(started, facts, closing, unit, election);
  if (outcome.kind === "open") return;
  if (outcome.kind === "blocked") polls.set(unit, { name, election, asked: outcome });
  // The converter of whole programs takes a round out again.
  yield { ...ref, of, outcome: outcome as UnitOutcome, count };
  if (outcome.kind !== "elected" || started.keepsLarge || facts.terms(unit).isOnlyUnit) return;
  if (!outcome.won.flags.includes("large") || outcome.won.samples === 0) return;
  const cause = `it changes ${outcome.won.lines} lines, too many for one unit`;
  yield { kind: "restored", at, change: { of: "unit", unit, attempt, phase: "briefing", cause } };
}

/** A person chose the result of a call, so the next election began with the same solutions. */
function keepSolutions({ facts, polls }: Reading, { unit, text }: Format3Of<"chosen">): void {
  const [poll, state] = [polls.get(unit), unit === null ? null : facts.unit(unit)];
  const { among, question } = poll?.asked ?? {};
  if (!poll || !among || !question || state?.elects !== "code") return;
  const letter = /^\(?([a-z])[.)]?$/iu.exec(text.trim())?.[1]?.toLowerCase();
  const option = letter ? letter.charCodeAt(0) - 97 : question.options.indexOf(text.trim());
  const result = among.results[option];
  if (result === undefined) return void polls.delete(unit);
  const { samples, observations, chosen } = poll.election;
  const election = {
    samples: samples.filter(({ role }) => ["code", "tests", "script"].includes(role)),
    observations,
    chosen: { ...chosen, [among.row]: result },
  };
  polls.set(unit, { name: `${state.id} ${state.attempt} code`, election, isInherited: true });
}

/** Not every answer kept the solutions. Then one of their seats is filled a second time. */
function* dropSolutions({ facts, polls }: Reading, stored: Format3Of<"answered">): Events {
  const { at, unit, attempt, sample } = stored;
  const poll = polls.get(unit);
  if (unit === null || !poll?.isInherited || !sampleAt(poll.election, sample)) return;
  if (facts.unit(unit)?.attempt !== attempt) return;
  polls.delete(unit);
  yield { kind: "restored", at, change: { of: "unit", unit, attempt, phase: "voting" } };
}

/**
 * Earlier releases stored these causes only in words. The words below are theirs, and must stay
 * when today's messages change.
 */
function withTypedCause(event: Format3Event): Format3Event {
  if (event.kind === "failed" && event.because.startsWith("a new run was started in its place")) {
    return { ...event, isReplaced: true };
  }
  if (event.kind !== "childSeen" || !event.view.needs) return event;
  const waits = event.view.needs.waits.map((wait) =>
    /^in issue \d+: stopped by /u.test(wait.because) ? { ...wait, isStopped: true as const } : wait,
  );
  return { ...event, view: { ...event.view, needs: { ...event.view.needs, waits } } };
}
