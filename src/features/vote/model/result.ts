// The result of a vote among patches. It is plain data, which `quorum vote --json` prints.
import type { ProbeFailure } from "../../../core/comparison/given-probe.ts";
import type { Edit } from "../../../core/patch/edit.ts";
import type { CheckDecision, Fix } from "../../check/model.ts";

export interface RankedCandidate {
  /** As it was given. */
  readonly name: string;
  /**
   * `equal`: it has the winner's code or, without a model, its results. `open`: it could still win.
   * `behind`: it would do, but another is better. `left out`: it does not apply or build.
   */
  readonly standing: "winner" | "equal" | "open" | "behind" | "refused" | "left out";
  /** Why it is left out or behind, or what it was shown to get wrong. A winner may have faults. */
  readonly reasons: readonly string[];
  /** The ids of its red flags. */
  readonly flags: readonly string[];
  /** How many it changes, without its tests. Absent if it is left out. */
  readonly lines?: number;
}

/** A call or a test, with what each version makes of it. */
export interface VoteRow {
  /** What it shows, in the words of an agent. */
  readonly says?: string;
  /** The lines that must run before the call. */
  readonly setup: readonly string[];
  readonly call: string;
  readonly today: string;
  /** The result with the offered corrections, if no candidate has it. */
  readonly corrected?: string;
  /** In the order of the candidates; null for one that is left out, or has no steady result. */
  readonly results: readonly ({ readonly text: string; readonly isWrong: boolean } | null)[];
}

/** The best candidate with improvements, all of which were tried like a candidate. */
export interface Offer extends Fix {
  /** The name of the candidate. */
  readonly on: string;
  /** The candidates whose tests are added, in a vote without a model. */
  readonly testsOf: readonly string[];
}

export interface VoteResult {
  readonly verdict: "elected" | "refused" | "undecided";
  /** The name of a candidate. */
  readonly winner: string | null;
  /** Why there is no winner. */
  readonly because: string | null;
  /** Why the examiner took the best candidate. */
  readonly why?: string;
  /** Those of the offer, or else of the winner. Absent without a model. */
  readonly decisions?: readonly CheckDecision[];
  /** The most telling point on which the best candidates differ, and that a person can decide. */
  readonly question: string | null;
  /** In the order in which they were given. */
  readonly candidates: readonly RankedCandidate[];
  /** The few that tell the candidates apart. */
  readonly rows: readonly VoteRow[];
  /** Absent if no candidate was compared. */
  readonly evidence?: {
    /** The existing tests that ran and pass on the best candidate. */
    readonly tests: number;
    /** Whether a model examined the candidates. */
    readonly isJudged: boolean;
  };
  readonly offer: Offer | null;
  /** Absent unless `--probe` names one that does not run. */
  readonly probeFailure?: ProbeFailure;
  /** What limits this result. */
  readonly notes: readonly string[];
}

export interface OfferedCommit {
  readonly message: string;
  readonly edits: readonly Edit[];
}

export interface HeldVote {
  readonly result: VoteResult;
  /** Those of the result's offer, on top of its candidate. */
  readonly commits?: readonly OfferedCommit[];
}

export const allRefused = "Every candidate is refused or left out.";

export const undecided = (because: string): VoteResult => ({
  verdict: "undecided",
  winner: null,
  because,
  question: null,
  candidates: [],
  rows: [],
  offer: null,
  notes: [],
});

/** A candidate that was not read whole may be the best, so it cannot lose. */
export function withUnread(result: VoteResult, unread: readonly string[]): VoteResult {
  const isAtTop = ({ standing }: RankedCandidate) => standing === "winner" || standing === "equal";
  const lost = result.candidates.filter((one) => unread.includes(one.name) && !isAtTop(one));
  if (lost.length === 0 || result.verdict === "undecided") return result;
  const names = lost.map(({ name }) => name).join(" and ");
  const rest = result.winner ? ` Of the others, ${result.winner} is the best.` : "";
  return {
    ...result,
    verdict: "undecided",
    winner: null,
    because: `${names} could not be read whole, and may be right. Repair or omit that.${rest}`,
    candidates: result.candidates.map((one) => (isAtTop(one) ? { ...one, standing: "open" } : one)),
  };
}
