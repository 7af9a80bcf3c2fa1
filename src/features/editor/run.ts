// When a unit's patch is ordered into commits, and what the run keeps of that.
import type { Winner } from "../../core/election/outcome.ts";
import type { Sha } from "../../core/kernel.ts";
import { linesOf } from "../../core/patch/diff.ts";
import type { Edit } from "../../core/patch/edit.ts";
import type { EventOf } from "../../core/run/event.ts";
import type { Run } from "../../core/run/state.ts";
import type { UnitState } from "../../core/run/unit/state.ts";
import { usesSandbox } from "../../core/run/unit/terms.ts";
import { commitLinesMax, type PlannedCommit } from "./model/series.ts";

function writtenText(edit: Edit): string {
  if (edit.kind === "replace") return edit.old + edit.new;
  if (edit.kind === "put") return typeof edit.content === "string" ? edit.content : "";
  return "text" in edit ? edit.text : "";
}

/** Only the trees tell exactly, because the edits of tests include lines that stay. */
const mayBeLarge = ({ lines, tests }: Winner): boolean =>
  tests.reduce((sum, edit) => sum + linesOf(writtenText(edit)).length, lines) > commitLinesMax;

/** Quorum never rewrites a branch, so only its first push can be a series. */
export function awaitsEditor(run: Run, { phase, branch }: UnitState, onto: Sha): boolean {
  if (phase.kind !== "elected" || !phase.won || branch !== null) return false;
  if (!usesSandbox(run) || run.started.config.pulls?.commits === "one") return false;
  return phase.series?.onto !== onto && mayBeLarge(phase.won);
}

export function recordSeries(state: UnitState, { attempt, series }: EventOf<"edited">): UnitState {
  if (state.phase.kind !== "elected" || attempt !== state.attempt) return state;
  return { ...state, phase: { ...state.phase, series } };
}

/** The commits that a push onto this commit makes; none where it makes one. */
export const commitsToPush = ({ phase, branch }: UnitState, onto: Sha): readonly PlannedCommit[] =>
  branch === null && phase.kind === "elected" && phase.series?.onto === onto
    ? phase.series.commits
    : [];

/** A branch that is pushed anew, after somebody deleted it, has lost its earlier series. */
export function noteFirstPush(state: UnitState, onto: Sha): UnitState {
  if (state.branch !== null) return state;
  const { subjects: _earlier, ...rest } = state;
  const subjects = commitsToPush(state, onto).map(({ subject }) => subject);
  return subjects.length > 0 ? { ...rest, subjects } : rest;
}
