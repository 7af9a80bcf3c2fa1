// Tells a run that has work to do from one that only waits for people or CI.
import { awaitsCi } from "../gate/confirm.ts";
import type { Instant, Sha } from "../kernel.ts";
import type { Due } from "./action.ts";
import { actions } from "./action-table.ts";
import { allDue } from "./next.ts";
import { retriesMax } from "./retries.ts";
import { awaitsPoll } from "../../features/final-pull-request/run/next.ts";
import type { Run } from "./state.ts";
import { isCiRunning } from "../../features/final-pull-request/run/update.ts";
import { deferralOf, recheckAt } from "./unit/deferral.ts";

/**
 * Whether an action is on a timer that is not worth waiting for: a poll that finds nothing new
 * unless an event tells of it first, or a retry after the run has given up. Earlier retries and
 * confirmations of checks or of a refused merge are worth it, and so is the merge queue, which
 * sends no event.
 */
export function isRoutine(run: Run, { action, key, due }: Due, now: Instant): boolean {
  if (due <= now) return false;
  const retry = run.retries.get(key);
  if (retry) return retry.times >= retriesMax;
  if (actions[action.kind].access !== "poll") return false;
  if (action.kind === "pollFinal") return !awaitsPoll(run);
  if (action.kind === "pollBranch") return run.branchCi?.confirmAt === undefined;
  const state = action.kind === "pollPull" ? run.units[action.unit] : undefined;
  if (state?.phase.kind !== "elected") return true;
  const deferred = deferralOf(state);
  const ciMs = run.started.config.limits.ciMinutes * 60_000;
  if (deferred?.queued && due < deferred.at + ciMs) return false;
  return state.phase.status?.confirmAt === undefined && recheckAt(run, state) === Infinity;
}

/** Whether a run that nobody works on any more had work left, other than its status comment. */
export const isInterrupted = (run: Run, now: Instant): boolean =>
  allDue(run).some(
    (one) => one.action.kind !== "publish" && one.due < Infinity && !isRoutine(run, one, now),
  );

/** The commits whose CI needs nobody's approval any more, and still has time to report. */
export function headsAwaitingCi(run: Run): readonly Sha[] {
  const { phase, branchCi, branch } = run;
  if (phase.kind === "closing" || phase.kind === "review") {
    const isAwaited = branchCi?.head === branch.head && awaitsCi(branchCi) && isCiRunning(run);
    return isAwaited ? [branchCi.head] : [];
  }
  if (phase.kind !== "units") return [];
  return run.active.flatMap((i) => {
    const own = run.units[i]?.phase;
    return own?.kind === "elected" && own.status && awaitsCi(own.status) ? own.status.head : [];
  });
}
