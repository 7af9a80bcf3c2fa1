// When a unit's gate offers Approve, and when it changes to offer Retry.
import { needsPerson } from "../../gate/gate.ts";
import type { Timed } from "../action.ts";
import type { Run } from "../state.ts";
import { verdictOf } from "./verdict.ts";

/** Whether the gate waits for an approval. A request for changes is its author's to withdraw. */
export const awaitsApproval = (run: Run, i: number): boolean =>
  verdictOf(run, i).conditions.some(
    (one) => one.kind !== "reviews" && one.kind !== "ci" && needsPerson(one),
  );

/** A blocked unit's gate fails. In a stopped run, a gate that has buttons is cancelled. */
export function haltedGate(run: Run, unit: number): Timed[] {
  const state = run.units[unit];
  if (!state || state.pull === null || state.branch === null) return [];
  const { branch: head, gatePosted, phase } = state;
  const shows = (conclusion: string): boolean => gatePosted === `${head}:${conclusion}`;
  if (run.phase.kind === "stopped" && (shows("action_required") || shows("failure"))) {
    return [[{ kind: "postGate", unit, head, conclusion: "cancelled" }, 0]];
  }
  const isDue = run.phase.kind === "units" && phase.kind === "blocked" && !shows("failure");
  return isDue ? [[{ kind: "postGate", unit, head, conclusion: "failure" }, 0]] : [];
}
