// The check run `quorum/gate` on the final pull request.
import { hasUngatedUnit, lacksReport } from "../../proofs/run.ts";
import { amendmentFlags, amendmentWeakness, approvalsMissing } from "../run/gate.ts";
import type { Run } from "../../../core/run/state.ts";
import { neutral } from "../../../core/report/markdown.ts";
import { many } from "../../../core/report/numbers.ts";
import { approvalAsk, unstartedNote } from "../../../core/report/workflow-token.ts";

const wholeCi = "CI on the whole change";

/** Success only if the gate passed every unit, and nothing else was put on the run branch. */
export function finalGate(run: Run, draft: boolean) {
  if (draft) return waiting(run, wholeCi);
  if (run.started.parent)
    return waiting(run, `the gate of the run in #${run.started.parent.issue}`);
  if (lacksReport(run)) return waiting(run, "the prover's report on this commit");
  if (approvalsMissing(run) > 0) return unreviewedGate(run);
  const status = "completed";
  const unverified = unverifiedPart(run);
  if (unverified !== null) {
    const summary = `${unverified} Rely on CI and your review.`;
    return { status, conclusion: "neutral", title: "Not fully verified", summary } as const;
  }
  const units = many(run.units.filter((one) => !one.skipped).length, "unit");
  const waiver = run.branchMeasured?.passedBy;
  const summary =
    `${units} passed the gate, each on top of the ones before it. This commit has them all.` +
    (waiver ? ` ${neutral(waiver, 40)} waived a threshold that it misses.` : "") +
    unstartedNote(run)
      .map((note) => `\n\n${note}`)
      .join("");
  return { status, conclusion: "success", title: `Passed: ${units} verified`, summary } as const;
}

export function unreviewedGate(run: Run) {
  const missing = many(approvalsMissing(run), "more approving review");
  const flags = neutral(amendmentFlags(run).join(", "), 300);
  const weakness = run.started.config.merge.approvals ? null : amendmentWeakness(run);
  const other = weakness
    ? `A fix was added later, and ${weakness}, so the gate`
    : "`merge.approvals`";
  const why = flags ? `A later fix has red flags (${flags}), so the gate` : other;
  return {
    status: "completed",
    conclusion: "action_required",
    title: `Waiting: ${missing}`,
    summary: `${why} requires ${missing} of this commit, by people with write access.`,
  } as const;
}

function waiting(run: Run, what: string) {
  const { started, branchCi, branch } = run;
  const read = branchCi?.head === branch.head ? branchCi : null;
  // GitHub always holds the CI of a workflow's token, so its first gate asks at once, and for good.
  const isHeld = read ? !!read.unapproved : !!started.workflowToken && what === wholeCi;
  const words = {
    title: `Waiting: ${what}`,
    summary: isHeld
      ? approvalAsk(run, null, [{ name: "CI", url: null }])
      : "Comment `/quorum why` on the issue to see what the run is waiting for.",
  };
  // The check of a workflow's token joins a suite of CI, which an unfinished one would keep open.
  return started.workflowToken || isHeld
    ? ({ status: "completed", conclusion: "action_required", ...words } as const)
    : ({ status: "in_progress", conclusion: null, ...words } as const);
}

/** Why the gate cannot vouch for the whole run branch; null if it can. */
export function unverifiedPart(run: Run): string | null {
  if (run.branch.foreign.length > 0) return "Somebody else pushed to the run branch.";
  return hasUngatedUnit(run) ? "A unit was merged before the gate had passed it." : null;
}
