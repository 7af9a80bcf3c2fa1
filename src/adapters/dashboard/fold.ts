// Folds a run's events into what the pages show: its state, its elections and its usage. A fold
// continues where the last one ended, and lets other work run in between.
import { setImmediate } from "node:timers/promises";
import { LRUCache } from "lru-cache";
import { emptyElection, recordElectionEntry, type Election } from "../../core/election/election.ts";
import type { Instant } from "../../core/kernel.ts";
import { electedText } from "../../core/report/numbers.ts";
import { lostVoteText } from "../../core/report/terminal/live.ts";
import type { ElectionResult, Event } from "../../core/run/event.ts";
import type { RunId } from "../../core/run/names.ts";
import { actualSpend, type Spend } from "../../core/run/spend.ts";
import type { Run } from "../../core/run/state.ts";
import { electionPhaseOf } from "../../core/run/unit/state.ts";
import type { Archive, JournalHead } from "../../engine/journal/archive.ts";
import { JournalFold, type FoldStep } from "../../engine/journal/edge.ts";
import { OutsideError, type Version } from "../../engine/ports.ts";
import { dayOf } from "../../engine/stores.ts";

/** What one model did for a run on one day. */
export interface ModelDay {
  readonly name: string;
  readonly day: string;
  samples: number;
  spoiled: number;
  failures: number;
  /** 0 for never. */
  answeredAt: Instant;
  failedAt: Instant;
}

export interface FoldedRun {
  /** Null if not even the first event can be read. */
  run: Run | null;
  version: Version;
  readonly journal: JournalFold;
  /** The event after `version` cannot be read. */
  isDamaged: boolean;
  /** When the run last began to wait for a person, or did something else that people see. */
  revisedAt: Instant;
  readonly days: Map<string, Usage>;
  readonly models: Map<string, ModelDay>;
  readonly polls: Polls;
}

/** Rejects with OutsideError. @param focus the id of an election whose record is wanted. */
export type Fold = (head: JournalHead, focus?: string) => Promise<FoldedRun>;

const timeSliceMs = 5;
const noModelCalls = { samples: 0, spoiled: 0, failures: 0, answeredAt: 0, failedAt: 0 };

const emptyFold = (): FoldedRun => ({
  run: null,
  version: 0,
  journal: new JournalFold(),
  isDamaged: false,
  revisedAt: 0,
  days: new Map(),
  models: new Map(),
  polls: new Map(),
});

/** @param keptMax how many folds stay in memory, of the runs that `keeps` accepts. */
export function makeFold(archive: Archive, keptMax: number, keeps: (head: JournalHead) => boolean) {
  const kept = new LRUCache<string, Promise<FoldedRun>>({ max: keptMax });
  const fold: Fold = (head, focus = "") => {
    const key = `${head.run} ${focus}`;
    const before = kept.peek(key)?.catch(emptyFold) ?? Promise.resolve(emptyFold());
    const after = before.then((folded) => foldNewEvents(archive, head, folded, focus));
    if (keeps(head)) kept.set(key, after);
    else kept.delete(key);
    return after;
  };
  return { fold, holds: (run: RunId): boolean => kept.has(`${run} `) };
}

async function foldNewEvents(
  archive: Archive,
  head: JournalHead,
  folded: FoldedRun,
  focus: string,
) {
  if (folded.isDamaged || folded.version >= head.version) return folded;
  try {
    const events = await archive.events(head.run, folded.version);
    let since = -Infinity;
    for (const event of events) {
      if (performance.now() - since > timeSliceMs)
        since = await setImmediate().then(() => performance.now());
      for (const step of folded.journal.add(event)) noteStep(folded, step, focus);
      [folded.run, folded.version] = [folded.journal.run, folded.journal.version];
    }
  } catch (error) {
    // One record that is no JSON must not take the pages of all other runs with it.
    if (error instanceof OutsideError && !(error.cause instanceof SyntaxError)) throw error;
    folded.isDamaged = true;
  }
  return folded;
}

