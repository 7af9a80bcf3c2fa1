// The decisions that the status of a backlog shows before its final pull request exists.
import { raisedDecisionsOf } from "../../core/pull-request/state.ts";
import { showsEarlyDecisions } from "./run.ts";
import { decisionItems, exampleAnswer } from "../../core/decisions/report.ts";
import { listedDecisions } from "../../core/decisions/run/listed.ts";
import { onGitHub } from "../../core/report/medium.ts";
import { many } from "../../core/report/numbers.ts";
import type { Run } from "../../core/run/state.ts";

/** The newest are those on which the issues under way build. */
const unfoldedMax = 6;

export function earlyDecisionBlocks(run: Run): readonly string[] {
  const raised = raisedDecisionsOf(run);
  if (raised.length === 0 || !showsEarlyDecisions(run)) return [];
  const listed = listedDecisions(run).slice(0, raised.length);
  const standing = listed.filter(({ taken }) => taken !== null);
  if (standing.length === 0) return [];
  const [older, newest] = [standing.slice(0, -unfoldedMax), standing.slice(-unfoldedMax)];
  const list = (some: typeof listed) => decisionItems(run, listed, some, onGitHub).join("\n");
  const example = exampleAnswer(listed, newest);
  return [
    onGitHub.section("Decisions that later issues build on", list(newest)),
    ...(older[0] ? [onGitHub.folded(many(older.length, "earlier decision"), list(older))] : []),
    `The work goes on with these readings. If you disagree, comment \`/quorum choose ${example}\`.`,
  ];
}
