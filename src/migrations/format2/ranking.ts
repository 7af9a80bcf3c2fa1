// Which versions behaved alike in format 2, which were out, and which was the best.
import type { Patch, Solution } from "../../core/election/election.ts";
import { isRefused, type ResultFinding, type RuledFinding, type Ruling } from "./findings.ts";
import { lintWarning } from "./record.ts";

export interface Candidate {
  readonly patch: Solution;
  /** Samples that wrote this text. */
  readonly authors: number;
  readonly findings: readonly RuledFinding[];
  readonly refused: readonly RuledFinding[];
  /**
   * Null where it is out. A version that is refused only for single results yields to every one
   * that is not, and still confirms the rest of their behaviour.
   */
  readonly class: string | null;
}

/**
 * The findings that put a version out: a correct test that fails, or a result that misses the
 * issue. Misses in agents' scripts count as edge cases and are forgiven, as long as the version
 * gives twice as many results that the issue asks for.
 */
export function disqualifyingFindings(own: readonly RuledFinding[]): readonly RuledFinding[] {
  const times = (verdict: RuledFinding["verdict"]) =>
    resultsIn(own).filter((one) => one.verdict === verdict).length;
  const isEdge = (one: RuledFinding): boolean =>
    one.kind === "result" && one.script > 0 && times("asked") >= 2 * times("misses");
  return own.filter((one) =>
    one.kind === "case" ? isRefused(one) : one.verdict === "misses" && !isEdge(one),
  );
}

const findingsOn = (key: string, all: readonly RuledFinding[]): readonly RuledFinding[] =>
  all.filter(({ versions }) => versions.includes(key));

/** The findings that are results of scripts. */
export const resultsIn = (findings: readonly RuledFinding[]): readonly (ResultFinding & Ruling)[] =>
  findings.filter((one) => one.kind === "result");

/**
 * The rows that divide the vote: their accepted results differ, and at most one can be right. A row
 * does not divide if the ballots call its results equally good, or if one of them prevails.
 */
export function dividingRows(
  findings: readonly RuledFinding[],
): readonly (readonly (ResultFinding & Ruling)[])[] {
  const keys = new Set(findings.flatMap(({ versions }) => versions));
  const out = [...keys].filter(
    (key) => disqualifyingFindings(findingsOn(key, findings)).length > 0,
  );
  const accepted = resultsIn(findings).filter(
    (one) => !isRefused(one) && one.versions.some((key) => !out.includes(key)),
  );
  return [...Map.groupBy(accepted, ({ row }) => row).values()].filter(
    (row) => row.length > 1 && row.some((one) => one.verdict === "asked" && !one.prevails),
  );
}

/**
 * Marks the results that prevail. They do only if the ballots ask for just one result in every
 * dividing row, and one version gives all of those: half a solution must not win without a vote.
 */
export function markPrevailingResults(findings: readonly RuledFinding[]): readonly RuledFinding[] {
  const preferred = dividingRows(findings).map((row) =>
    row.filter((one) => one.verdict !== "fine"),
  );
  const all: readonly RuledFinding[] = preferred.flat();
  const isClear = all.length === preferred.length && all.every((one) => one.objections === 0);
  const isComplete = (key: string): boolean =>
    all.every(({ versions }) => versions.includes(key)) &&
    disqualifyingFindings(findingsOn(key, findings)).length === 0;
  if (!isClear || !all[0]?.versions.some(isComplete)) return findings;
  return findings.map((one) => (all.includes(one) ? { ...one, prevails: true } : one));
}

/** @param patches one for each sample, in their order. @returns one candidate for each text. */
export function candidatesOf(
  patches: readonly Patch[],
  ruled: readonly RuledFinding[],
): readonly Candidate[] {
  const dividing = dividingRows(ruled).flat();
  return distinctPatches(patches).map((patch) => {
    const findings = findingsOn(patch.key, ruled);
    const column = dividing.filter((one) => findings.includes(one)).map(({ id }) => id);
    // Different proofs of the same theorems behave alike.
    column.push(...(patch.proves ?? []));
    return {
      patch,
      authors: patches.filter(({ key }) => key === patch.key).length,
      findings,
      refused: findings.filter(isRefused),
      class: disqualifyingFindings(findings).length > 0 ? null : `[${column.join()}]`,
    };
  });
}

/** Of patches with one key, the first. */
export const distinctPatches = <P extends Patch>(patches: readonly P[]): readonly P[] =>
  patches.filter(({ key }, i) => patches.findIndex((one) => one.key === key) === i);

/** Behind every place that ballots give. */
const unplaced = 1000;

/**
 * The candidate with the fewest refused results and then the most that prevail; then the one with
 * the fewest side effects that another avoids, objections, unasked choices, red flags and missing
 * documentation; then one that ballots have read, and whose code they like best; then one that
 * changes every file that most of them change; then one that the linter accepts and whose examples
 * ran; then the one whose results most others share, that most wrote, and that is smallest.
 */
export function bestOf(
  candidates: readonly Candidate[],
  { putsFaultsFirst }: { readonly putsFaultsFirst?: boolean },
): Candidate | undefined {
  const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
  const authors = (of: (one: Candidate) => boolean): number =>
    sum(candidates.filter(of).map((one) => one.authors));
  const changes = ({ patch }: Candidate, path: string): boolean =>
    patch.edits.some((edit) => edit.path === path);
  const paths = new Set(candidates.flatMap(({ patch }) => patch.edits.map(({ path }) => path)));
  const usual = [...paths].filter(
    (path) => 2 * authors((one) => changes(one, path)) > authors(() => true),
  );
  const unchangedRows = new Set(
    candidates
      .flatMap((one) => (one.class === null ? [] : resultsIn(one.findings)))
      .flatMap((one) => (one.result === one.today && !isRefused(one) ? one.row : [])),
  );
  const rank = (one: Candidate): readonly number[] => [
    one.class === null ? 1 : 0,
    putsFaultsFirst ? one.refused.length : 0,
    -one.findings.filter(({ prevails }) => prevails).length,
    one.refused.length,
    resultsIn(one.findings).filter(
      ({ isSideEffect, row }) => isSideEffect && unchangedRows.has(row),
    ).length,
    sum(one.findings.map(({ objections }) => objections)),
    one.findings.filter(({ kind, choice }) => choice && kind !== "case").length,
    one.patch.flags.length,
    (one.patch.docs?.lacks.length ?? 0) + (one.patch.docs?.wrong?.length ?? 0),
    one.findings.some(({ kind, unread }) => kind === "version" && unread) ? 1 : 0,
    (putsFaultsFirst && one.findings.find(({ place }) => place)?.place) || unplaced,
    usual.filter((path) => !changes(one, path)).length,
    one.patch.warned.includes(lintWarning) ? 1 : 0,
    one.patch.docs?.unrun ?? 0,
    -sum(resultsIn(one.findings).map((result) => authors((c) => c.findings.includes(result)))),
    -one.authors,
    one.patch.lines,
  ];
  return candidates
    .map((candidate) => ({ candidate, rank: rank(candidate) }))
    .toSorted((a, b) => a.rank.map((n, i) => n - (b.rank[i] ?? 0)).find((n) => n !== 0) ?? 0)[0]
    ?.candidate;
}
