// Drawing samples in number order until enough of them count, and giving up on what repeats.
import { sampleAt, type Answer, type AnswerOf, type Election, type Spoiled } from "./election.ts";
import type { Assignment, Task } from "./task.ts";

/** Samples that fail before no more are drawn for the same question. */
export const failuresMax = 3;

export interface Collected<K extends Answer["kind"]> {
  readonly answers: readonly AnswerOf<K>[];
  /** What is still to arrive; while there is any, `answers` decides nothing. */
  readonly tasks: readonly Task[];
  /** Why the last spoiled sample did not count; empty where none was spoiled. */
  readonly cause: string;
}

const isKind = <K extends Answer["kind"]>(answer: Answer, kind: K): answer is AnswerOf<K> =>
  answer.kind === kind;

/** The first `wanted` answers of a kind; fewer once three samples are spoiled. */
export function collect<K extends Answer["kind"]>(
  election: Election,
  kind: K,
  assignment: Assignment,
  round: number,
  wanted: number,
): Collected<K> {
  const answers: AnswerOf<K>[] = [];
  const tasks: Task[] = [];
  let cause = "";
  let failures = 0;
  for (let n = 0; n < wanted + failures && (n < wanted || failures < failuresMax); n += 1) {
    const task = { ...assignment, round, n };
    const answer = sampleAt(election, task)?.answer;
    if (answer === undefined) tasks.push(task);
    else if (isKind(answer, kind)) answers.push(answer);
    else [failures, cause] = [failures + 1, isSpoiled(answer) ? answer.cause : cause];
  }
  return { answers, tasks, cause };
}

const isSpoiled = (answer: Answer): answer is Spoiled => answer.kind === "spoiled";

/** More than half of a panel. */
export const majorityOf = (panel: number): number => Math.floor(panel / 2) + 1;

/** Ballots of a panel: a majority of it first, then one more at a time until they settle it. */
export function poll<K extends "approval" | "review">(
  election: Election,
  assignment: Assignment & { readonly role: K },
  round: number,
  panel: number,
  settles: (ballots: readonly AnswerOf<K>[]) => boolean,
): Collected<K> {
  for (let wanted = majorityOf(panel); ; wanted += 1) {
    const got = collect<K>(election, assignment.role, assignment, round, wanted);
    if (got.answers.length < wanted || wanted >= panel || settles(got.answers)) return got;
  }
}
