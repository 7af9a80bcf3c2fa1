// The decisions that a pull request lists. People answer by number, so a decision keeps its place.
import { inRankedOrder } from "../model/ranking.ts";
import { decisionsMax, type Decision, type Overruling } from "../../election/examination.ts";
import {
  finalDescriptionOf,
  isAmendment,
  isSingle,
  outdatedIn,
  raisedDecisionsOf,
} from "../../pull-request/state.ts";
import type { Run } from "../../run/state.ts";
import { activeRevisionOf, isFollowUp } from "../../run/unit/revision.ts";
import { winnerOf, type UnitState } from "../../run/unit/state.ts";
import type { OpenPoint } from "../../open-points/model.ts";
import { keepsPointNumbers, numberedTopics, openPointsIn } from "../../open-points/run.ts";
import { answersNotedIn } from "../../review-comments/prompts.ts";
import { isRoundOpen, type RemarkRound } from "../../review-comments/run/remarks.ts";
import { clipText } from "../../text/clip.ts";
import { optionLetter, type ListedDecision } from "../model.ts";

const answersOf = (run: Run, isMeant: (round: RemarkRound) => boolean) =>
  (run.remarks?.rounds ?? []).filter(isMeant).flatMap(({ remarks, outcome, queuedAt: at }) =>
    remarks.flatMap((remark) => {
      const noted = outcome?.kind === "pushed" ? answersNotedIn(outcome.notes, remark) : [];
      const answers =
        remark.answers ?? noted.map((one) => (at === undefined ? one : { ...one, at }));
      return answers.map((one) => ({ ...one, by: remark.by }));
    }),
  );

/** The answers on which work has begun, oldest first. */
export const answersIn = (run: Run) => [
  ...(run.started.followsUp?.answers ?? []),
  ...answersOf(run, ({ unit, outcome }) => unit !== undefined && outcome?.kind !== "declined"),
];

/** Between the issues of a backlog, a correction has a pull request of its own. */
export const isUnmerged = (run: Run, { unit = -1, outcome }: RemarkRound): boolean =>
  outcome?.kind === "pushed" && run.started.backlog !== undefined && run.active.includes(unit);

const isInCode = (run: Run, round: RemarkRound): boolean =>
  round.outcome?.kind === "pushed" &&
  !isUnmerged(run, round) &&
  !(run.started.backlog && run.units[round.unit ?? -1]?.skipped);

/** The answers that this run has put into the code. */
export const carriedAnswers = (run: Run) => answersOf(run, (round) => isInCode(run, round));

/** While a unit is elected again, its pull request still shows the last winner. */
function decisionsOfUnit(state: UnitState | undefined): readonly Decision[] {
  const won = state?.pushedWon ?? winnerOf(state);
  return won?.examined?.decisions ?? state?.child?.view?.decisions ?? [];
}

/** The decisions that a follow-up starts from, without their answers. */
const mergedDecisions = ({ started }: Run): readonly Decision[] =>
  (started.followsUp?.decisions ?? []).map(
    ({ answer: _answer, by: _by, answeredAt: _at, pending: _pending, ...decision }) => decision,
  );

