// The outcomes of one repository's units, by kind, model and flag (docs/monitoring.md#outcomes).
import { leniencyMistakes } from "../../../core/config/settings.ts";
import { logRatio, rightShare } from "../../../core/election/odds.ts";
import type { Instant } from "../../../core/kernel.ts";
import type { Switch } from "../../../core/red-flags/flag.ts";
import { redFlags } from "../../../core/red-flags/table.ts";
import type { RunId } from "../../../core/run/names.ts";
import {
  commitTitleOf,
  outcomeWindowMs,
  type Fate,
  type UnitWithRuns,
} from "./reverted-or-fixed.ts";
import { unitKindNames, type Correction, type RunRecord } from "./unit-record.ts";

export type OutcomeGroup = OutcomeCounts & { readonly name: string };

/** A merged unit that was wrong, and how that is known. */
export interface WrongUnit {
  readonly run: RunId;
  readonly unit: string;
  readonly title: string;
  readonly kind: "reverted" | "fixed" | Correction;
  readonly commit: { readonly sha: string; readonly title: string } | null;
}

export interface Outcomes {
  readonly runs: number;
  /** The chance of a right vote that the promises assume, from the votes that agreed. */
  readonly p: number;
  readonly all: OutcomeCounts;
  readonly kinds: readonly OutcomeGroup[];
  /** The units whose winner a model voted for, and the judged ones that it voted against. */
  readonly models: readonly (OutcomeGroup & {
    readonly against: { readonly judged: number; readonly wrong: number };
  })[];
  /** The units whose winner carried a flag. */
  readonly flags: readonly OutcomeGroup[];
  readonly flagCosts: readonly FlagCost[];
  /** Newest first. */
  readonly mistakes: readonly WrongUnit[];
  /** What could not be read, in sentences. */
  readonly gaps: readonly string[];
}

/**
 * Each unit with its runs. A child run is left out if its ancestors are not known, or if it was
 * replaced: the merge of the whole then says nothing about its units.
 */
export function subjectsOf(runs: readonly RunRecord[]): readonly UnitWithRuns[] {
  const parents = new Map(runs.flatMap((one) => one.parts.map((part) => [part, one] as const)));
  return runs.flatMap((run) => {
    let root: RunRecord | undefined = run;
    for (let n = 0; root?.parent && n < runs.length; n += 1) root = parents.get(root.run);
    return root ? run.units.map((unit) => ({ unit, run, root })) : [];
  });
}

export function outcomesOf(
  runs: readonly RunRecord[],
  outcomes: readonly UnitOutcome[],
  now: Instant,
): Omit<Outcomes, "gaps"> {
  const votes = outcomes.flatMap(({ unit }) => unit.vote ?? []);
  const agreed = votes.flatMap((vote) => vote.agreed);
  const disagreed = votes.flatMap((vote) => vote.disagreed);
  const p = rightShare({ right: agreed.length, wrong: disagreed.length });
  const groups = (
    names: readonly string[],
    of: (one: UnitOutcome) => readonly string[] | undefined,
  ) =>
    [...new Set(names)].map((name) => {
      const own = outcomes.filter((one) => of(one)?.includes(name));
      return { name, ...countsOf(own, p, now) };
    });
  const against = (name: string) => {
    const own = outcomes.filter((o) => isJudged(o, now) && o.unit.vote?.disagreed.includes(name));
    return { judged: own.length, wrong: own.filter(isWrong).length };
  };
  return {
    runs: runs.length,
    p,
    all: countsOf(outcomes, p, now),
    kinds: groups(unitKindNames, ({ unit }) => unit.kinds).filter(({ units }) => units > 0),
    models: groups([...agreed, ...disagreed].sort(), ({ unit }) => unit.vote?.agreed).map(
      (group) => ({ ...group, against: against(group.name) }),
    ),
    flags: groups(outcomes.flatMap(({ unit }) => unit.flags).sort(), ({ unit }) => unit.flags),
    flagCosts: flagCostsOf(runs, outcomes, now),
    mistakes: outcomes.toSorted((a, b) => (b.mergedAt ?? 0) - (a.mergedAt ?? 0)).flatMap(mistakeOf),
  };
}

function mistakeOf({ unit, run, later, mergedAt }: UnitOutcome): readonly WrongUnit[] {
  const kind = later?.kind ?? unit.correction;
  if (kind === null || mergedAt === null || unit.vote === null) return [];
  const commit = later && { sha: later.by.sha, title: commitTitleOf(later.by) };
  return [{ run: run.run, unit: unit.id, title: unit.title, kind, commit }];
}

// Counts the outcomes of a group of units, and sets the promised errors beside the real ones.

export type UnitOutcome = UnitWithRuns & Fate;

