// What a run remembers of the gate that it posted last on a pull request, so that it posts a
// verdict only if that says something new. Journals store these words.
import type { Sha } from "../kernel.ts";

/** As on a check run. `pending`: it waits, and asks nothing of anybody. */
export type GateConclusion = "success" | "failure" | "action_required" | "pending" | "cancelled";

/**
 * What a verdict waits for first.
 * - waiting: for the sandbox, CI or more work
 * - unapproved: for a person to let CI start
 * - opposed: for a review that requests changes, or a request that is unmet
 * - unreviewed: for an approval
 */
export type Standing = "failed" | "waiting" | "unapproved" | "opposed" | "unreviewed" | "passed";

/** GitHub may show any verdict, as after a lost response. It equals none, so the next is posted. */
type Unknown = "unknown";

export interface UnitGate {
  readonly head: Sha;
  readonly conclusion: GateConclusion | Unknown;
  /** With `action_required`: the digest of what it asks of people. */
  readonly asks?: string;
}

export interface FinalGate {
  readonly head: Sha;
  readonly standing: Standing | Unknown;
  /** The digest of what people have done that the description tells; absent if there is nothing. */
  readonly changes?: string;
}

/** What a unit's posted gate says of this commit; null if it is about another, or there is none. */
export const conclusionOn = (gate: UnitGate | null | undefined, head: Sha | undefined) =>
  gate && gate.head === head ? gate.conclusion : null;

export const isSameGate = (one: FinalGate, posted: FinalGate | null | undefined): boolean =>
  one.head === posted?.head && one.standing === posted.standing && one.changes === posted.changes;
