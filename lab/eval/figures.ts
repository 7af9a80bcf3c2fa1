// Shares and means with their confidence intervals.
import { shareAtLeast } from "../share.ts";

export interface Share {
  readonly count: number;
  readonly of: number;
  readonly share: number;
  /** Clopper–Pearson, 95 %, two-sided. */
  readonly low: number;
  readonly high: number;
}

const side = 0.975;

/** A share with its interval. @param of at least 1. */
export const shareOf = (count: number, of: number): Share => ({
  count,
  of,
  share: count / of,
  low: shareAtLeast(count, of, side),
  high: 1 - shareAtLeast(of - count, of, side),
});

export interface Mean {
  readonly mean: number;
  /** The normal interval of 95 % of a mean; both are the mean itself where there is one number. */
  readonly low: number;
  readonly high: number;
}

/** @param numbers at least one, of decisions that are independent of each other. */
export function meanOf(numbers: readonly number[]): Mean {
  const { length } = numbers;
  const mean = numbers.reduce((sum, n) => sum + n, 0) / length;
  const squares = numbers.reduce((sum, n) => sum + (n - mean) ** 2, 0);
  const half = length > 1 ? 1.96 * Math.sqrt(squares / (length - 1) / length) : 0;
  return { mean, low: mean - half, high: mean + half };
}
