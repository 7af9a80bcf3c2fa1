// What people read about an inspection: the reply to a finding, and the reason of its commit.
import { shortSha } from "../../core/kernel.ts";
import { sentence } from "../../core/report/markdown.ts";
import { winnerOf, type UnitState } from "../../core/run/unit/state.ts";
import { markOn, type Remark } from "../review-comments/prompts.ts";
import { replyMarker } from "../review-comments/report.ts";
import { notesOn } from "./run.ts";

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
