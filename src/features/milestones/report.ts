// What people and the editor are told about the milestones of a long backlog.
import { awaitsMilestone } from "../../core/assembly-line/waiting.ts";
import type { Section } from "../../core/prompts/question.ts";
import { finalNumberOf } from "../../core/pull-request/state.ts";
import { many } from "../../core/report/numbers.ts";
import { isOver, type Run } from "../../core/run/state.ts";
import { postponedUnits } from "../backlog/run/parts.ts";

/** Null for a backlog that fits into one pull request. */
function placeOf(run: Run): string | null {
  const [{ milestone }, left] = [run.started, postponedUnits(run).length];
  if (!milestone && left === 0) return null;
  const name = milestone ? `${milestone.number}, after #${milestone.follows}` : "1";
  const rest = `It leaves ${many(left, "issue")} to a later milestone.`;
  return `**Milestone ${name}.**${left > 0 ? ` ${rest}` : ""}`;
}

const reasonText = "GitHub could not show all of them in one pull request.";

export function milestoneNote(run: Run, unit?: number): readonly string[] {
  const place = unit === undefined && placeOf(run);
  if (!place) return [];
  const next = `${reasonText} Work on them goes on, and is verified when you have merged this.`;
  return [postponedUnits(run).length > 0 ? `${place} ${next}` : place];
}

/** Two runs share the issue while a milestone is in review, and the newer one gets its commands. */
export function milestoneStatus(run: Run): readonly string[] {
  const place = placeOf(run);
  if (!place || isOver(run)) return place ? [place] : [];
  const open = run.features.milestones
    ? `Write commands for this milestone on #${finalNumberOf(run)}; those here go to the next.`
    : awaitsMilestone(run) && "Its issues are verified and merged when that is merged.";
  return [open ? `${place} ${open}` : place];
}

export const milestoneSection = (run: Run, unit: number | undefined): Section => [
  "this pull request is one of several for the issue; describe only what it brings",
  (unit === undefined && placeOf(run)) || "",
];
