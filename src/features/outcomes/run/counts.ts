// The outcomes of one repository's units, by kind, model and flag (docs/monitoring.md#outcomes).
import type { Instant } from "../../../core/kernel.ts";
import type { RunId } from "../../../core/run/names.ts";
import { rightShare } from "../../../core/election/worth.ts";
import { countsOf, isJudged, isWrong, type Counts, type Outcome } from "./outcome-counts.ts";
import { titleOf, type Subject } from "./fate.ts";
import { flagCostsOf, type FlagCost } from "./flag-costs.ts";
import { kindNames } from "./kinds.ts";
import type { Correction, RunRecord } from "./record.ts";

export type Group = Counts & { readonly name: string };

/** A merged unit that was wrong, and how that is known. */
export interface Mistake {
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
  readonly all: Counts;
  readonly kinds: readonly Group[];
  /** The units whose winner a model voted for, and the judged ones that it voted against. */
  readonly models: readonly (Group & {
    readonly against: { readonly judged: number; readonly wrong: number };
  })[];
  /** The units whose winner carried a flag. */
  readonly flags: readonly Group[];
  readonly flagCosts: readonly FlagCost[];
  /** Newest first. */
  readonly mistakes: readonly Mistake[];
  /** What could not be read, in sentences. */
  readonly gaps: readonly string[];
}

/**
 * Each unit with its runs. A child run is left out if its ancestors are not known, or if it was
 * replaced: the merge of the whole then says nothing about its units.
 */
export function subjectsOf(runs: readonly RunRecord[]): readonly Subject[] {
  const parents = new Map(runs.flatMap((one) => one.parts.map((part) => [part, one] as const)));
  return runs.flatMap((run) => {
    let root: RunRecord | undefined = run;
    for (let n = 0; root?.parent && n < runs.length; n += 1) root = parents.get(root.run);
    return root ? run.units.map((unit) => ({ unit, run, root })) : [];
  });
}

export function outcomesOf(
  runs: readonly RunRecord[],
  outcomes: readonly Outcome[],
  now: Instant,
): Omit<Outcomes, "gaps"> {
  const votes = outcomes.flatMap(({ unit }) => unit.vote ?? []);
  const agreed = votes.flatMap((vote) => vote.agreed);
  const disagreed = votes.flatMap((vote) => vote.disagreed);
  const p = rightShare({ right: agreed.length, wrong: disagreed.length });
  const groups = (names: readonly string[], of: (one: Outcome) => readonly string[] | undefined) =>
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
    kinds: groups(kindNames, ({ unit }) => unit.kinds).filter(({ units }) => units > 0),
    models: groups([...agreed, ...disagreed].sort(), ({ unit }) => unit.vote?.agreed).map(
      (group) => ({ ...group, against: against(group.name) }),
    ),
    flags: groups(outcomes.flatMap(({ unit }) => unit.flags).sort(), ({ unit }) => unit.flags),
    flagCosts: flagCostsOf(runs, outcomes, now),
    mistakes: outcomes.toSorted((a, b) => (b.mergedAt ?? 0) - (a.mergedAt ?? 0)).flatMap(mistakeOf),
  };
}

function mistakeOf({ unit, run, later, mergedAt }: Outcome): readonly Mistake[] {
  const kind = later?.kind ?? unit.correction;
  if (kind === null || mergedAt === null || unit.vote === null) return [];
  const commit = later && { sha: later.by.sha, title: titleOf(later.by) };
  return [{ run: run.run, unit: unit.id, title: unit.title, kind, commit }];
}
