// The gate's condition in a repository with provers: they have accepted this exact tree.
import type { FeatureCondition } from "../../core/pull-request/gate.ts";
import type { PullPlace, PullRequest } from "../../core/pull-request/state.ts";
import { hasProvers } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { electedPhaseOf } from "../../core/run/unit/state.ts";

export function proofsCondition(run: Run, place: PullPlace, pull: PullRequest) {
  if (!hasProvers(run.started)) return null;
  if (place === "final") return judgeProofs(["the prover"], pull);
  const tools = electedPhaseOf(run.units[place])?.proof?.provers?.map(({ tool }) => tool);
  return judgeProofs(tools ?? [], pull);
}

/** @param provers those that have accepted the tree that was verified last. */
export function judgeProofs(provers: readonly string[], pull: PullRequest): FeatureCondition {
  const one = { kind: "required", name: "the prover's report" } as const;
  if (!pull.sandbox.isUsed) return { ...one, state: "fails", detail: "no sandbox runs the prover" };
  return pull.isVerified && provers.length > 0
    ? { ...one, state: "holds", detail: `${provers.join(", ")} accepted this exact tree` }
    : { ...one, state: "waits", detail: "none yet on this tree" };
}