function noteStep(folded: FoldedRun, { before, event, run: after }: FoldStep, focus: string): void {
  if (after.status.revision !== before?.status.revision) folded.revisedAt = event.at;
  if (before === null) return;
  const isPaid = after.spend.calls !== before.spend.calls;
  const used = isPaid ? addUsage(usageOf(after.spend), usageOf(before.spend), -1) : null;
  if (used) {
    const day = dayOf(event.at);
    folded.days.set(day, addUsage(folded.days.get(day) ?? noUsage, used));
  }
  const step = { before, event, after, used };
  notePoll(folded.polls, step, focus);
  if (after.status.revision !== before.status.revision) noteOutcome(folded.polls, step, focus);
  noteModel(folded.models, event, after);
}

function noteModel(models: FoldedRun["models"], event: Event, { started }: Run): void {
  if (event.kind !== "answered" && event.kind !== "actionFailed") return;
  const name = started.models[(event.kind === "answered" ? event.sample : event).model ?? -1]?.name;
  if (name === undefined) return;
  const day = dayOf(event.at);
  const key = `${day} ${name}`;
  const one = models.get(key) ?? { name, day, ...noModelCalls };
  models.set(key, one);
  if (event.kind === "actionFailed") {
    one.failures += 1;
    one.failedAt = event.at;
  } else {
    one.samples += 1;
    one.spoiled += Number(event.sample.answer.kind === "spoiled");
    one.answeredAt = event.at;
  }
}

// Elections are collected from the events, because the run forgets each one when it is decided.

export interface Poll {
  /** `brief-1` or `u3-2`, with the attempt; `u3-2-brief` for a unit's new brief. */
  readonly id: string;
  /** The unit's id; null for the run's brief. */
  readonly unit: string | null;
  readonly attempt: number;
  readonly of: "brief" | "code";
  samples: number;
  spoiled: number;
  usage: Usage;
  /** Null while it is open, and where it was abandoned. `words` may quote outside text. */
  result: { readonly isElected: boolean; readonly words: string } | null;
  /** Kept only for the election that somebody looks at. */
  election?: Election;
  decided?: ElectionResult;
}

export type Polls = Map<string, Poll>;

export function isPollOpen(run: Run, { unit, attempt, of }: Poll): boolean {
  if (run.phase.kind === "failed" || run.phase.kind === "done") return false;
  if (unit === null) {
    const phase = "resume" in run.phase ? run.phase.resume : run.phase;
    return phase.kind === "briefing" && run.briefing.attempt === attempt;
  }
  const state = run.units[run.plan.units.findIndex(({ id }) => id === unit)];
  const kind = of === "brief" ? "briefing" : "voting";
  return state?.attempt === attempt && electionPhaseOf(state)?.kind === kind;
}

interface Step {
  readonly before: Run;
  readonly event: Event;
  readonly after: Run;
  /** What the event adds to the run's usage. */
  readonly used: Usage | null;
}

/** Enters one event. @param focus the election whose samples and observations are kept. */
function notePoll(polls: Polls, { before, event, used }: Step, focus: string): void {
  if (event.kind !== "called" && event.kind !== "answered" && event.kind !== "observed") return;
  const index = event.unit;
  const state = index === null ? undefined : before.units[index];
  const unit = index === null ? null : before.plan.units[index]?.id;
  if (unit === undefined) return;
  const attempt = "attempt" in event ? event.attempt : (state ?? before.briefing).attempt;
  const isRebrief =
    event.kind === "answered"
      ? ["brief", "approval"].includes(event.sample.role)
      : event.kind === "called" && electionPhaseOf(state)?.kind === "briefing";
  const poll = pollOf(polls, unit, attempt, unit === null || isRebrief ? "brief" : "code");
  if (used) poll.usage = addUsage(poll.usage, used);
  if (event.kind === "called") return;
  if (event.kind === "answered") {
    poll.samples += 1;
    if (event.sample.answer.kind === "spoiled") poll.spoiled += 1;
  }
  if (poll.id !== focus) return;
  const entry = event.kind === "answered" ? event.sample : event.observation;
  // After a person's choice, an election begins with the solutions of the one that asked.
  const open = isPollOpen(before, poll) ? electionPhaseOf(state)?.election : undefined;
  poll.election = recordElectionEntry(open ?? poll.election ?? emptyElection, entry);
}

