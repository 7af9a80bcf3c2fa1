// An answer book ready to be drawn from: right and wrong answers to each question, and their odds.
import { hash } from "node:crypto";
import type { Unit } from "../../core/brief/brief.ts";
import type { Prompt } from "../../core/prompts/prompt.ts";
import type { WrittenDecision } from "./format.ts";

export interface BookAnswer {
  readonly text: string;
  /** How often it is drawn among the answers of its side; any unit. */
  readonly weight: number;
  /** What is wrong with a wrong one. */
  readonly why?: string;
  /** The examiner takes this wrong one for right, so that it is left to the voters. */
  readonly overlooked?: boolean;
}

/** Replies that are no usable answer. */
export const detours = ["looking", "truncated", "overlong", "misformatted", "refusing"] as const;

/** Shares of right and wrong answers, in any unit. */
type Sides = Readonly<Record<"right" | "wrong", number>>;
export type Odds = Sides & Readonly<Record<(typeof detours)[number], number>>;

/** Everything that may be said to one question. */
export interface BookEntry {
  readonly odds: Odds;
  /** The shares once an agent has been told what failed. */
  readonly retry: Sides;
  readonly right: readonly BookAnswer[];
  readonly wrong: readonly BookAnswer[];
}

export interface UnitEntry {
  /** What the briefs call the unit. */
  readonly titles: readonly string[];
  /** Replaces the unit after it failed. */
  readonly brief: BookEntry | null;
  readonly code: BookEntry;
  /** Both are empty for a unit without tests, and otherwise hold one entry. */
  readonly tests: readonly BookEntry[];
  readonly amend: readonly BookEntry[];
  readonly scripts: readonly string[];
  /** The right result by the input of a row. */
  readonly results: ReadonlyMap<string, string>;
  readonly decisions?: readonly WrittenDecision[];
  /** The editor's answer, with paths in the place of line numbers. */
  readonly commits?: string | undefined;
}

export interface Book {
  readonly odds: Odds;
  /** Shares of ballots that are right, that err on one item, and that accept nothing. */
  readonly choice: Readonly<Record<"right" | "other" | "none", number>>;
  readonly brief: BookEntry | null;
  /** Briefs of child runs by the title of their part. */
  readonly parts: ReadonlyMap<string, BookEntry>;
  readonly units: readonly UnitEntry[];
  /** The editor's text for the pull request, with calls in the place of the numbers of facts. */
  readonly description?: string | undefined;
}

/** The entry for a unit of a run. Ids are no help: the run assigns them. */
export const entryFor = ({ units }: Book, { title }: Unit): UnitEntry | undefined =>
  units.find((one) => one.titles.includes(title));

/** The share of replies that are answers, 0 to 1. */
export const usableShare = (odds: Odds): number =>
  (odds.right + odds.wrong) / (Object.values(odds).reduce((a, b) => a + b, 0) || 1);

// Numbers are hashed from names, so that the order of calls does not change what is drawn.

/** Numbers in 0 ≤ x < 1, one for each `of`; the same name and `of` always give the same one. */
export type Chance = (of: string) => number;

/** @param name what the numbers depend on; its parts are kept apart whatever they contain. */
export function chanceOf(name: readonly (string | number)[]): Chance {
  return (of) => {
    const bytes = hash("sha256", JSON.stringify([...name, of]), "buffer");
    return bytes.readUIntBE(0, 6) / 2 ** 48;
  };
}

/**
 * The item at `chance` on a line where each item is as long as its weight (≥ 0).
 * @returns undefined only when there is no item with a weight above 0.
 */
export function drawWeighted<T>(
  items: readonly T[],
  weightOf: (item: T) => number,
  chance: number,
): T | undefined {
  const total = items.reduce((sum, item) => sum + weightOf(item), 0);
  let left = chance * total;
  let last: T | undefined;
  for (const item of items) {
    const weight = weightOf(item);
    if (weight <= 0) continue;
    if (left < weight) return item;
    left -= weight;
    last = item;
  }
  return last;
}

/** @param told whether the agent has heard what failed. */
export function pickAnswer(entry: BookEntry, told: boolean, chance: Chance, i = 0): BookAnswer {
  const shares = told ? entry.retry : entry.odds;
  const side = drawWeighted(["right", "wrong"] as const, (one) => shares[one], chance(`side ${i}`));
  const answer = drawWeighted(
    entry[side ?? "right"],
    ({ weight }) => weight,
    chance(`answer ${i}`),
  );
  return answer ?? entry.right[0] ?? { text: "", weight: 0 };
}

/** Whether a ballot is right, errs on one item, or accepts nothing. */
export const ballotSide = ({ book, chance }: BookQuestion) =>
  drawWeighted(["right", "other", "none"] as const, (one) => book.choice[one], chance("ballot"));

export interface BookQuestion {
  readonly book: Book;
  readonly prompt: Prompt;
  readonly chance: Chance;
}
