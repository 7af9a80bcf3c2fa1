// A series of commits, each of which takes some numbers of a patch.
import type { Sha } from "../../kernel.ts";
import type { Change } from "../../tree.ts";
import type { NumberedPatch, Selection } from "./numbered-patch.ts";

/** What the editor aims at, and what a commit or an undivided patch may have. */
export const [commitLines, commitLinesMax] = [300, 400];

/** From the first to the last number. */
export type Range = readonly [number, number];

/** Journals store it. */
export interface PlannedCommit {
  readonly subject: string;
  readonly body: string;
  readonly lines: readonly Range[];
}

/** Journals store it. */
export interface Series {
  /** The commit on which its steps were tested; null for the stack of a unit that is ahead. */
  readonly onto: Sha | null;
  /** The digest of the lines that its numbers mean. */
  readonly digest: string;
  /** None where the patch stays one commit. */
  readonly commits: readonly PlannedCommit[];
  /** Why a large patch stays one commit. */
  readonly because?: string;
  /** That cause is a bug in Quorum. */
  readonly isBug?: true;
}

/** The tree after a commit. */
export interface Step {
  /** Against the base. */
  readonly changes: readonly Change[];
  /** The files that have changed since the last commit that passed. */
  readonly added: readonly string[];
  /** How many steps share the time for tests. */
  readonly of: number;
}

/** Says why a step is no good commit; null if it is. */
export type TestStep = (step: Step) => Promise<string | null>;

/** The editor's work. */
export interface Editing {
  readonly unit: number;
  readonly patch: NumberedPatch;
  readonly test: TestStep;
  /** Once this is so, no step is tested any more. */
  readonly isLate: () => boolean;
}

/** The first commit that names a line gets it, and the last one gets all that none names. */
function commitOf(commits: readonly PlannedCommit[], number: number): number {
  const at = commits.findIndex(({ lines }) => lines.some(([a, b]) => a <= number && number <= b));
  return at < 0 ? commits.length - 1 : at;
}

export const linesOfCommit =
  (commits: readonly PlannedCommit[], at: number): Selection =>
  (number) =>
    commitOf(commits, number) === at;

export const linesUpToCommit =
  (commits: readonly PlannedCommit[], at: number): Selection =>
  (number) =>
    commitOf(commits, number) <= at;

/**
 * Joins each commit that cannot stand alone with the next one. The larger gives the subject.
 * @param sizes the changed lines of each commit.
 */
export function joinCommits(
  commits: readonly PlannedCommit[],
  sizes: readonly number[],
  standsAlone: (at: number) => boolean,
): readonly PlannedCommit[] {
  const joined: PlannedCommit[] = [];
  let from = 0;
  for (const at of commits.keys()) {
    if (at < commits.length - 1 && !standsAlone(at)) continue;
    const [parts, own] = [commits.slice(from, at + 1), sizes.slice(from, at + 1)];
    const main = parts[own.indexOf(Math.max(...own))];
    const others = parts.filter((one) => one !== main).map(({ subject }) => `${subject}.`);
    const body = [main?.body ?? "", ...others].join(" ").trim();
    joined.push({ subject: main?.subject ?? "", body, lines: parts.flatMap(({ lines }) => lines) });
    from = at + 1;
  }
  return joined;
}
