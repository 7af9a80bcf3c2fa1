// An inspection is an amendment that nobody has demanded. Its corrector may find nothing to change,
// and it neither holds the gate nor halts the run.
import type { Sha } from "../../core/kernel.ts";
import type { Remark } from "../../core/review-comments/prompts.ts";

export type Inspection = (FindingsInspection | MergeInspection) & {
  /** Changes when a person pushes, or has something changed. Each period has few inspections. */
  readonly period: string;
  /** Why no agent settled the doubt. */
  readonly failure?: string;
};

/** Tries what review bots claim. A bot's words are no request, so they are in no round. */
interface FindingsInspection {
  readonly of: "findings";
  readonly findings: readonly Remark[];
  /** The corrector's notes, if it has changed nothing. Otherwise the winner has them. */
  readonly notes?: Readonly<Record<string, string>>;
  /** How many of the findings have their reply. */
  readonly replied: number;
}

/** Looks at a merge of the base branch that is clean, and has passed the sandbox on `head`. */
export interface MergeInspection {
  readonly of: "merge";
  readonly head: Sha;
  /** The diff of what the base branch has changed near the patch. */
  readonly related: string;
}

const numbered = /^(.*\/)?[A-Za-z]?(\d+)[_.-][^/]*(?:\/[^/]+)?$/u;

/** Makes a test of whether one of these files has the folder and leading number of another. */
export function sharesNumberWith(paths: readonly string[]): (other: string) => boolean {
  const numberOf = (path: string) => numbered.exec(path)?.slice(1).join();
  const byNumber = Map.groupBy(paths, numberOf);
  byNumber.delete(undefined);
  return (other) => byNumber.get(numberOf(other))?.some((one) => one !== other) === true;
}
