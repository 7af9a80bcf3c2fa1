// Whether a unit's attempt changes a patch that exists, and why. Every cause leads to one
// corrector: a failed verification, red CI, a conflict, a review and an overruled decision.
import { openRounds } from "../../review-comments/run/remarks.ts";
import { isWithCorrector, type Revision } from "../../election/revision.ts";
import { isAmendment } from "../../pull-request/state.ts";
import { correctedPullOf } from "../corrected-pull.ts";
import type { Run } from "../state.ts";
import { electionPhaseOf, winnerOf } from "./state.ts";

/** Whether unit `i` changes the finished work of the others. */
export const isFollowUp = (run: Run, i: number): boolean =>
  isAmendment(run, i) || run.plan.units[i]?.carriesAnswers === true;

/** Null where the attempt begins with solvers. */
export function revisionOf(run: Run, i: number): Revision | null {
  const [failed, rounds] = [run.units[i]?.failed, openRounds(run, i)];
  if (failed?.isGivenUp) return null;
  const earlier = isFollowUp(run, i) ? run.units.slice(0, i) : [];
  const merged = earlier.flatMap((state) => winnerOf(state) ?? []);
  const inspects = run.units[i]?.inspection !== undefined;
  const terms = {
    merged,
    mayStartOver: rounds.length === 0 && !inspects && !run.started.followsUp,
  };
  if (failed) return { ...terms, purpose: "repair", won: failed.won };
  if (inspects) return { ...terms, purpose: "inspect", won: null };
  if (rounds[0]) {
    const remarks = rounds.flatMap((one) => one.remarks);
    const remarkKeys = remarks.flatMap(({ key, answers }) => (answers ? [] : key));
    const purpose = remarkKeys.length === 0 ? "revise" : "review";
    const won = rounds[0].before.won;
    return { ...terms, purpose, won, ...(remarkKeys.length === remarks.length && { remarkKeys }) };
  }
  const correctsPull = i === 0 && correctedPullOf(run) !== null && !run.units[i]?.rebriefed;
  return isAmendment(run, i) || correctsPull ? { ...terms, purpose: "repair", won: null } : null;
}

/** The same, but null once solvers have taken over. */
export function activeRevisionOf(run: Run, i: number): Revision | null {
  const [revision, phase] = [revisionOf(run, i), electionPhaseOf(run.units[i])];
  return revision && phase?.kind === "voting" && isWithCorrector(phase.election, revision)
    ? revision
    : null;
}
