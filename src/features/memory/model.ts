// What agents know of the earlier issues of a backlog, and which part of it fits into a prompt.
import type { Call } from "../../core/election/examination.ts";
import { keywordsOf } from "../../core/text/sentences.ts";

/** The journals of follow-ups and later milestones store it. */
export interface EarlierIssue {
  readonly number: number;
  /** As its own agents read it. The first line is the title. */
  readonly text: string;
  readonly points: readonly Point[];
  /** Those that are listed but hold no gate. */
  readonly faults?: readonly Point[];
  /** The present work builds on it, or changes one of its decisions. */
  readonly isNeeded?: boolean;
}

/** Something that an issue left open, and how it was settled. */
export interface Point {
  /** `12.3` for the third point of issue 12. */
  readonly id: string;
  readonly says: string;
  /** Who decided it; absent for a guess. */
  readonly by?: string;
  readonly call: Call | null;
  /** A person has overruled it, and the reader's code does not have that correction yet. */
  readonly isComing?: true;
}

export const issueNumberOf = ({ id }: Point): number => Number.parseInt(id, 10);

const [issuesMax, othersMax, pointsMax] = [4, 8, 40];

/**
 * The issues that a prompt shows, those that it only names, and the points that it lists.
 * @param words what the agent works on.
 */
export function selectRelevant(earlier: readonly EarlierIssue[], words: string) {
  const ranked = rankByWords(earlier, ({ text }) => text, words).toSorted(
    (a, b) => Number(!a.isNeeded) - Number(!b.isNeeded),
  );
  const [best, rest] = [ranked.slice(0, issuesMax), ranked.slice(issuesMax)];
  const pointsIn = (some: readonly EarlierIssue[]) =>
    rankByWords(pointsOf(some), ({ says }) => says, words);
  const answersFirst = (some: readonly Point[]) =>
    some.toSorted((a, b) => Number(!a.by) - Number(!b.by));
  const further = answersFirst(pointsIn(rest)).slice(0, othersMax);
  return {
    shown: earlier.filter((one) => best.includes(one)),
    named: rest.slice(0, othersMax),
    points: answersFirst([...pointsIn(best), ...further]).slice(0, pointsMax),
  };
}

export const pointsOf = (earlier: readonly EarlierIssue[]): readonly Point[] =>
  earlier.flatMap(({ points }) => points);

/** A shared word counts more if few texts have it. Of equal texts, the later comes first. */
function rankByWords<T>(
  all: readonly T[],
  textOf: (one: T) => string,
  words: string,
): readonly T[] {
  const wanted = keywordsOf(words);
  const shared = all.map((one) => [...keywordsOf(textOf(one))].filter((word) => wanted.has(word)));
  const uses = Map.groupBy(shared.flat(), (word) => word);
  const scoreOf = (some: readonly string[] = []) =>
    some.reduce((sum, word) => sum + Math.log(all.length / (uses.get(word)?.length ?? 1)), 0);
  return all
    .map((one, i) => ({ one, score: scoreOf(shared[i]) }))
    .toReversed()
    .toSorted((a, b) => b.score - a.score)
    .map(({ one }) => one);
}

/** The words that a claim may quote. A guess is not among them. */
export const earlierDemands = (earlier: readonly EarlierIssue[] = []): readonly string[] =>
  earlier.flatMap(({ text, points }) => [
    text,
    ...points.flatMap(({ by, says, isComing }) => (by && !isComing ? says : [])),
  ]);
