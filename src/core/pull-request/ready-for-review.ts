// How a run comes to look after its final pull request, and which one it watches.
import type { Instant } from "../kernel.ts";
import { runBranch } from "../run/names.ts";
import { withBranchHead, type Run } from "../run/state.ts";
import { conclusionOn } from "./posted-gate.ts";
import {
  finalCiOf,
  isFinalOffered,
  isSingle,
  plannedUnitCount,
  withFinal,
  withReadyFinal,
} from "./state.ts";

/** The pull request is ready. A run that does not follow it is done. */
export function markFinalReady(run: Run): Run {
  const own = isSingle(run) ? run.units[0]?.phase : undefined;
  const head = own?.kind === "merged" ? own.head : run.branch.head;
  if (!run.started.follows || !run.final.number || head === null) {
    return { ...run, phase: { kind: "done" } };
  }
  const resume = { kind: "review" } as const;
  const was = run.phase;
  const phase = was.kind === "stopped" || was.kind === "blocked" ? { ...was, resume } : resume;
  if (run.final.ready) return { ...run, phase };
  const name = runBranch(run.started);
  const branch = isSingle(run)
    ? withBranchHead({ ...run.branch, name, heads: [], foreign: [] }, head)
    : run.branch;
  // Unlike an approval, a request for changes outlasts a push.
  const { approvedBy = [] } = finalCiOf(run) ?? {};
  const { changesRequestedBy = [] } = run.final.ci ?? {};
  const ready = {
    first: head,
    verified: { head: hasUngatedWork({ ...run, branch }) ? run.started.base.head : head },
    base: null,
    update: null,
    pastUpdates: null,
    approvedBy,
    ...(changesRequestedBy.length > 0 && { changesRequestedBy }),
    gate: null,
    described: run.units.length,
    wroteAt: 0,
  };
  return withFinal({ ...run, phase, branch }, { ready, polled: { at: 0, since: run.at } });
}

/** A unit that a person merged before the gate had passed it. Amendments have no gate. */
export const hasUngatedUnit = (run: Run): boolean =>
  run.units
    .slice(0, plannedUnitCount(run))
    .some(
      ({ phase, skipped, gatePosted }) =>
        phase.kind === "merged" && !skipped && conclusionOn(gatePosted, phase.head) !== "success",
    );

/** People have changed the run branch, so the units' evidence says nothing about its head. */
export const hasUngatedWork = (run: Run): boolean =>
  run.branch.foreign.length > 0 || hasUngatedUnit(run);

/** The pull request whose merge ends the run; null if there is none, or another poll reads it. */
export function watchedPull(run: Run): number | null {
  const { started, phase, final, units } = run;
  if (phase.kind === "done" || phase.kind === "failed") return null;
  if (!started.follows) return phase.kind === "closing" ? (final.number ?? null) : null;
  if (run.final.ready || !isSingle(run)) {
    const isWhole = run.merged >= plannedUnitCount(run);
    return isWhole || isFinalOffered(run) ? (final.number ?? null) : null;
  }
  const own = units[0]?.phase;
  const isPolled = phase.kind === "units" && own?.kind === "elected" && own.push !== null;
  return isPolled ? null : (units[0]?.pull ?? null);
}

/** Makes the next poll due at once, as after a person's command. */
export const pollFinalNow = (run: Run, since: Instant): Run =>
  watchedPull(run) === null
    ? run
    : withFinal(run, { polled: { ...run.final.polled, at: 0, since } });

/** A person has acted, so attempts and updates are counted from here. */
export function resetFinalAttempts(run: Run): Run {
  const { amendments } = run.final;
  const reset = withReadyFinal(run, { pastUpdates: null });
  return amendments ? withFinal(reset, { amendments: { ...amendments, attempts: 0 } }) : reset;
}

/** After a retry, whatever blocked the pull request is tried again. */
export function retryFinal(run: Run, at: Instant): Run {
  const after = pollFinalNow(resetFinalAttempts(run), at);
  const isAmending = run.merged < run.units.length;
  return isAmending ? after : withFinal(after, { problem: undefined });
}

/**
 * CI is read again, and a draft is opened again in case it was closed. An offer is not polled while
 * the remaining issues are solved, so its requests for changes must stay.
 */
export function forgetFinalCi(run: Run): Run {
  const { ci } = run.final;
  const isOpposed = !!ci?.changesRequestedBy?.length && run.merged < plannedUnitCount(run);
  return withFinal(run, { ci: isOpposed ? ci : null, draftGate: undefined });
}

/** Quorum has closed it with its issue. A retry opens it again. */
export const markFinalClosed = (run: Run, at: Instant): Run =>
  withFinal(
    run,
    run.final.ready ? { polled: { at, since: at, isClosed: true } } : { draftGate: undefined },
  );