/** Each unit's most doubtful decision comes before any unit's second. */
function allDecisionsOf(run: Run): readonly Decision[] {
  const ofUnits: readonly (readonly Decision[])[] = run.started.backlog
    ? standingPoints(run).map(({ decisions, reversed }) => [...reversed, ...decisions])
    : run.units.map(decisionsOfUnit);
  const ranked = ofUnits
    .filter((_, i) => !isFollowUp(run, i))
    .flatMap((own, unit) => own.map((decision, rank) => ({ decision, rank, unit })))
    .toSorted(
      (a, b) =>
        Number(!b.decision.isLast) - Number(!a.decision.isLast) ||
        a.rank - b.rank ||
        Number(b.decision.isDisputed) - Number(a.decision.isDisputed),
    );
  // Of a backlog, those that the list has room for stand issue by issue.
  const grouped = run.started.backlog && !run.started.numbersByRank ? listedMax : 0;
  const ordered = [
    ...ranked.slice(0, grouped).toSorted((a, b) => a.unit - b.unit),
    ...ranked.slice(grouped),
  ];
  const own = [...earlierMilestones(run).reversed, ...ordered.map(({ decision }) => decision)];
  const later = run.units.flatMap((state, i) => {
    if (!isFollowUp(run, i) || state.phase.kind !== "merged") return [];
    if (!run.started.backlog || isAmendment(run, i)) return decisionsOfUnit(state);
    // Later issues may have changed or settled what a correction between them has only repeated.
    return decisionsOfUnit(state).filter(
      ({ id, isOutdated }) => !id || (isOutdated && own.some((one) => one.id === id)),
    );
  });
  const all = [...mergedDecisions(run), ...own, ...later];
  // A map keeps the first place of a key, and its last value.
  return [...new Map(all.map((one) => [one.says, one])).values()];
}

/** An answer names a decision with two digits at most. */
const listedMax = 99;

/** Whether the decisions are those of a backlog's issues. */
export const listsManyIssues = ({ started }: Run): boolean =>
  Boolean(started.backlog ?? started.followsUp?.earlier);

/** @param i as in `listedDecisions`. */
export const rankingOf = (run: Run, i?: number) =>
  (i === undefined || isSingle(run) ? finalDescriptionOf(run) : run.units[i]?.description)?.ranking;

/** In the order of their numbers. */
function numbered(run: Run, decisions: readonly Decision[], i?: number): readonly Decision[] {
  const ranking = rankingOf(run, i);
  const ordered = inRankedOrder(decisions, ranking?.givesNumbers && ranking);
  return afterPlanPoints(run, afterRaised(run, ordered), i).slice(0, listedMax);
}

/** A decision that a backlog has shown early keeps its number, even if it no longer stands. */
function afterRaised(run: Run, decisions: readonly Decision[]): readonly Decision[] {
  const raised = raisedDecisionsOf(run);
  if (raised.length === 0) return decisions;
  const underWay = run.active.map((i) => run.plan.units[i]?.issue);
  const first = raised.map(
    (early) =>
      decisions.find(({ says }) => says === early.says) ??
      decisions.find(({ id }) => id !== undefined && id === early.id) ??
      (underWay.includes(early.issue)
        ? early
        : {
            ...topicOnly(`No longer open: ${early.says}`),
            ...(early.issue && { issue: early.issue }),
          }),
  );
  return [...first, ...decisions.filter(({ says }) => first.every((one) => one.says !== says))];
}

const decisionsOfRun = (run: Run): readonly Decision[] => numbered(run, allDecisionsOf(run));

export const countUnlistedDecisions = (run: Run): number =>
  Math.max(0, allDecisionsOf(run).length - listedMax);

/**
 * Of the pull request of unit `i`, or of the whole run.
 * @param withPending also with the answers that are not in the code yet.
 */
export function listedDecisions(
  run: Run,
  i?: number,
  withPending = false,
): readonly ListedDecision[] {
  const isComing = (round: RemarkRound) => isRoundOpen(round) || isUnmerged(run, round);
  const isWanted = (round: RemarkRound) => isComing(round) || round.outcome?.kind === "unchanged";
  const answers = answersOf(run, (one) => isInCode(run, one) || (withPending && isWanted(one)));
  const open = answersOf(run, isComing);
  const merged = (run.started.followsUp?.decisions ?? []).flatMap(
    ({ says, answer, by = "", answeredAt: at }) =>
      answer ? { decision: says, answer, by, at } : [],
  );
  const isWhole = i === undefined || run.started.followsUp;
  const decisions = isWhole ? decisionsOfRun(run) : numbered(run, decisionsOfUnit(run.units[i]), i);
  return decisions.map((one) => {
    const given = [...merged, ...answers].findLast(({ decision }) => decision === one.says);
    const pending = open.findLast(({ decision }) => decision === one.says)?.answer;
    return {
      ...one,
      ...(given && { answer: given.answer, by: given.by }),
      ...(given?.at !== undefined && { answeredAt: given.at }),
      ...(pending !== undefined && { pending }),
    };
  });
}

