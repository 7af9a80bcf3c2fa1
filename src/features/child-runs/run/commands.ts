// Commands on a run's issue that concern its descendants. They wait in the run's state until a poll
// has delivered them, so a crash loses none, and their keys keep them from applying twice.
import type { EventOf } from "../../../core/run/event.ts";
import { liveChildren, type Run } from "../../../core/run/state.ts";
import { withUnitAndStatus } from "../../../core/run/unit/plan.ts";
import type { ChildRun } from "./event.ts";
import { markChildResuming } from "./parallel-parts.ts";

function forwardCommand(
  run: Run,
  i: number,
  child: ChildRun,
  event: EventOf<"chosen" | "retried" | "approved" | "rejected">,
): Run {
  const key = event.key ?? `${run.started.run}/${run.revision}`;
  const outbox = [...(child.outbox ?? []), { ...event, key }];
  return withUnitAndStatus(run, i, (s) => ({
    ...s,
    child: markChildResuming({ ...child, outbox }),
  }));
}

/** Passes an answer towards the run that asked. */
export function forwardAnswer(run: Run, event: EventOf<"chosen">): Run {
  const found = liveChildren(run).find(([, { view }]) =>
    view?.needs?.questions.some(({ issue, unit }) => issue === event.issue && unit === event.unit),
  );
  return found ? forwardCommand(run, ...found, event) : run;
}

/** A child that was stopped with this run is resumed by `tellChild` instead. */
export const forwardRetry = (run: Run, event: EventOf<"retried">): Run =>
  liveChildren(run)
    .filter(([, { view, told }]) => view?.needs?.retry && told === null)
    .reduce((after, [i, child]) => forwardCommand(after, i, child, event), run);

/** Passes the approval or rejection of packages or pushes to the child runs that wait for it. */
export const forwardByName = (
  run: Run,
  names: readonly string[],
  event: EventOf<"approved" | "rejected">,
): Run =>
  liveChildren(run)
    .filter(([, { view }]) => {
      const { packages = [], pushes = [] } = view?.needs ?? {};
      return [...packages.map(({ name }) => name), ...pushes].some((one) => names.includes(one));
    })
    .reduce((after, [i, child]) => forwardCommand(after, i, child, event), run);
