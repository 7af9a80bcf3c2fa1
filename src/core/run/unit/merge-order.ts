// Which unit may be pushed, rebuilt or merged. Only one is on its way at a time: a merge makes
// every other pull request stale, so its CI run and its writes would have been in vain.
import { gate, type GateInput } from "../../gate/gate.ts";
import type { Run } from "../state.ts";
import { isParked } from "./ahead.ts";
import { deferralOf } from "./deferral.ts";
import { conclusionOf, inputOf } from "./verdict.ts";

/** The unit that may merge or be rebuilt. */
export const turnOf = (run: Run): number | null => orderOf(run).turn;

/** The unit that new pushes wait for; null if every pushed unit waits for a person. */
export function aheadOf(run: Run): number | null {
  const { turn, checking } = orderOf(run);
  return turn ?? checking;
}

/** Units are pushed in plan order, a verified one first, up to `openPullsMax` at a time. */
export function mayOpen(run: Run, i: number): boolean {
  const elected = run.active.flatMap((j) => {
    const phase = run.units[j]?.phase;
    return phase?.kind === "elected" && !isParked(run, j) ? [{ j, phase }] : [];
  });
  const queue = elected.filter(({ phase }) => phase.push === null);
  const next = queue.find(({ phase }) => phase.verifiedOnto === run.branch.head) ?? queue[0];
  const hasRoom = elected.length - queue.length < run.started.config.limits.openPullsMax;
  return next?.j === i && hasRoom && aheadOf(run) === null;
}

/**
 * The first that was opened has the turn, a current one before one that must be rebuilt.
 * @returns also a current unit that waits for CI, while which no other is rebuilt.
 */
function orderOf(run: Run): { turn: number | null; checking: number | null } {
  let stale: number | null = null;
  let checking: number | null = null;
  for (const j of inOpeningOrder(run)) {
    const state = run.units[j];
    if (state?.phase.kind !== "elected" || !state.phase.push) continue;
    const { onto } = state.phase.push;
    const current = onto === run.branch.head;
    // What is asked of a stale one beyond its tests is asked again, of the tree it is rebuilt into.
    const later = current ? {} : { measures: [], toAccept: [] };
    const isExcused = state.phase.status?.excused !== undefined;
    const input = withoutWaitOfCi(inputOf(run, j), current, isExcused);
    const verdict = gate({ ...input, targetHead: onto, verifiedOnto: onto, ...later });
    const isOpen = verdict.kind === "open";
    if ((isOpen && current) || deferralOf(state)?.queued) return { turn: j, checking };
    if (isOpen) stale ??= j;
    else if (current && conclusionOf(verdict) === null) checking ??= j;
  }
  return { turn: checking === null ? stale : null, checking };
}

/**
 * A current unit whose CI awaits approval or a fix keeps others back like one whose CI runs, and a
 * stale one is rebuilt without it: nothing is asked of people for a head that will be replaced.
 */
function withoutWaitOfCi(input: GateInput, isCurrent: boolean, isExcused: boolean): GateInput {
  if (!input.status || !(input.status.unapproved ?? isExcused)) return input;
  const { unapproved: _asked, ...status } = input.status;
  return { ...input, status: { ...status, ci: isCurrent ? "pending" : "green" } };
}

/** Those whose pull request is not open yet come last. */
function inOpeningOrder(run: Run): readonly number[] {
  const pullOf = (j: number): number => run.units[j]?.pull ?? Number.MAX_SAFE_INTEGER;
  return run.active.toSorted((a, b) => pullOf(a) - pullOf(b));
}
