// Which work is aborted when a run stops. Aborted work records its cost and no failure.
import type { Action } from "../../core/run/action.ts";
import { childOrders, childRunId } from "../../features/child-runs/run/parent.ts";
import type { RunId } from "../../core/run/names.ts";
import { accessKey } from "../../core/run/retries.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { LoadedRun } from "./loaded-run.ts";

/** Ends an action whose result nobody waits for; it starts again when it is due. */
export class Aborted extends Error {}

/** Aborts the run's queued and running model calls and sandbox jobs, but none that start later. */
export function abort(loaded: LoadedRun): void {
  loaded.work.abort(new Aborted());
  loaded.work = new AbortController();
}

/** Where the run is stopped, over or without access, aborts its work and its descendants'. */
export function abortIfStopped(loaded: LoadedRun, runs: ReadonlyMap<RunId, LoadedRun>): void {
  const { run } = loaded;
  if (run.phase.kind !== "stopped" && !isOver(run) && !run.retries.has(accessKey)) return;
  abort(loaded);
  for (const other of runs.values()) if (awaitsStop(other.run, runs)) abort(other);
}

/**
 * Whether an ancestor's stop has yet to reach this run. That takes a flush for each level, during
 * which its queued calls would take the places that the ancestor's calls have left.
 */
export function awaitsStop({ started }: Run, runs: ReadonlyMap<RunId, LoadedRun>): boolean {
  const parent = started.parent && runs.get(started.parent.run)?.run;
  if (!parent) return false;
  const stops = (action: Action): boolean =>
    action.kind === "tellChild" &&
    action.order !== "retried" &&
    childRunId(parent, action.unit, action.attempt) === started.run;
  return childOrders(parent).some(([action]) => stops(action)) || awaitsStop(parent, runs);
}