interface Interval {
  readonly low: number;
  readonly high: number;
}

export type OutcomeCounts = Readonly<ReturnType<typeof countsOf>>;

/** Fewer judged units get no verdict. */
export const judgedMin = 10;

const isWrong = ({ unit, later }: UnitOutcome): boolean => (later ?? unit.correction) !== null;

/** Young units are left out even if they are known to be wrong, or the share would be too high. */
const isJudged = ({ mergedAt, isSeen }: UnitOutcome, now: Instant): boolean =>
  mergedAt !== null && isSeen && mergedAt + outcomeWindowMs <= now;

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
export function countsOf(outcomes: readonly UnitOutcome[], p: number, now: Instant) {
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
    /** Of the merged, at any age; each unit is in the first that applies. */
    reverted: merged.filter(({ later }) => later?.kind === "reverted").length,
    fixed: merged.filter(({ later }) => later?.kind === "fixed").length,
    corrected: merged.filter(({ later, unit }) => !later && unit.correction).length,
    /** Of the merged: too young to judge, and not found in the history. The others are judged. */
    tooEarly: merged.length - judged.length - unchecked,
    unchecked,
    judged: judged.length,
    /** Of the judged: the expected number of wrong winners, and the real one. */
    promised,
    wrong,
    /** For the share of wrong ones; null where none is judged. */
    interval,
    verdict: promiseVerdictOf(promised, judged.length, interval),
  } as const;
}

function promiseVerdictOf(promised: number, judged: number, interval: Interval | null) {
  if (!interval || judged < judgedMin) return "too few";
  if (promised / judged < interval.low) return "more than promised";
  return promised / judged > interval.high ? "fewer than promised" : "no clear difference";
}

// What each red flag cost and caught. A flag is costly only on the evidence of units it stopped.

export type FlagCost = ReturnType<typeof flagCostsOf>[number];

/** A flag pays if at least one in this many of its stops is right. */
export const stopsPerCatch = 5;

/** Costly flags first, then by what they stopped and spoiled. */
function flagCostsOf(runs: readonly RunRecord[], outcomes: readonly UnitOutcome[], now: Instant) {
  const spoils = Map.groupBy(
    runs.flatMap(({ spoiled }) => spoiled),
    ({ flag }) => flag,
  );
  const ids = new Set([...spoils.keys(), ...outcomes.flatMap(({ unit }) => unit.stoppedBy)]);
  // A failed try is no red flag.
  ids.delete("check");
  const costs = [...ids].map((flag) => {
    const sum = (key: "samples" | "microUsd" | "tokens"): number =>
      Math.round((spoils.get(flag) ?? []).reduce((total, one) => total + one[key], 0));
    const stopped = outcomes.filter(({ unit }) => unit.stoppedBy.includes(flag));
    const judged = stopped.filter((one) => isJudged(one, now));
    const left = stopped.filter(
      (one) => one.mergedAt === null && one.isSeen && one.root.lastAt + outcomeWindowMs <= now,
    );
    const needless = judged.filter((one) => !isWrong(one)).length;
    const caught = judged.length - needless + left.length;
    return {
      flag,
      /** Samples that it spoiled, and an estimate of their cost. */
      spoiled: sum("samples"),
      microUsd: sum("microUsd"),
      tokens: sum("tokens"),
      /** Units that waited for a person because of it. */
      stopped: stopped.length,
      /** Of those: merged unchanged and never fixed; changed, reverted or left unmerged. */
      needless,
      caught,
      /** `unknown`: it only spoiled samples, and nothing shows whether those were wrong. */
      verdict: stopped.length === 0 ? "unknown" : flagVerdictOf(caught, caught + needless),
      /** The severity in `redFlags` that stops less; null where the flag cannot be lowered. */
      lowerTo: milderSeverityOf(flag, sum("samples") > 0),
    } as const;
  });
  const rank = ({ verdict }: { readonly verdict: string }): number => Number(verdict === "costly");
  return costs.toSorted(
    (a, b) => rank(b) - rank(a) || b.stopped - a.stopped || b.spoiled - a.spoiled,
  );
}

function flagVerdictOf(caught: number, of: number) {
  if (of < judgedMin) return "too few";
  const { low, high } = intervalOf(caught, of);
  return high < 1 / stopsPerCatch ? "costly" : low > 1 / stopsPerCatch ? "useful" : "undecided";
}

function milderSeverityOf(flag: string, spoils: boolean): Switch | null {
  if (!redFlags.some(({ id }) => id === flag)) return null;
  const milder: readonly Switch[] = spoils ? ["warn", "person"] : ["warn"];
  return milder.find((to) => leniencyMistakes({ [flag]: to }).length === 0) ?? null;
}
