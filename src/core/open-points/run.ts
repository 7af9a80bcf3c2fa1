// The open points of a run's plan. An answer becomes part of the issue for every agent.
import type { Unit } from "../brief/brief.ts";
import { definedFields, no, ok, type Result } from "../kernel.ts";
import type { EventOf } from "../run/event.ts";
import type { Run } from "../run/state.ts";
import { markStatusStale } from "../run/unit/plan.ts";
import { readAnswers } from "../decisions/model.ts";
import type { OpenPoint, PlanAnswer } from "./model.ts";

/** In the order of their numbers, with those of units that were dropped since. */
export const numberedTopics = ({ plan, planning }: Run): readonly string[] =>
  planning?.topics ?? [...new Set(plan.units.flatMap(({ open = [] }) => open))];

/** Whether a person was asked about the points by numbers, which the pull request then keeps. */
export const keepsPointNumbers = ({ started }: Run): boolean =>
  !started.numbersByRank &&
  started.mode === "plan" &&
  !(started.parent ?? started.backlog ?? started.followsUp);

export function openPointsIn(run: Run, units: readonly Unit[] = run.plan.units): OpenPoint[] {
  const topics = units.flatMap(({ open = [] }) => open);
  const readings = units.flatMap((unit) => unit.readings ?? []);
  return [...new Set([...numberedTopics(run), ...topics])].flatMap((topic, i) => {
    if (!topics.includes(topic)) return [];
    const options = readings.find((one) => one.topic === topic)?.options ?? [];
    const { answer, isApproved } =
      run.answeredQuestions.find(({ question }) => question === topic) ?? {};
    return { number: i + 1, topic, options, ...definedFields({ answer, isApproved }) };
  });
}

/** The question of the point with this number, if the sentence is one of its readings. */
export const questionBehind = (run: Run, number: number, says: string): string | null =>
  openPointsIn(run).find((one) => one.number === number && one.options.includes(says))?.topic ??
  null;

export function readReply(run: Run, reply: string): Result<readonly PlanAnswer[], string> {
  const [topics, points] = [numberedTopics(run), openPointsIn(run)];
  if (topics.length === 0) {
    const picksLetter = /^\W*(?:\d\d?[a-z]\b|[a-z]$)/iu.test(reply);
    return picksLetter ? no("the plan has no open point") : ok([{ topic: null, answer: reply }]);
  }
  // No reading stands yet, so `1a` is an answer too. The topic, which is unique, stands in for it.
  const decisions = topics.map((says) => {
    const others = points.find(({ topic }) => topic === says)?.options.slice(1) ?? [];
    return { says, others, call: null, quote: "", isDisputed: false, isOutdated: true as const };
  });
  const read = readAnswers(reply, decisions);
  if (!read.ok) return read;
  const answers: PlanAnswer[] = [];
  for (const { decision: topic, answer: given } of read.value) {
    const number = topics.indexOf(topic ?? "") + 1;
    const point = points.find((one) => one.topic === topic);
    if (topic !== null && !point) return no(`point ${number} was dropped with its unit`);
    const answer = given === topic ? point?.options[0] : given;
    if (answer === undefined)
      return no(`point ${number} has no options, so write \`${number}: your own words\``);
    answers.push({ topic, answer });
  }
  return ok(answers);
}

/** `/quorum choose` as it is recorded, or why it cannot be used. Null where no point waits. */
export function readPlanChoice(run: Run, event: EventOf<"chosen">) {
  if (run.phase.kind !== "approval" || openPointsIn(run).length === 0) return null;
  const read = readReply(run, event.text);
  return read.ok ? ok({ ...event, planAnswers: read.value }) : read;
}

export const planAnswersIn = ({ answeredQuestions }: Run): Run["answeredQuestions"] =>
  answeredQuestions.filter(({ isOfPlan }) => isOfPlan);

/** Whoever approves a plan accepts the likely reading of each point that they leave unanswered. */
export function withLikelyReadings(run: Run, event: EventOf<"approved">): EventOf<"approved"> {
  if (run.phase.kind !== "approval" || !keepsPointNumbers(run)) return event;
  const { planAnswers = [] } = event;
  const likely = openPointsIn(run).flatMap(({ topic, options: [first], answer }) =>
    first && answer === undefined && planAnswers.every((one) => one.topic !== topic)
      ? { topic, answer: first, isApproved: true as const }
      : [],
  );
  return likely[0] ? { ...event, planAnswers: [...planAnswers, ...likely] } : event;
}

/** A later answer to a point replaces the earlier one. */
export function applyPlanAnswers(run: Run, event: EventOf<"approved" | "chosen">): Run {
  const { by, planAnswers = [] } = event;
  if (run.phase.kind !== "approval" || planAnswers.length === 0) return run;
  const kept = run.answeredQuestions.filter((old) =>
    planAnswers.every((one) => one.topic !== old.question),
  );
  const added = planAnswers.map(({ topic, ...given }) => ({
    by: by.login,
    question: topic ?? "What else should hold?",
    ...given,
    isOfPlan: true as const,
  }));
  return markStatusStale({ ...run, answeredQuestions: [...kept, ...added] });
}
