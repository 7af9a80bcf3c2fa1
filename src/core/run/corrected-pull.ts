// A run that corrects what a check found in another's pull request. The findings say what is to be
// done, so it needs neither an agent's brief nor solvers.
import { emptyLists, type Brief } from "../brief/brief.ts";
import type { CorrectedPull } from "./started.ts";
import type { Run } from "./state.ts";

/** Null once a person has asked for another plan. */
export function correctedPullOf({ started, briefing }: Run): CorrectedPull | null {
  return (briefing.attempt === 1 && started.corrects) || null;
}

export function briefToCorrect(run: Run): Brief | null {
  const corrected = correctedPullOf(run);
  if (!corrected) return null;
  const [{ files, tests }, { title }] = [corrected, run.started.issue];
  const says = "Each finding is corrected, and the rest of the pull request stays.";
  const plain = { quote: title, example: null, read: false, measure: null };
  const requirements = [{ id: "R1", kind: "must", says, ...plain }] as const;
  const does = "Correct the findings that the issue lists, and nothing else.";
  const unit = {
    ...emptyLists,
    id: "u1",
    title,
    does,
    requirements: ["R1"],
    files,
    tests,
    lines: 30,
  };
  return { kind: "change", units: [unit], requirements };
}
