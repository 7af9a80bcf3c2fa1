// What this process knows of a run's work in progress, which no journal has yet.
import type { Instant } from "../../core/kernel.ts";
import { takesLong, waitText, type LiveStatus, type Step } from "../../core/report/activity.ts";
import { headlineOf } from "../../core/report/headline.ts";
import { groupJobs } from "../../core/report/running-jobs.ts";
import { actions, keyOf, laneOf, type Action, type DueAction } from "../../core/run/action.ts";
import { retriesMax } from "../../core/run/failed-action-retries.ts";
import type { StartedJob } from "../../core/run/jobs.ts";
import { statusRefreshOf } from "../../core/run/next.ts";
import { statusRefreshAt } from "../../core/run/poll-and-status-intervals.ts";
import { liveChildren, type Retry, type Run } from "../../core/run/state.ts";
import { redact } from "../secrets.ts";
import type { FindLoaded, LoadedRun } from "./loaded-run.ts";

type RunAtWork = Pick<LoadedRun, "run" | "steps" | "jobs">;

/** The child runs that this process has loaded, each with the index of its unit. */
const loadedChildren = (run: Run, find: FindLoaded) =>
  liveChildren(run).flatMap(([i, known]) => {
    const child = known.run && find(known.run);
    return child?.run.started.parent?.run === run.started.run ? [[i, child] as const] : [];
  });

/** What agents and the sandbox are doing for the run and its descendants. */
export const workInProgress = ({ run, steps }: RunAtWork, find: FindLoaded): [Action, Step][] => [
  ...[...steps].filter(([{ kind }]) => actions[kind].access === "compute"),
  ...loadedChildren(run, find).flatMap(([, child]) => workInProgress(child, find)),
];

const jobsInProgress = ({ run, jobs }: RunAtWork, find: FindLoaded): [Run, StartedJob][] => [
  ...[...jobs].map((job): [Run, StartedJob] => [run, job]),
  ...loadedChildren(run, find).flatMap(([, child]) => jobsInProgress(child, find)),
];

/** A long command adds no event. A run that only waits for its turn, CI or people stays quiet. */
export function nextStatusRefresh(loaded: LoadedRun, find: FindLoaded): DueAction | null {
  if (loaded.noted.length > 0 || workInProgress(loaded, find).length === 0) return null;
  const one = statusRefreshOf(loaded.run);
  return one && !loaded.inFlight.has(laneOf(one.action, one.key)) ? one : null;
}

const isSentAgainAtOnce = ({ model, retryAfterMs, times }: Retry): boolean =>
  model > 0 && retryAfterMs === 0 && times < retriesMax;

/**
 * @param shownIn a reply names every job. The status comment stays for minutes, so it names only
 * long ones, and none where no later edit would take them back.
 */
export function liveStatusOf(
  loaded: RunAtWork,
  find: FindLoaded,
  now: Instant,
  shownIn: "comment" | "reply",
): LiveStatus {
  // The journal keeps an agent's failure until its whole conversation has ended. That is no news
  // once the model has replied, or where the request was only adjusted and sent again at once.
  const retries = new Map([...loaded.run.retries].filter(([, one]) => !isSentAgainAtOnce(one)));
  for (const [action, { hasReply }] of loaded.steps) if (hasReply) retries.delete(keyOf(action));
  const run = { ...withAnswersInCheck(loaded, find), retries };

  const steps = workInProgress(loaded, find);
  const isRefreshed = steps.length > 0 && statusRefreshAt(run) !== null;
  if (shownIn === "comment" && !isRefreshed) return { run, wait: null };
  const jobs = groupJobs(jobsInProgress(loaded, find)).filter(
    ({ startedAt, usualMs }) => shownIn === "reply" || takesLong(startedAt, now, usualMs),
  );
  const wait = waitText(steps, jobs, now);
  return { run: isRefreshed ? { ...run, at: now } : run, wait: wait && redact(wait) };
}

/** To the journal, an agent is at work until its answer has passed Quorum's checks. */
function withAnswersInCheck(loaded: RunAtWork, find: FindLoaded): Run {
  const keys = [...loaded.steps].flatMap(([action, step]) => (step.isInCheck ? keyOf(action) : []));
  let run: Run = { ...loaded.run, status: { ...loaded.run.status, answersInCheck: new Set(keys) } };
  // A parent repeats what its last poll has read in each child's headline.
  for (const [i, child] of loadedChildren(loaded.run, find)) {
    const state = run.units[i];
    if (state?.child?.view?.standing !== "working") continue;
    if (!workInProgress(child, find).some(([, step]) => step.isInCheck)) continue;
    const view = {
      ...state.child.view,
      because: headlineOf(withAnswersInCheck(child, find)).doing,
    };
    run = { ...run, units: run.units.with(i, { ...state, child: { ...state.child, view } }) };
  }
  return run;
}
