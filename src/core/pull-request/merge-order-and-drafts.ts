// The merge order of units, and what follows for their pull requests. Only one unit is on its way
// at a time: a merge makes every other pull request stale, which wastes its CI run and its writes.
import { heldPushOfUnit } from "../held-pushes/run.ts";
import { isOwnBranch } from "../run/names.ts";
import type { Run } from "../run/state.ts";
import { isAhead } from "../assembly-line/waiting.ts";
import { deferralOf } from "./deferred-merge.ts";
import { conclusionOf, followsRebuild, type GateVerdict } from "./gate.ts";
import { pullRequestOf, verdictOf } from "./record.ts";
import type { PullRequest } from "./state.ts";

/** The unit that may merge or be rebuilt. */
export const nextToMerge = (run: Run): number | null => mergeOrderOf(run).next;

/** The unit that new pushes wait for; null if every pushed unit waits for a person. */
export function unitHoldingPushes(run: Run): number | null {
  const { next, checking } = mergeOrderOf(run);
  return next ?? checking;
}

/** Units are pushed in plan order, a verified one first, up to `openPullsMax` at a time. */
export function mayOpenPull(run: Run, i: number): boolean {
  const elected = run.active.flatMap((j) => {
    const phase = run.units[j]?.phase;
    const isSetAside = isAhead(run, j) || heldPushOfUnit(run, j);
    return phase?.kind === "elected" && !isSetAside ? [{ j, phase }] : [];
  });
  const queue = elected.filter(({ phase }) => phase.push === null);
  const next = queue.find(({ phase }) => phase.verifiedOnto === run.branch.head) ?? queue[0];
  const hasRoom = elected.length - queue.length < run.started.config.limits.openPullsMax;
  return next?.j === i && hasRoom && unitHoldingPushes(run) === null;
}

/**
 * `next` is the earliest pull request whose gate is open, a current one before one that must be
 * rebuilt. `checking` is a current unit that waits for CI; no other is rebuilt meanwhile.
 */
function mergeOrderOf(run: Run): { next: number | null; checking: number | null } {
  let stale: number | null = null;
  let checking: number | null = null;
  for (const j of inOpeningOrder(run)) {
    const state = run.units[j];
    if (state?.phase.kind !== "elected" || !state.phase.push) continue;
    const pull = pullRequestOf(run, j);
    const current = !pull.isBehind;
    const ci = withoutWaitForPeople(pull);
    const verdict = verdictOf(run, j, { ...pull, ci, isBehind: false, isVerified: true });
    const isOpen = current ? verdict.kind === "open" : awaitsOnlyRebuild(pull, verdict);
    if ((isOpen && current) || deferralOf(state)?.queued) return { next: j, checking };
    if (isOpen) stale ??= j;
    else if (current && conclusionOf(verdict) === "pending") checking ??= j;
  }
  return { next: checking === null ? stale : null, checking };
}

/** A stale unit is measured and accepted after it is rebuilt, so neither holds it back. */
const awaitsOnlyRebuild = ({ number }: PullRequest, { conditions }: GateVerdict): boolean =>
  number !== null && conditions.every((one) => one.state === "holds" || followsRebuild(one));

/**
 * A current unit whose CI awaits approval or a fix keeps others back like one whose CI runs, and a
 * stale one is rebuilt without it: nothing is asked of people for a head that will be replaced.
 */
function withoutWaitForPeople({ ci, isBehind }: PullRequest): PullRequest["ci"] {
  if (!ci || !(ci.unapproved ?? ci.excused)) return ci;
  const { unapproved: _asked, ...reading } = ci;
  return { ...reading, ci: isBehind ? "green" : "pending" };
}

/** Those whose pull request is not open yet come last. */
function inOpeningOrder(run: Run): readonly number[] {
  const pullOf = (j: number): number => run.units[j]?.pull ?? Number.MAX_SAFE_INTEGER;
  return run.active.toSorted((a, b) => pullOf(a) - pullOf(b));
}

// Which pull requests are drafts. GitHub asks code owners to review every one that is not.

/** Pull requests into Quorum's own branches are not for people, unless CI would skip a draft. */
export const isDraftTarget = ({ started }: Run, base: string): boolean =>
  isOwnBranch(base) && started.ciSkipsDrafts === false;

export const isDraft = (run: Run, i: number): boolean =>
  isDraftTarget(run, run.branch.name) && conclusionOf(verdictOf(run, i)) !== "action_required";

// With `merge.into: base` there is no final pull request, so the last unit's closes the issue.

/** Whether the unit's merge ends the run. Runs without `baseChoice` never say `Fixes` there. */
export const completesRun = (run: Run, i: number): boolean =>
  run.started.config.merge.into === "base" &&
  run.started.baseChoice !== undefined &&
  run.active.includes(i) &&
  run.merged === run.units.length - 1;

/** The unit became the last one, or is no longer, since its pull request was described. */
export const isMisdescribed = (run: Run, i: number): boolean =>
  (run.units[i]?.saysFixes ?? false) !== completesRun(run, i);

/** The open pull request whose merge makes GitHub close the issue; null if there is none. */
export const completingPull = (run: Run): number | null =>
  run.active.flatMap((i) => (run.units[i]?.saysFixes ? (run.units[i].pull ?? []) : []))[0] ?? null;
