// Which work is aborted when a run stops. Aborted work records its cost and no failure.
import type { Action } from "../../core/run/action.ts";
import { childOrders, childRunId } from "../../core/run/children/parent.ts";
import type { RunId } from "../../core/run/names.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import type { Owned } from "./loaded-run.ts";

/** Ends an action whose result nobody waits for; it starts again when it is due. */
export class Aborted extends Error {}

const abortable: ReadonlySet<Action["kind"]> = new Set([
  "sample",
  "observe",
  "verify",
  "measure",
  "measureLine",
  "rehearse",
]);

/** Whether the action calls models or the sandbox and writes nothing to GitHub. */
export const isAbortable = ({ kind }: Action): boolean => abortable.has(kind);

/** Aborts the run's queued and running model calls and sandbox jobs, but none that start later. */
export function abort(owned: Owned): void {
  owned.work.abort(new Aborted());
  owned.work = new AbortController();
}

/** Where the run is stopped or over, aborts its work and that of its descendants. */
export function abortIfStopped(owned: Owned, runs: ReadonlyMap<RunId, Owned>): void {
  if (owned.run.phase.kind !== "stopped" && !isOver(owned.run)) return;
  abort(owned);
  for (const other of runs.values()) if (awaitsStop(other.run, runs)) abort(other);
}

/**
 * Whether an ancestor's stop has yet to reach this run. That takes a flush for each level, during
 * which its queued calls would take the places that the ancestor's calls have left.
 */
export function awaitsStop({ started }: Run, runs: ReadonlyMap<RunId, Owned>): boolean {
  const parent = started.parent && runs.get(started.parent.run)?.run;
  if (!parent) return false;
  const stops = (action: Action): boolean =>
    action.kind === "tellChild" &&
    action.order !== "retried" &&
    childRunId(parent, action.unit, action.attempt) === started.run;
  return childOrders(parent).some(([action]) => stops(action)) || awaitsStop(parent, runs);
}
