// Approving reviews in a local run. The gate reads them from the pull request.
import { reviewsOf, type Review } from "../core/report/terminal/review.ts";
import type { Event } from "../core/run/event.ts";
import type { RunId } from "../core/run/names.ts";
import type { Run } from "../core/run/state.ts";

/** @param store absent where reviews are given elsewhere. */
export function openReviews(read: (id: RunId) => Run | null, store?: (review: Review) => void) {
  const approved = new Set<string>();
  const waiting = (run: Run): readonly Review[] => (store ? reviewsOf(run, read) : []);

  /** Repeats approvals for rebased units. Returns whether a run that looks idle will continue. */
  function renew(run: Run): boolean {
    const given = waiting(run).filter(({ subject }) => approved.has(subject));
    for (const review of given) store?.(review);
    return given.length > 0;
  }

  return {
    waiting,
    approve(review: Review): void {
      approved.add(review.subject);
      store?.(review);
    },
    renew,
    /** Other units may work for hours, so an approval is not kept waiting until all are idle. */
    watch(event: Event, run: Run): void {
      if (event.kind === "looked" && approved.size > 0) queueMicrotask(() => renew(run));
    },
  };
}