/** The same by the number of a pull request. */
export function decisionsOnPull(run: Run, pull: number | undefined, withPending = false) {
  const unit = isSingle(run) ? -1 : run.units.findIndex((one) => one.pull === pull);
  return listedDecisions(run, unit < 0 ? undefined : unit, withPending);
}

/** The decisions of the work that unit `i` now changes or replaces. */
export function decisionsBefore(run: Run, i: number): readonly Decision[] {
  const won = activeRevisionOf(run, i)?.won ?? run.units[i]?.pushedWon;
  const known =
    won?.examined?.decisions ?? (isFollowUp(run, i) ? decisionsOfRun(run) : mergedDecisions(run));
  if (!listsManyIssues(run)) return known;
  // A corrector reads each of them and Quorum runs its call, so it gets only some of a long list.
  const answered = answersIn(run).map(({ decision }) => decision);
  // One that was shown early may be about code that is not merged, or no longer open.
  const merged = allDecisionsOf(run).map(({ says }) => says);
  return decisionsOfRun(run)
    .filter(({ says }) => merged.includes(says))
    .filter(({ says }, n) => n < decisionsMax || answered.includes(says))
    .map((one) => known.find(({ says }) => says === one.says) ?? one);
}

/** Quorum does not merge these into the base branch by itself. */
export function disputedDecisions(run: Run, i: number): readonly Decision[] {
  const { config, parent, followsUp } = run.started;
  if (config.merge.into !== "base" || parent || followsUp || isFollowUp(run, i)) return [];
  return listedDecisions(run, i).filter(({ isDisputed, answer }) => isDisputed && !answer);
}

// The open points of an approved plan keep their numbers and letters among the decisions.

const topicOnly = (says: string, others: readonly string[] = []): Decision => ({
  says,
  others,
  taken: null,
  call: null,
  quote: "",
  isDisputed: false,
});

/** A reading that the plan did not offer gets the next letter. */
function amongOptions(decision: Decision, options: readonly string[], at: number): Decision {
  if (options.length === 0) return decision;
  const taken = at < 0 ? options.length : at;
  return { ...decision, others: options.toSpliced(taken, 1), taken };
}

function decisionOn(point: OpenPoint, decisions: readonly Decision[]): Decision {
  const { number, topic, options, answer, isApproved } = point;
  const settling = decisions.find((one) => Number.parseInt(one.point ?? "", 10) === number);
  if (answer !== undefined && !(isApproved && settling)) {
    const says = options.includes(answer) ? answer : `${topic} ${answer}`;
    const given = {
      ...topicOnly(says),
      taken: 0,
      ...(isApproved && { approval: "holds" as const }),
    };
    return amongOptions(given, options, options.indexOf(answer));
  }
  if (!settling) return topicOnly(topic, options);
  const at = options.findIndex((_, n) => settling.point === `${number}${optionLetter(n)}`);
  const doubt = isApproved && at === 0 && { approval: "doubted" as const };
  return amongOptions({ ...settling, ...doubt }, options, at);
}

/**
 * The plan's points, and then the other decisions.
 * @param unit whose pull request lists them; absent for the whole run.
 */
function afterPlanPoints(
  run: Run,
  decisions: readonly Decision[],
  unit?: number,
): readonly Decision[] {
  const hasResult = run.units.some(
    (state, i) => i === (unit ?? i) && (state.pushedWon ?? winnerOf(state) ?? state.child?.view),
  );
  if (!keepsPointNumbers(run) || !hasResult) return decisions;
  const units = run.plan.units.filter((_, i) => i === (unit ?? i));
  const open = openPointsIn(run, units);
  const points = numberedTopics(run).map((topic, n) => {
    const point = open.find(({ number }) => number === n + 1);
    return point ? decisionOn(point, decisions) : topicOnly(`Not part of this change: ${topic}`);
  });
  const others = decisions.filter(({ says }) => points.every((one) => one.says !== says));
  return [...points, ...others];
}

