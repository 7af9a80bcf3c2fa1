// The memory of a backlog is derived from its parent's state, which has each issue's text and what
// its child run decided and overruled. So no journal holds it a second time.
import type { RemarkRound } from "../../core/review-comments/run/remarks.ts";
import { issueText } from "../../core/brief/issue.ts";
import { memoizeWeakly, type Sha } from "../../core/kernel.ts";
import type { IssueSnapshot } from "../../core/run/started.ts";
import { standingFindings } from "../../core/run/standing-findings.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipText } from "../../core/text/clip.ts";
import type { ListedDecision } from "../../core/decisions/model.ts";
import {
  earlierMilestones,
  listedDecisions,
  overrulingsIn,
  standingPoints,
} from "../../core/decisions/run/listed.ts";
import { demandText } from "../../core/messages/prompts.ts";
import { standingDemandsOf } from "../../core/messages/run/state.ts";
import type { EarlierIssue, Point } from "./model.ts";

/** What people have settled in a run, besides their answers to listed decisions. */
function settledIn(run: Run) {
  const remarks = (run.remarks?.rounds ?? []).flatMap((one) =>
    one.outcome?.kind === "pushed" ? one.remarks : [],
  );
  return [
    ...run.answeredQuestions.map(({ by, question, answer }) => ({
      by,
      says: `${question} Answer: ${answer}`,
    })),
    ...standingDemandsOf(run).flatMap((one) =>
      one.route === "round" ? [] : { by: one.by.login, says: demandText(one) },
    ),
    ...remarks.flatMap(({ by, text, answers = [{ decision: null, answer: text }] }) =>
      answers.flatMap(({ decision, answer }) => (decision === null ? { by, says: answer } : [])),
    ),
  ];
}

/** What a finished child run hands to its parent, besides its decisions. */
export function memoryOfChild(run: Run) {
  const settled = run.started.parent?.isBacklog ? settledIn(run) : [];
  const overruled = overrulingsIn(run);
  return { ...(settled[0] && { settled }), ...(overruled[0] && { overruled }) };
}

const withAnswer = (point: Point, { says, answer, by = "a maintainer" }: ListedDecision): Point =>
  answer === undefined
    ? point
    : { ...point, by, says: answer === says ? says : `Instead of "${says}": ${answer}` };

/** Each agent of each later issue needs these, and reading Markdown takes time. */
const textOfIssue = memoizeWeakly((issue: IssueSnapshot) => issueText(issue));

/**
 * The issues of a backlog that are done, or those that a follow-up was given, with all answers.
 * @param reader absent for an agent of this run. For one of a later issue: the commits of the run
 * branch that its code lacks, and the parts whose work it has, though they may not be merged.
 */
export function earlierIssuesOf(
  run: Run,
  reader?: { readonly lacked: readonly Sha[]; readonly builtOn: readonly number[] },
): readonly EarlierIssue[] {
  const { lacked = [], builtOn = [] } = reader ?? {};
  const earlier = issuesAsSolved(run, lacked, builtOn);
  const listed = earlier[0] && run.remarks ? listedDecisions(run, undefined, true) : [];
  const lacksCorrection = (round?: RemarkRound): boolean => {
    const { phase } = run.units[round?.unit ?? -1] ?? {};
    return phase?.kind !== "merged" || lacked.includes(phase.commit);
  };
  return earlier.map((issue) => {
    const own = listed.filter((one) => one.issue === issue.number && one.answer !== undefined);
    // A guess that was reversed is no point any more, until a person answers it.
    const revived = own.flatMap(({ id, says }) =>
      id && issue.points.every((one) => one.id !== id) ? { id, says, call: null } : [],
    );
    const points = [...issue.points, ...revived].map((point): Point => {
      const decision = own.find(({ id }) => id === point.id);
      if (!decision) return point;
      const answered = withAnswer({ ...point, call: null }, decision);
      const isNew = reader && decision.answer !== decision.says;
      const round = run.remarks?.rounds.findLast(({ remarks }) =>
        remarks.some(({ answers }) => answers?.some((one) => one.decision === decision.says)),
      );
      return isNew && lacksCorrection(round) ? { ...answered, isComing: true } : answered;
    });
    return { ...issue, points, isNeeded: own.some(({ pending }) => pending !== undefined) };
  });
}

function issuesAsSolved(
  run: Run,
  lacked: readonly Sha[],
  builtOn: readonly number[],
): readonly EarlierIssue[] {
  if (!run.started.backlog) return run.started.followsUp?.earlier ?? [];
  const listed = new Map(run.started.backlog.issues.map(({ issue }) => [issue.number, issue]));
  const findings = standingFindings(run);
  const own = standingPoints(run, builtOn).flatMap(({ decisions, settled }, i) => {
    const { phase, omission, child } = run.units[i] ?? {};
    const isDone =
      builtOn.includes(i) || (phase?.kind === "merged" && !lacked.includes(phase.commit));
    const issue = child?.text ?? listed.get(run.plan.units[i]?.issue ?? 0);
    if (!issue || !isDone || (omission && !omission.isDone)) return [];
    const points = decisions.map((one) =>
      withAnswer({ id: one.id, says: one.says, call: one.call }, one),
    );
    const faults = (findings[i] ?? []).flatMap(([id, { status, says, call }]) =>
      status === "rare" || status === "doubted" || status === "old" ? { id, says, call } : [],
    );
    const text = textOfIssue(issue);
    return {
      number: issue.number,
      text,
      points: [...points, ...settled],
      ...(faults[0] && { faults }),
    };
  });
  return [...earlierMilestones(run).issues, ...own];
}

/** What a person must accept of unit `i`, because it changes what a person decided. Unescaped. */
export const changedAnswerLines = ({ units }: Run, i: number): readonly string[] =>
  (winnerOf(units[i])?.examined?.overruled ?? []).flatMap(({ id, quote, answer }) => {
    if (!answer) return [];
    const [issue] = id.split(".");
    const what = `what ${answer.by} decided in issue ${issue} (${clipText(answer.says, 300)})`;
    return quote
      ? `it overrules ${what}, because its issue says “${quote}”`
      : `it may change ${what}`;
  });
