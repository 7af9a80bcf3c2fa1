// What people read about an inspection: the reply to a finding, its commit, and its failure.
import { shortSha } from "../../core/kernel.ts";
import { readableCause } from "../../core/report/blocked.ts";
import { code, sentence } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf, type UnitState } from "../../core/run/unit/state.ts";
import { markOn, type Remark } from "../../core/review-comments/prompts.ts";
import { replyMarker } from "../../core/review-comments/report.ts";
import type { Inspection } from "./model.ts";
import { notesOn } from "./run/bot-findings.ts";

/** It mentions nobody, because a mention would make the bot answer. Null without a note. */
export function findingReply(state: UnitState, finding: Remark): string | null {
  const [{ phase, skipped }, notes = {}] = [state, notesOn(state)];
  const note = notes[finding.key];
  if (phase.kind !== "merged" || !note) return null;
  const isCorrected = !skipped && !markOn(finding, notes);
  const verdict = isCorrected ? `Corrected in ${shortSha(phase.head)}.` : "Not changed.";
  return `${replyMarker(finding)}\n\n${verdict} ${sentence(note, 400)}`;
}

export function inspectionReasons(state: UnitState): readonly string[] {
  const [{ inspection }, notes = {}] = [state, winnerOf(state)?.notes?.code];
  return inspection?.of === "findings"
    ? inspection.findings.flatMap((one) => (markOn(one, notes) ? [] : (notes[one.key] ?? [])))
    : ["The two branches merged without a conflict, but did not fit together."];
}

/** For the status comment: what a person has to look at, because no agent has settled it. */
export function inspectionNotes({ units, started }: Run): readonly string[] {
  const newest = (of: Inspection["of"]) => units.findLast((one) => one.inspection?.of === of);
  const subjects = {
    findings: "the findings of review bots",
    merge: `whether the change still fits ${code(started.base.branch, 120)}`,
  };
  return (["findings", "merge"] as const).flatMap((of) => {
    const [cause] = readableCause(newest(of)?.inspection?.failure ?? "").split("\n");
    return cause ? `**Please check ${subjects[of]}.** Agents could not: ${sentence(cause)}` : [];
  });
}
