// A result that can be delivered, and how strong its evidence is.
import type { Winner } from "../election/outcome.ts";
import type { Sha } from "../kernel.ts";

/**
 * From the strongest to the weakest.
 * - verified: it has been through the vote, and passed the verification
 * - elected: it has been through the vote, which may have left faults
 * - tried: it is a solution, so it got through its try
 * - refuted: a later check found a fault in a solution or a winner
 * - untried: it was written beside the brief, or its try was left to the next agent
 * - refused: it is an answer that failed its try, or the code of one whose tests a red flag
 *   refused. What a red flag refused is no result.
 */
export const evidences = ["verified", "elected", "tried", "refuted", "untried", "refused"] as const;

export type Evidence = (typeof evidences)[number];

export interface BestResult extends Pick<
  Winner,
  "key" | "code" | "tests" | "summary" | "flags" | "flagged"
> {
  readonly evidence: Evidence;
  /** The commit that it was written or verified on. */
  readonly onto: Sha;
  /** What a check has found against it. */
  readonly fault?: string;
}
