// How many solvers a unit gets. Two solutions of a small fix that agree spare its vote. In large
// work, a second solver adds much to the cost and removes few faults.
import type { Unit } from "../brief/brief.ts";
import { issueText } from "../brief/issue.ts";
import { smallFixLinesMax } from "../election/revision.ts";
import type { Run } from "./state.ts";

/** A longer issue mostly asks for a feature. If it is a small fix, a second solver begins later. */
const shortIssueCharsMax = 1000;

/** How many solvers start beside the brief, which will tell how large the work is. */
export function earlySolversOf({ started, rule }: Run): number {
  // An issue of a specification is short, but its sections are not.
  const isLong = !!started.parent?.spec || issueText(started.issue).length > shortIssueCharsMax;
  return started.config.vote.solveLargeOnce && isLong ? 1 : rule.unanimous;
}

/** @param hasEarlySolutions solvers have started beside the brief, and their work is paid for. */
export function isSolvedOnce(run: Run, { lines }: Unit, hasEarlySolutions: boolean): boolean {
  const { vote, shortPrompts } = run.started.config;
  const hasRival = hasEarlySolutions && earlySolversOf(run) > 1;
  return vote.solveLargeOnce && !shortPrompts && lines > smallFixLinesMax && !hasRival;
}