function pollOf(polls: Polls, unit: string | null, attempt: number, of: Poll["of"]): Poll {
  const id = `${unit ?? "brief"}-${attempt}${unit !== null && of === "brief" ? "-brief" : ""}`;
  const blank = { samples: 0, spoiled: 0, usage: noUsage, result: null };
  const poll = polls.get(id) ?? { id, unit, attempt, of, ...blank };
  polls.set(id, poll);
  return poll;
}

function noteOutcome(polls: Polls, { before, event: decided, after }: Step, focus: string): void {
  if (decided.kind !== "decided") return;
  const unit = decided.unit === null ? null : (before.plan.units[decided.unit]?.id ?? "");
  const poll = pollOf(polls, unit, decided.attempt, decided.of);
  poll.result = resultOf(decided, after);
  if (poll.id === focus) poll.decided = decided;
}

/** @param run the run after the outcome. */
function resultOf({ unit, outcome, of }: ElectionResult, run: Run): Poll["result"] {
  const lost = (words: string) => ({ isElected: false, words });
  if (of === "brief" && unit !== null) {
    const isNew = outcome.kind === "elected" && outcome.brief.kind === "change";
    if (!isNew) return lost("no new brief was approved");
  }
  if (outcome.kind === "blocked") return lost(outcome.cause);
  // An elected brief may be a question, and a finished round may leave failing tests.
  const phase = unit === null ? run.phase : run.units[unit]?.phase;
  if (phase?.kind === "blocked" && !("paused" in phase)) return lost(phase.cause);
  if (outcome.kind !== "elected") return { isElected: true, words: "finished" };
  const defeat = "won" in outcome ? lostVoteText(outcome.won) : null;
  if (defeat !== null) return lost(`the patch ${defeat}`);
  return {
    isElected: true,
    words: "won" in outcome ? electedText(outcome.won) : "elected",
  };
}

/** What model calls took: of a day, a run or an election. Child runs have their own journals. */
export type Usage = Readonly<typeof noUsage>;

export const noUsage = {
  /** Millionths of a dollar. */
  microUsd: 0,
  calls: 0,
  inputTokens: 0,
  /** A part of `inputTokens`. */
  cachedTokens: 0,
  outputTokens: 0,
  /** The most that calls without an answer may have cost besides. */
  interruptedMicroUsd: 0,
};

export const addUsage = (a: Usage, b: Usage, sign: 1 | -1 = 1): Usage => ({
  microUsd: a.microUsd + sign * b.microUsd,
  calls: a.calls + sign * b.calls,
  inputTokens: a.inputTokens + sign * b.inputTokens,
  cachedTokens: a.cachedTokens + sign * b.cachedTokens,
  outputTokens: a.outputTokens + sign * b.outputTokens,
  interruptedMicroUsd: a.interruptedMicroUsd + sign * b.interruptedMicroUsd,
});

export function usageOf(spend: Spend): Usage {
  const { spent, calls, tokens, inputTokens, cachedInputTokens = 0 } = actualSpend(spend);
  return {
    microUsd: spent,
    calls,
    inputTokens,
    cachedTokens: cachedInputTokens,
    outputTokens: tokens - inputTokens,
    interruptedMicroUsd: spend.interrupted?.microUsd ?? 0,
  };
}

export const tokensOf = (usage: Usage): number => usage.inputTokens + usage.outputTokens;
