// How a run comes to look after its final pull request, and which one it watches.
import { lacksProverReport } from "../../features/proofs/run.ts";
import type { Instant } from "../kernel.ts";
import { runBranch } from "../run/names.ts";
import { withBranchHead, type Run } from "../run/state.ts";

/** The pull request is ready. A run that does not follow it is done. */
export function markFinalReady(run: Run): Run {
  const own = run.single ? run.units[0]?.phase : undefined;
  const head = own?.kind === "merged" ? own.head : run.branch.head;
  if (!run.started.follows || run.final === null || head === null) {
    return { ...run, phase: { kind: "done" } };
  }
  const resume = { kind: "review" } as const;
  const was = run.phase;
  const phase = was.kind === "stopped" || was.kind === "blocked" ? { ...was, resume } : resume;
  if (run.review) return { ...run, phase };
  const name = runBranch(run.started.run);
  const branch = run.single
    ? withBranchHead({ ...run.branch, name, heads: [], foreign: [] }, head)
    : run.branch;
  const review = {
    first: head,
    verified: { head: lacksProverReport(run) ? run.started.base.head : head },
    base: null,
    update: null,
    updates: null,
    approvedBy: [],
    gate: null,
    described: run.units.length,
    wroteAt: 0,
  };
  return { ...run, phase, branch, review, watch: { at: 0, since: run.at } };
}

/** The pull request whose merge ends the run; null if there is none, or another poll reads it. */
export function watchedPull(run: Run): number | null {
  const { started, phase, final, units } = run;
  if (!started.follows || phase.kind === "done" || phase.kind === "failed") return null;
  if (run.review || !run.single) {
    return final && run.merged >= (run.amendments?.from ?? units.length) ? final.pull : null;
  }
  const own = units[0]?.phase;
  const isPolled = phase.kind === "units" && own?.kind === "elected" && own.push !== null;
  return isPolled ? null : (units[0]?.pull ?? null);
}

/** Makes the next poll due at once, as after a person's command. */
export const pollFinalNow = (run: Run, since: Instant): Run =>
  watchedPull(run) === null ? run : { ...run, watch: { ...run.watch, at: 0, since } };

/** A person has acted, so attempts and updates are counted from here. */
export const resetFinalAttempts = (run: Run): Run => ({
  ...run,
  ...(run.review && { review: { ...run.review, updates: null } }),
  ...(run.amendments && { amendments: { ...run.amendments, attempts: 0 } }),
});

/** After a retry, whatever blocked the pull request is tried again. */
export function retryFinal(run: Run, at: Instant): Run {
  const { problem, ...rest } = pollFinalNow(resetFinalAttempts(run), at);
  const isAmending = run.merged < run.units.length;
  return problem && isAmending ? { ...rest, problem } : rest;
}

/** Whether unit `i` changes the final pull request in place. */
export const isAmendment = ({ amendments }: Run, i: number): boolean =>
  amendments !== undefined && i >= amendments.from;
