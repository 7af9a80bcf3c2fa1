// What this process knows of a run's work in progress, which no journal has yet.
import type { Instant } from "../../core/kernel.ts";
import { longestWait, type LiveStatus, type Step } from "../../core/report/activity.ts";
import { actions, keyOf, laneOf, type Action, type DueAction } from "../../core/run/action.ts";
import { retriesMax } from "../../core/run/failed-action-retries.ts";
import { statusRefreshOf } from "../../core/run/next.ts";
import { statusRefreshAt } from "../../core/run/poll-and-status-intervals.ts";
import { liveChildren, type Retry } from "../../core/run/state.ts";
import { redact } from "../secrets.ts";
import type { FindLoaded, LoadedRun } from "./loaded-run.ts";

type RunAtWork = Pick<LoadedRun, "run" | "steps">;

/** What agents and the sandbox are doing for the run and its descendants. */
export const workInProgress = ({ run, steps }: RunAtWork, find: FindLoaded): [Action, Step][] => [
  ...[...steps].filter(([{ kind }]) => actions[kind].access === "compute"),
  ...liveChildren(run).flatMap(([, known]) => {
    const child = known.run && find(known.run);
    return child?.run.started.parent?.run === run.started.run ? workInProgress(child, find) : [];
  }),
];

/** A long command adds no event. A run that only waits for its turn, CI or people stays quiet. */
export function nextStatusRefresh(loaded: LoadedRun, find: FindLoaded): DueAction | null {
  if (loaded.noted.length > 0 || workInProgress(loaded, find).length === 0) return null;
  const one = statusRefreshOf(loaded.run);
  return one && !loaded.inFlight.has(laneOf(one.action, one.key)) ? one : null;
}

const isSentAgainAtOnce = ({ model, retryAfterMs, times }: Retry): boolean =>
  model > 0 && retryAfterMs === 0 && times < retriesMax;

export function liveStatusOf(loaded: RunAtWork, find: FindLoaded, now: Instant): LiveStatus {
  const { run } = loaded;
  // The journal keeps an agent's failure until its whole conversation has ended. That is no news
  // once the model has replied, or where the request was only adjusted and sent again at once.
  const retries = new Map([...run.retries].filter(([, one]) => !isSentAgainAtOnce(one)));
  for (const [action, { hasReply }] of loaded.steps) if (hasReply) retries.delete(keyOf(action));
  const steps = workInProgress(loaded, find);
  if (steps.length === 0 || statusRefreshAt(run) === null)
    return { run: { ...run, retries }, wait: null };
  const wait = longestWait(steps, now);
  return { run: { ...run, retries, at: now }, wait: wait && redact(wait) };
}
