// When a run starts the next milestone's, and how that one waits for its merge. Until then the next
// run has no branch, and its issues work ahead on the assembly line. So none of its commits rests
// on one that a squash or a rebase replaces.
import { awaitsMilestone } from "../../../core/assembly-line/waiting.ts";
import { hasBecomeReady, isFinalMerged } from "../../../core/pull-request/state.ts";
import type { TimedAction } from "../../../core/run/action.ts";
import { totalOf } from "../../../core/run/child-runs.ts";
import type { EventOf } from "../../../core/run/event.ts";
import { isOver, withBranchHead, withFeatureState, type Run } from "../../../core/run/state.ts";
import type { Transitions } from "../../../core/run/transition.ts";
import { markStatusStale } from "../../../core/run/unit/plan.ts";
import { postponedUnits } from "../../backlog/run/parts.ts";
import { lowerBudget } from "../../child-runs/run/budget.ts";
import type { MilestoneEvent } from "../events.ts";

export function milestoneActions(run: Run): readonly TimedAction[] {
  const next = run.features.milestones;
  if (next) return isOver(run) && !next.isReleased ? [[{ kind: "releaseMilestone" }, 0]] : [];
  const isHalted = run.phase.kind === "stopped" || run.phase.kind === "failed";
  const isProposed = hasBecomeReady(run) || isFinalMerged(run);
  return isProposed && !isHalted && postponedUnits(run).length > 0
    ? [[{ kind: "beginMilestone" }, 0]]
    : [];
}

/** The issues begin on the head of the milestone before them, for which no branch is opened. */
export function beginOnMilestone(run: Run): Run {
  if (!awaitsMilestone(run) || run.phase.kind !== "units" || run.branch.head !== null) return run;
  return { ...run, branch: withBranchHead(run.branch, run.started.base.head) };
}

function followMergedMilestone(run: Run, event: EventOf<"milestoneMerged">): Run {
  const { at, head, left, earlier, decided, leftOpen } = event;
  const { milestone, base } = run.started;
  if (!milestone || !awaitsMilestone(run)) return run;
  const started = {
    ...run.started,
    base: { ...base, head },
    milestone: { ...milestone, earlier, decided, ...(leftOpen && { leftOpen }) },
  };
  const opened = run.branch.head && { head, heads: [head], openedAt: at };
  const branch = { ...run.branch, ...opened };
  const after: Run = { ...run, started, branch, ahead: { stack: null, hasTurn: true } };
  const microUsd = totalOf(run, "microUsd") + left.microUsd;
  const tokens = left.tokens === null ? null : totalOf(run, "tokens") + left.tokens;
  return markStatusStale(lowerBudget(after, { microUsd, tokens }));
}

export const milestoneTransitions: Transitions<MilestoneEvent> = {
  milestoneBegun: {
    apply: (run, { kept }) =>
      markStatusStale(withFeatureState(lowerBudget(run, kept), "milestones", {})),
    settles: (key) => key === "beginMilestone",
    countsAfterFailure: true,
  },
  milestoneReleased: {
    apply: (run) => withFeatureState(run, "milestones", { isReleased: true }),
    settles: (key) => key === "releaseMilestone",
    countsAfterFailure: true,
  },
  milestoneMerged: { apply: followMergedMilestone, settles: null },
};
