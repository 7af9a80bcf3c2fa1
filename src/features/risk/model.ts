// What a repository's history says about a change of a given size. Nothing is fitted: added lines
// alone rank as well as richer models (Zeng et al. 2021, "Deep just-in-time defect prediction").
import type { Instant } from "../../core/kernel.ts";
import type { PastChange } from "./model/fixes.ts";

/** A fix counts for this long, and younger changes are left out: all have had the same time. */
export const fixDays = 180;
export const changesMin = 200;
export const aucMin = 0.6;
/** With fewer fixed changes, or fewer others, the AUC is mostly chance. */
const outcomesMin = 10;

const fixMs = fixDays * 86_400_000;

/** How well size ranked the newer half of the changes. */
export interface Quality {
  /** The share of pairs of a fixed change and another in which the fixed one is larger. */
  readonly auc: number;
  readonly changes: number;
  readonly fixed: number;
  /** The day of the newest of them, as YYYY-MM-DD. */
  readonly until: string;
}

/** The changes of one size, and how many of them were fixed. */
type SizeRow = readonly [size: number, changes: number, fixed: number];

export interface RiskModel {
  readonly kind: "model";
  /** Ascending. */
  readonly sizes: readonly SizeRow[];
  readonly quality: Quality;
}

/** Why the history that was read ends before the first commit. */
export type Cut = "shallow" | "limit";

export type NoModel = { readonly kind: "none" } & (
  | { readonly cause: Cut | "unavailable" | "short" }
  | { readonly cause: "few changes"; readonly changes: number }
  | { readonly cause: "few outcomes"; readonly changes: number; readonly fixed: number }
  | { readonly cause: "weak"; readonly quality: Quality }
);

/** Journals store this, so its fields are never renamed. */
export type Risk = RiskModel | NoModel;

export const unavailable: Risk = { kind: "none", cause: "unavailable" };

export interface RiskLearned {
  readonly kind: "riskLearned";
  readonly at: Instant;
  readonly risk: Risk;
}

export interface Mined {
  /** Newest first. */
  readonly changes: readonly PastChange[];
  /** The time of the newest commit. */
  readonly newestAt: Instant;
  readonly cut: Cut | null;
}

/** The changes that are old enough for their outcome to be known, newest first. */
export const settled = ({ changes, newestAt }: Mined): readonly PastChange[] =>
  changes.filter(({ at }) => at + fixMs <= newestAt);

export function learn(mined: Mined, dayOf: (at: Instant) => string): Risk {
  const all = settled(mined);
  if (all.length < changesMin) {
    if (mined.cut) return { kind: "none", cause: mined.cut };
    return { kind: "none", cause: "few changes", changes: all.length };
  }
  const newer = all.slice(0, Math.ceil(all.length / 2));
  const { changes, fixed } = totalOf(bySize(newer));
  if (Math.min(fixed, changes - fixed) < outcomesMin) {
    return { kind: "none", cause: "few outcomes", changes, fixed };
  }
  const until = dayOf(Math.max(...newer.map(({ at }) => at)));
  // Rounded down, so that what is shown is on the same side of the minimum.
  const quality = { auc: Math.floor(aucOf(newer) * 100 + 1e-9) / 100, changes, fixed, until };
  if (quality.auc < aucMin) return { kind: "none", cause: "weak", quality };
  return { kind: "model", sizes: bySize(all), quality };
}

const wasFixed = ({ at, fixedAt }: PastChange): boolean =>
  fixedAt !== null && fixedAt - at <= fixMs;

const bySize = (changes: readonly PastChange[]): readonly SizeRow[] =>
  [...Map.groupBy(changes, ({ size }) => size)]
    .toSorted(([a], [b]) => a - b)
    .map(([size, same]) => [size, same.length, same.filter(wasFixed).length]);

const totalOf = (rows: readonly SizeRow[]) => ({
  changes: rows.reduce((sum, [, changes]) => sum + changes, 0),
  fixed: rows.reduce((sum, [, , fixed]) => sum + fixed, 0),
});

/** The area under the ROC curve of size, with ties as a half; NaN without both outcomes. */
export function aucOf(past: readonly PastChange[]): number {
  let [smaller, wins, allFixed] = [0, 0, 0];
  for (const [, changes, fixed] of bySize(past)) {
    wins += fixed * (smaller + (changes - fixed) / 2);
    smaller += changes - fixed;
    allFixed += fixed;
  }
  return wins / (allFixed * smaller);
}

/** The share of past changes that are smaller, from 0 to 99. */
export function percentileOf({ sizes }: RiskModel, size: number): number {
  const smaller = totalOf(sizes.filter(([other]) => other < size));
  return Math.min(99, Math.floor((100 * smaller.changes) / totalOf(sizes).changes));
}

/** The fifth of past changes whose sizes are nearest by ratio; equal sizes stay together. */
export function similarTo({ sizes }: RiskModel, size: number) {
  const distance = ([other]: SizeRow): number => Math.abs(Math.log(other / Math.max(1, size)));
  const nearest: SizeRow[] = [];
  let wanted = totalOf(sizes).changes / 5;
  for (const row of sizes.toSorted((a, b) => distance(a) - distance(b))) {
    if (wanted > 0) nearest.push(row);
    wanted -= row[1];
  }
  return bandOf(nearest);
}

/** All past changes in up to five bands, smallest first. */
export const bandsOf = (model: RiskModel) =>
  [
    ...Map.groupBy(model.sizes, ([size]) => Math.floor(percentileOf(model, size) / 20)).values(),
  ].map(bandOf);

function bandOf(rows: readonly SizeRow[]) {
  const range = rows.map(([size]) => size);
  return { ...totalOf(rows), from: Math.min(...range), to: Math.max(...range) };
}
