// The check of a pull request as a run. Each commit gets its own, whose issue is the pull request
// and whose base is the merge base. It compares once, publishes the result and ends.
import type { TimedAction } from "../../core/run/action.ts";
import type { EventOf } from "../../core/run/event.ts";
import { publishAt } from "../../core/run/poll-and-status-intervals.ts";
import { withFeatureState, type Run } from "../../core/run/state.ts";
import type { Transitions } from "../../core/run/transition.ts";
import { markStatusStale } from "../../core/run/unit/plan.ts";
import type { Checked } from "./events.ts";

/** There is no result for a commit that was replaced, or whose pull request was closed. */
function recordResult(run: Run, { result, vote }: EventOf<"checked">): Run {
  if (run.phase.kind === "done") return run;
  const ended = withFeatureState({ ...run, phase: { kind: "done" } }, "check", { result });
  const done = vote ? withFeatureState(ended, "vote", vote) : ended;
  // A check that is stopped or blocked has its conclusion already.
  return result === null && !vote && run.phase.kind !== "checking" ? done : markStatusStale(done);
}

/** The check run is posted first, so that nothing is spent on a result that cannot be shown. */
export function checkActions(run: Run): TimedAction[] {
  const [{ phase }, { published, revision }] = [run, run.status];
  const list: TimedAction[] = [];
  if (phase.kind === "checking" && published !== null) list.push([{ kind: "checkPull" }, 0]);
  if ((published?.revision ?? 0) < revision) {
    list.push([{ kind: "publish", revision }, publishAt(run)]);
  }
  return list;
}

export const checkTransitions: Transitions<Checked> = {
  checked: { apply: recordResult, settles: (key) => key === "checkPull" },
};
