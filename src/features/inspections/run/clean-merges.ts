// When the corrector looks at a merge of the base branch in which Git found no conflict.
import { baseReadingOf, type BaseMerge } from "../../../core/pull-request/state.ts";
import type { Run } from "../../../core/run/state.ts";
import { startAmendment } from "../../../core/final-pull-request/run/amendments.ts";
import type { MergeInspection } from "../model.ts";
import { periodOf } from "./inspection.ts";

/** A busy base branch must not use up the budget. Two files with one number always get a look. */
const mergesPerPeriod = 3;

/** Null if the merge is pushed without a look. */
export function inspectMerge(run: Run, merges: BaseMerge, merge: MergeInspection): Run | null {
  const period = periodOf(run);
  const earlier = run.units.filter(
    ({ inspection }) => inspection?.of === "merge" && inspection.period === period,
  );
  if (earlier.length >= mergesPerPeriod && !baseReadingOf(run)?.collides) return null;
  return startAmendment(run, {
    title: `Merge ${run.started.base.branch} and adapt to it`,
    asks: "The change for the issue was merged with newer work. Make both hold, and nothing else.",
    merges,
    inspection: { ...merge, period },
  });
}