/** What the merged work of a run and its child runs has done to earlier points. */
export const overrulingsIn = (run: Run): readonly Overruling[] => [
  ...run.units
    .filter(({ phase, skipped }) => phase.kind === "merged" && !skipped)
    .flatMap((state) => winnerOf(state)?.examined?.overruled ?? state.child?.view?.overruled ?? []),
  ...(outdatedIn(run)?.points ?? []),
];

/** Two agents have read the point in two ways, and the later one may be wrong. */
function turnAround(
  { says, id, issue }: Required<Pick<Decision, "says" | "id" | "issue">>,
  quote: string,
): Decision {
  const [first, words] = [says, quote].map((text) => clipText(text.replace(/\.$/u, ""), 170));
  const now = `An agent has overruled “${first}”, citing a later issue: “${words}”.`;
  return {
    says: now,
    others: [says],
    taken: 1,
    call: null,
    quote: "",
    isDisputed: false,
    id,
    issue,
  };
}

/** The issues of earlier milestones with the points that still stand, and the reversed guesses. */
export function earlierMilestones(run: Run) {
  const earlier = run.started.milestone?.earlier ?? [];
  const ended = earlier[0] ? overrulingsIn(run).filter(({ quote }) => quote !== "") : [];
  const endOf = (point: { readonly id: string }) => ended.findLast(({ id }) => id === point.id);
  return {
    issues: earlier.map((one) => ({ ...one, points: one.points.filter((it) => !endOf(it)) })),
    reversed: earlier.flatMap(({ number: issue, points }) =>
      points.flatMap((point) => {
        const { quote = "", isReversed } = endOf(point) ?? {};
        return isReversed && !point.by ? turnAround({ ...point, issue }, quote) : [];
      }),
    ),
  };
}

/**
 * For each unit of a backlog, the decisions and settled points that still stand, and the guesses
 * that a later issue has reversed.
 * @param unmerged those that count besides the merged ones.
 */
export function standingPoints(run: Run, unmerged: readonly number[] = []) {
  const later = Map.groupBy(overrulingsIn(run), ({ id }) => id);
  const stands = ({ id }: { readonly id: string }) =>
    !later.get(id)?.some(({ quote }) => quote !== "");
  return run.plan.units.map(({ issue = 0 }, i) => {
    const { phase, skipped, child } = run.units[i] ?? {};
    const { decisions = [], settled = [] } =
      ((phase?.kind === "merged" || unmerged.includes(i)) && !skipped && child?.view) || {};
    const idOf = (n: number): string => `${issue}.${n + 1}`;
    const current = decisions.map(
      (one, n): ListedDecision & Required<Pick<Decision, "id" | "issue">> => {
        const { result, stillHolds } = later.get(idOf(n))?.at(-1) ?? {};
        const point = { ...one, id: idOf(n), issue };
        if (!result || !one.call) return point;
        return {
          ...point,
          call: { ...one.call, result },
          ...(!stillHolds && { isOutdated: true }),
        };
      },
    );
    const own = settled.map((one, n) => ({ ...one, id: idOf(decisions.length + n), call: null }));
    const reversed = current.flatMap((one) => {
      const { quote, isReversed } = later.get(one.id)?.findLast((it) => it.quote !== "") ?? {};
      // A person's answer may have come after the reversal, and has the last word.
      const isGuess = () => answersIn(run).every(({ decision }) => decision !== one.says);
      return quote && isReversed && isGuess() ? turnAround(one, quote) : [];
    });
    return { decisions: current.filter(stands), settled: own.filter(stands), reversed };
  });
}
