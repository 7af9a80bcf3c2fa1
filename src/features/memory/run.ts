// The memory of a backlog is derived from its parent's state, which has each issue's text and what
// its child run decided and overruled. So no journal holds it a second time.
import { issueText } from "../../core/brief/issue.ts";
import type { Overruling } from "../../core/election/examination.ts";
import { memoizeWeakly, type Sha } from "../../core/kernel.ts";
import type { IssueSnapshot } from "../../core/run/started.ts";
import type { Run } from "../../core/run/state.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipText } from "../../core/text/clip.ts";
import type { ListedDecision } from "../../core/decisions/model.ts";
import { demandText } from "../../core/messages/prompts.ts";
import { standingDemandsOf } from "../../core/messages/run/state.ts";
import type { EarlierIssue, Point } from "./model.ts";

/** What people have settled in a run, besides their answers to listed decisions. */
function settledIn(run: Run) {
  const remarks = (run.remarks?.rounds ?? []).flatMap((one) =>
    one.outcome?.kind === "pushed" ? one.remarks : [],
  );
  return [
    ...run.decisions.map(({ by, question, answer }) => ({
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

/** What the merged work of a run and its child runs has done to earlier points. */
const overrulingsIn = ({ units }: Run): readonly Overruling[] =>
  units
    .filter(({ phase, skipped }) => phase.kind === "merged" && !skipped)
    .flatMap((state) => winnerOf(state)?.examined?.overruled ?? state.child?.view?.overruled ?? []);

/** What a finished child run hands to its parent, besides its decisions. */
export function memoryOfChild(run: Run) {
  const settled = run.started.parent?.isBacklog ? settledIn(run) : [];
  const overruled = overrulingsIn(run);
  return { ...(settled[0] && { settled }), ...(overruled[0] && { overruled }) };
}

/** For each unit of a backlog, the decisions and settled points that still stand. */
export function standingPoints(run: Run) {
  const later = Map.groupBy(overrulingsIn(run), ({ id }) => id);
  const stands = ({ id }: Pick<Point, "id">) => !later.get(id)?.some(({ quote }) => quote !== "");
  return run.plan.units.map(({ issue = 0 }, i) => {
    const { phase, skipped, child } = run.units[i] ?? {};
    const { decisions = [], settled = [] } =
      (phase?.kind === "merged" && !skipped && child?.view) || {};
    const idOf = (n: number): string => `${issue}.${n + 1}`;
    const current = decisions.map((one, n): ListedDecision & Pick<Point, "id"> => {
      const { result, stillHolds } = later.get(idOf(n))?.at(-1) ?? {};
      const point = { ...one, id: idOf(n), issue };
      if (!result || !one.call) return point;
      return { ...point, call: { ...one.call, result }, ...(!stillHolds && { isOutdated: true }) };
    });
    const own = settled.map((one, n) => ({ ...one, id: idOf(decisions.length + n), call: null }));
    return { decisions: current.filter(stands), settled: own.filter(stands) };
  });
}

export const withAnswer = (
  point: Point,
  { says, answer, by = "a maintainer" }: ListedDecision,
): Point =>
  answer === undefined
    ? point
    : { ...point, by, says: answer === says ? says : `Instead of "${says}": ${answer}` };

/** Each agent of each later issue needs these, and reading Markdown takes time. */
const textOfIssue = memoizeWeakly((issue: IssueSnapshot) => issueText(issue));

/**
 * The issues of a backlog that are done, or those that a follow-up was given.
 * @param lacked commits of the run branch that the reader's code does not have.
 */
export function earlierIssuesOf(run: Run, lacked: readonly Sha[] = []): readonly EarlierIssue[] {
  if (!run.started.backlog) return run.started.followsUp?.earlier ?? [];
  const listed = new Map(run.started.backlog.issues.map(({ issue }) => [issue.number, issue]));
  return standingPoints(run).flatMap(({ decisions, settled }, i) => {
    const { phase, omission, child } = run.units[i] ?? {};
    const isDone = phase?.kind === "merged" && !lacked.includes(phase.commit);
    const issue = child?.text ?? listed.get(run.plan.units[i]?.issue ?? 0);
    if (!issue || !isDone || (omission && !omission.isDone)) return [];
    const points = decisions.map((one) =>
      withAnswer({ id: one.id, says: one.says, call: one.call }, one),
    );
    return { number: issue.number, text: textOfIssue(issue), points: [...points, ...settled] };
  });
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
