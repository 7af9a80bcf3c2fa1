// When the editor orders a patch into commits, and what the run keeps of that.
import type { Winner } from "../../election/outcome.ts";
import type { Sha } from "../../kernel.ts";
import { linesOf } from "../../patch/diff.ts";
import type { Edit } from "../../patch/edit.ts";
import type { EventOf } from "../../run/event.ts";
import type { Run } from "../../run/state.ts";
import { winnerOf, type UnitState } from "../../run/unit/state.ts";
import { usesSandbox } from "../../run/unit/terms.ts";
import { commitLinesMax, type PlannedCommit } from "../model/series.ts";

export function writtenText(edit: Edit): string {
  if (edit.kind === "replace") return edit.old + edit.new;
  if (edit.kind === "put") return typeof edit.content === "string" ? edit.content : "";
  return "text" in edit ? edit.text : "";
}

/** Only the trees tell exactly, because the edits of tests include lines that stay. */
const mayBeLarge = ({ lines, tests }: Winner): boolean =>
  tests.reduce((sum, edit) => sum + linesOf(writtenText(edit)).length, lines) > commitLinesMax;

/** Quorum never rewrites a branch, so only its first push can be a series. */
export function awaitsEditor(run: Run, { phase, branch }: UnitState, onto: Sha | null): boolean {
  if (phase.kind !== "elected" || !phase.won || branch !== null) return false;
  // A backlog is a series already, and each of its issues would hold up the later ones.
  if (run.started.parent?.isBacklog) return false;
  if (!usesSandbox(run) || run.started.config.pulls?.commits === "one") return false;
  return phase.series?.onto !== onto && mayBeLarge(phase.won);
}

export function recordSeries(
  state: UnitState,
  { attempt, series }: EventOf<"commitsOrdered">,
): UnitState {
  if (state.phase.kind !== "elected" || attempt !== state.attempt) return state;
  return { ...state, phase: { ...state.phase, series } };
}

/** The commits that a push onto this commit makes; none where it makes one. */
export const commitsToPush = ({ phase, branch }: UnitState, onto: Sha): readonly PlannedCommit[] =>
  branch === null && phase.kind === "elected" && phase.series?.onto === onto
    ? phase.series.commits
    : [];

/** A branch that is pushed anew, after somebody deleted it, has lost its earlier series. */
export function noteCommits(state: UnitState, onto: Sha): UnitState {
  const { subjects: earlier, ...rest } = state;
  if (state.branch === null) {
    const series = state.phase.kind === "elected" ? state.phase.series : undefined;
    if (series?.isBug && series.because) return { ...rest, seriesBug: series.because };
    const subjects = commitsToPush(state, onto).map(({ subject }) => subject);
    return subjects.length > 0 ? { ...rest, subjects } : rest;
  }
  // Somebody has reworded the commits that were pushed.
  if (state.phase.kind === "elected" && state.phase.push?.onto === onto) return rest;
  const won = winnerOf(state);
  if (!earlier || !won || won.key === state.pushedWon?.key) return state;
  return { ...rest, subjects: [...earlier, won.stated?.["commit"] ?? "A later correction"] };
}
