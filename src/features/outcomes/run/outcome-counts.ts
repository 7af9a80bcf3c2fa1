// Counts the outcomes of a group of units, and sets the promised errors beside the real ones.
import type { Instant } from "../../../core/kernel.ts";
import { logRatio } from "../../../core/election/odds.ts";
import { windowMs, type Fate, type Subject } from "./fate.ts";

export type Outcome = Subject & Fate;

interface Interval {
  readonly low: number;
  readonly high: number;
}

export interface Counts {
  readonly units: number;
  readonly asked: number;
  readonly merged: number;
  /** Of the merged, at any age; each unit is in the first that applies. */
  readonly reverted: number;
  readonly fixed: number;
  readonly corrected: number;
  /** Of the merged: too young to judge, and not found in the history. The others are judged. */
  readonly tooEarly: number;
  readonly unchecked: number;
  readonly judged: number;
  /** Of the judged: the expected number of wrong winners, and the real one. */
  readonly promised: number;
  readonly wrong: number;
  /** For the share of wrong ones; null where none is judged. */
  readonly interval: Interval | null;
  readonly verdict:
    "too few" | "no clear difference" | "more than promised" | "fewer than promised";
}

/** Fewer judged units get no verdict. */
export const judgedMin = 10;

export const isWrong = ({ unit, later }: Outcome): boolean => (later ?? unit.correction) !== null;

/** Young units are left out even if they are known to be wrong, or the share would be too high. */
export const isJudged = ({ mergedAt, isSeen }: Outcome, now: Instant): boolean =>
  mergedAt !== null && isSeen && mergedAt + windowMs <= now;

/** The 95 % score interval of a share (Wilson 1927). @param of at least 1. */
export function intervalOf(hits: number, of: number): Interval {
  const z = 1.96;
  const middle = hits + z ** 2 / 2;
  const half = z * Math.sqrt((hits * (of - hits)) / of + z ** 2 / 4);
  return {
    low: hits === 0 ? 0 : (middle - half) / (of + z ** 2),
    high: hits === of ? 1 : (middle + half) / (of + z ** 2),
  };
}

/** @param p the chance that a vote is right. A lead of k is wrong with 1 / (1 + (p/(1−p))^k). */
export function countsOf(outcomes: readonly Outcome[], p: number, now: Instant): Counts {
  const merged = outcomes.filter(({ unit, mergedAt }) => unit.vote && mergedAt !== null);
  const judged = merged.filter((one) => isJudged(one, now));
  const unchecked = merged.filter(({ isSeen }) => !isSeen).length;
  const promised = judged.reduce(
    (sum, { unit }) => sum + 1 / (1 + Math.exp(-(unit.vote?.lead ?? 0) * logRatio(p))),
    0,
  );
  const wrong = judged.filter(isWrong).length;
  const interval = judged.length === 0 ? null : intervalOf(wrong, judged.length);
  return {
    units: outcomes.length,
    asked: outcomes.filter(({ unit }) => unit.asked).length,
    merged: merged.length,
    reverted: merged.filter(({ later }) => later?.kind === "reverted").length,
    fixed: merged.filter(({ later }) => later?.kind === "fixed").length,
    corrected: merged.filter(({ later, unit }) => !later && unit.correction).length,
    tooEarly: merged.length - judged.length - unchecked,
    unchecked,
    judged: judged.length,
    promised,
    wrong,
    interval,
    verdict:
      interval && judged.length >= judgedMin
        ? verdictOf(promised / judged.length, interval)
        : "too few",
  };
}

const verdictOf = (share: number, { low, high }: Interval): Counts["verdict"] =>
  share < low ? "more than promised" : share > high ? "fewer than promised" : "no clear difference";
