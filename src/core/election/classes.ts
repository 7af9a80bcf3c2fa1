// Versions as votes: which of them behave alike, which are out, and which is the best of a class.
import type { Patch } from "./election.ts";
import type { ResultFinding } from "./findings.ts";
import { isRefused, type Ruled, type Ruling } from "./rulings.ts";

export interface Candidate {
  readonly patch: Patch;
  /** Samples that wrote this text. */
  readonly authors: number;
  readonly findings: readonly Ruled[];
  readonly refused: readonly Ruled[];
  /**
   * Null where it misses what the issue asks for: it is out. A version whose only faults are
   * regressions yields to every one without, and still confirms the rest of their behaviour.
   */
  readonly class: string | null;
}

/** The findings that are results of scripts. */
export const resultsIn = (findings: readonly Ruled[]): readonly (ResultFinding & Ruling)[] =>
  findings.filter((one) => one.kind === "result");

/**
 * Rows on which accepted results differ, unless the ballots call each of them as good as the
 * others: there, at most one can be right.
 */
export function dividingRows(
  findings: readonly Ruled[],
): readonly (readonly (ResultFinding & Ruling)[])[] {
  const out = findings.flatMap((one) => (one.verdict === "misses" ? one.versions : []));
  const accepted = resultsIn(findings).filter(
    (one) => !isRefused(one) && one.versions.some((key) => !out.includes(key)),
  );
  return [...Map.groupBy(accepted, ({ row }) => row).values()].filter(
    (row) => row.length > 1 && row.some(({ verdict }) => verdict === "asked"),
  );
}

/** @param patches one for each sample, in their order. @returns one candidate for each text. */
export function candidatesOf(
  patches: readonly Patch[],
  ruled: readonly Ruled[],
): readonly Candidate[] {
  const dividing = dividingRows(ruled).flat();
  return distinct(patches).map((patch) => {
    const findings = ruled.filter(({ versions }) => versions.includes(patch.key));
    const column = dividing.filter((one) => findings.includes(one)).map(({ id }) => id);
    return {
      patch,
      authors: patches.filter(({ key }) => key === patch.key).length,
      findings,
      refused: findings.filter(isRefused),
      class: findings.some(({ verdict }) => verdict === "misses") ? null : `[${column.join()}]`,
    };
  });
}

/** Of patches with one key, the first. */
export const distinct = <P extends Patch>(patches: readonly P[]): readonly P[] =>
  patches.filter(({ key }, i) => patches.findIndex((one) => one.key === key) === i);

/**
 * The candidate with the fewest refused results, objections and red flags; then one that changes
 * every file that most of them change; then the one whose results most others share, that most
 * wrote, and that is smallest.
 */
export function bestOf(candidates: readonly Candidate[]): Candidate | undefined {
  const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
  const authors = (of: (one: Candidate) => boolean): number =>
    sum(candidates.filter(of).map((one) => one.authors));
  const changes = ({ patch }: Candidate, path: string): boolean =>
    patch.edits.some((edit) => edit.path === path);
  const paths = new Set(candidates.flatMap(({ patch }) => patch.edits.map(({ path }) => path)));
  const usual = [...paths].filter(
    (path) => 2 * authors((one) => changes(one, path)) > authors(() => true),
  );
  const rank = (one: Candidate): readonly number[] => [
    one.class === null ? 1 : 0,
    one.refused.length,
    sum(one.findings.map(({ objections }) => objections)),
    one.patch.flags.length,
    usual.filter((path) => !changes(one, path)).length,
    -sum(resultsIn(one.findings).map((result) => authors((c) => c.findings.includes(result)))),
    -one.authors,
    one.patch.lines,
  ];
  return candidates
    .map((candidate) => ({ candidate, rank: rank(candidate) }))
    .toSorted((a, b) => a.rank.map((n, i) => n - (b.rank[i] ?? 0)).find((n) => n !== 0) ?? 0)[0]
    ?.candidate;
}
