// A run's elections, as a fold of its events. The run itself forgets each one when it is decided.
import { emptyElection, recorded, type Election } from "../../core/election/election.ts";
import { score } from "../../core/report/numbers.ts";
import type { Stored } from "../../core/run/format1/event.ts";
import type { Run } from "../../core/run/state.ts";
import { unitContext } from "../../core/run/unit/plan.ts";
import type { TransitionContext, UnitPhase } from "../../core/run/unit/state.ts";
import { addUsage, noUsage, type Usage } from "./usage.ts";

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
  record?: { readonly election: Election; readonly context: TransitionContext | null };
}

export type Polls = Map<string, Poll>;

const unpaused = (phase: UnitPhase | undefined): UnitPhase | undefined =>
  phase?.kind === "blocked" && phase.paused ? phase.paused.phase : phase;

export function isOpen(run: Run, { unit, attempt, of }: Poll): boolean {
  if (run.phase.kind === "failed" || run.phase.kind === "done") return false;
  if (unit === null) {
    const phase = "resume" in run.phase ? run.phase.resume : run.phase;
    return phase.kind === "briefing" && run.briefing.attempt === attempt;
  }
  const state = run.units[run.plan.units.findIndex(({ id }) => id === unit)];
  const kind = of === "brief" ? "briefing" : "voting";
  return state?.attempt === attempt && unpaused(state.phase)?.kind === kind;
}

interface Step {
  readonly before: Run;
  readonly event: Stored;
  readonly after: Run;
  /** What the event adds to the run's usage. */
  readonly used: Usage | null;
}

/** Enters one event. @param focus the election whose samples and observations are kept. */
export function notePoll(polls: Polls, { before, event, after, used }: Step, focus: string): void {
  if (event.kind !== "called" && event.kind !== "answered" && event.kind !== "observed") return;
  const index = event.unit;
  const state = index === null ? undefined : before.units[index];
  const unit = index === null ? null : before.plan.units[index]?.id;
  if (unit === undefined || before.format1) return;
  const attempt = "attempt" in event ? event.attempt : (state ?? before.briefing).attempt;
  const isRebrief =
    event.kind === "answered"
      ? ["brief", "approval"].includes(event.sample.role)
      : event.kind === "called" && unpaused(state?.phase)?.kind === "briefing";
  const of = unit === null || isRebrief ? "brief" : "code";
  const id = `${unit ?? "brief"}-${attempt}${unit !== null && isRebrief ? "-brief" : ""}`;
  const blank = { samples: 0, spoiled: 0, usage: noUsage, result: null };
  const poll: Poll = polls.get(id) ?? { id, unit, attempt, of, ...blank };
  polls.set(id, poll);
  if (used) poll.usage = addUsage(poll.usage, used);
  if (event.kind === "called") return;
  if (event.kind === "answered") {
    poll.samples += 1;
    if (event.sample.answer.kind === "spoiled") poll.spoiled += 1;
  }
  if (isOpen(before, poll)) poll.result = resultOf(poll, after, index);
  if (id !== focus) return;
  const entry = event.kind === "answered" ? event.sample : event.observation;
  // After a person's choice, an election begins with the solutions of the one that asked.
  const phase = isOpen(before, poll) ? unpaused(state?.phase) : undefined;
  const start = phase?.kind === "voting" ? phase.election : emptyElection;
  poll.record = {
    election: recorded(poll.record?.election ?? start, entry),
    context: poll.record?.context ?? (index === null ? null : unitContext(before, index)),
  };
}

function resultOf(poll: Poll, run: Run, index: number | null): Poll["result"] {
  const lost = (words: string) => ({ isElected: false, words });
  if (index === null && run.phase.kind === "blocked" && !run.phase.budget) {
    return lost(run.phase.cause);
  }
  if (isOpen(run, poll)) return null;
  const own = index === null ? undefined : run.units[index];
  if (poll.of === "brief") {
    const isKept = own?.attempt === poll.attempt;
    return isKept ? lost("no new brief was approved") : { isElected: true, words: "elected" };
  }
  const phase = own?.phase.kind === "briefing" ? own.phase.otherwise : own?.phase;
  if (phase?.kind === "blocked") return lost(phase.cause);
  const won = phase && "won" in phase ? phase.won : null;
  return { isElected: true, words: won ? `elected ${score(won)}` : "finished" };
}
