// What examiners and voters report, after Quorum has run their calls. Journals store it.
import { clipText } from "../text/clip.ts";

/** A call that Quorum has run. */
export interface Call {
  readonly input: string;
  /** The statements that a reader needs before it. */
  readonly setup: readonly string[];
  /** Prints a row with this input, so that it can run again on a later version. */
  readonly script: string;
  readonly result: string;
}

/** One sentence about a patch, with the call that shows it. */
export interface Claim {
  readonly says: string;
  /** Words that occur in the issue; empty without any. */
  readonly quote: string;
  /** Null only where nothing can be run. */
  readonly call: Call | null;
}

/** A fault that is not corrected. */
export interface Objection extends Claim {
  /** The result that its finder expects. */
  readonly should: string;
  /** Today's code gives that result, or at least does not fail like the patch. */
  readonly isRegression: boolean;
}

/** What is known to be wrong with a patch, or was. */
export type Finding =
  /** Quorum has run its call before and after the correction. */
  | (Fault & { readonly status: "corrected" })
  /** An ordinary fault or a regression that is still there. It holds the gate. */
  | (Objection & { readonly status: "blocking" })
  /** A blocking fault that one agent calls a decision or unavoidable. Another must agree. */
  | (Objection & { readonly status: "excused" })
  /** No real user would meet it within a year. It is listed, and buys no work. */
  | (Claim & { readonly status: "rare" })
  /** An agent has marked the result as wrong or doubtful, and no other has judged it. */
  | (Claim & { readonly status: "doubted" })
  /** Today's code gives the same result, so it is no fault of the patch. */
  | (Claim & { readonly status: "old" });

/** What an agent passes to the next one, even if its answer is spoiled. */
export interface Handover {
  /** The results that it has marked, unless its examination accounts for them. */
  readonly marks: readonly Claim[];
  /** The imports and helpers with which its probes have reached the code. */
  readonly setup: string;
}

/** A fault that is corrected. Its call has the result after the correction. */
export interface Fault extends Claim {
  readonly before: string;
  /**
   * Present until a voter has accepted the new result, which Quorum could not compare with the
   * right one: the words for that, or empty if its finder gave none.
   */
  readonly wanted?: string;
  /** No real caller would have met it, so its correction does not restart the count. */
  readonly isRare?: true;
}

/**
 * A change that was asked for, but that today's callers may not expect.
 * `before` is what its call gives today.
 */
export interface Surprise extends Claim {
  readonly before: string;
  /** No real caller relies on today's result, so only the full evidence lists it. */
  readonly isRare?: true;
  /** Its call works only since an earlier issue of the same backlog. */
  readonly isWithinBacklog?: true;
}

/** A point that the issue leaves open. `says` is the reading that the patch takes. */
export interface Decision extends Claim {
  readonly others: readonly string[];
  /** The plan's open point that it settles, with its reading's letter if there is one: `2b`. */
  readonly point?: string;
  /** The place of `says` among the lettered readings; absent: the first. Null if it is a topic. */
  readonly taken?: number | null;
  /** The solutions gave different results, or agents wanted different ones. */
  readonly isDisputed: boolean;
  /** Its call has had another result since people saw it, so `says` may no longer hold. */
  readonly isOutdated?: true;
  /** It is the likely reading of a plan that a person approved. An agent may have doubts. */
  readonly approval?: "holds" | "doubted";
  /** Only a conversion sets it: the release that stored it did not number it. */
  readonly isLast?: true;
  /** In the list of a backlog: the issue that left it open, and its id as a point of that issue. */
  readonly issue?: number;
  readonly id?: string;
}

/** What a patch does to an open point or a rare fault that an earlier issue of its backlog left. */
export interface Overruling {
  readonly id: string;
  /** The later issue's words. Without any, only the result has changed, and the point stays. */
  readonly quote: string;
  /** The code has changed for these words. Otherwise they only confirm the point. */
  readonly isReversed?: true;
  /** What the point's call gives now, if that has changed. */
  readonly result?: string;
  /** An agent has seen that result, and finds the point's sentence still true. */
  readonly stillHolds?: true;
  /** Present if a person had decided the point. */
  readonly answer?: { readonly by: string; readonly says: string };
}

/** What the issues of a backlog have listed, and later ones have changed. Journals store it. */
export interface Outdated {
  readonly points: readonly Overruling[];
  readonly limitations: readonly string[];
}

/** One agent is asked for at most so many. */
export const decisionsMax = 8;

/** In the order of the letters by which people choose them. */
export const readingsOf = ({ says, others, taken = 0 }: Decision): readonly string[] =>
  taken === null ? others : others.toSpliced(taken, 0, says);

/** What the probes and the brief's examples give on a patch, beside today's code and its rivals. */
export interface Comparison {
  readonly changed: readonly ChangedRow[];
  readonly unchanged: number;
  readonly departures: readonly Departure[];
  /** The changed lines that no probe ran, as `path:3-5, 9` for each file. */
  readonly unreached: readonly string[];
  /** The share of the changed lines that ran. Absent where that cannot be observed. */
  readonly reachedPercent?: number;
  /** How many calls give another result in some rival. */
  readonly differences: number;
  /** Rivals that change a result which the patch keeps, or miss an example which it meets. */
  readonly worse: readonly { readonly key: string; readonly line: string }[];
}

/** One agent's work on a patch: the first examination, a vote, or a revision. */
export interface Examination {
  /** The key of the version that it started from. */
  readonly taken: string;
  /** It changed that version's code or tests. */
  readonly isCorrected: boolean;
  /** Those that still block, and all others that this agent has reported. */
  readonly findings: readonly Finding[];
  /** It is a first examination, which has searched the code deeply. */
  readonly isDeep?: true;
  /** In a revision: an assertion or a conflicting edit is gone, though nobody asked. */
  readonly dropsWork?: true;
  /** All that still hold. */
  readonly surprises?: readonly Surprise[];
  /** It claimed a fault whose call showed no correction. */
  readonly hasUnshownFault: boolean;
  /** Calls could have run, and none did. */
  readonly isUncompared?: true;
  /** The findings of earlier agents that it withdraws, because they are no faults, or no longer. */
  readonly lifted?: readonly Claim[];
  /** Of the other versions. Each call has the result of this patch. */
  readonly faultsOfRivals?: readonly Claim[];
  /** The issue's own case, for a person who chooses among the versions. */
  readonly example?: Claim;
  /** All that voters have done as users, the most typical first. */
  readonly tasks?: readonly Claim[];
  /** The scene that takes the pull request's pictures. */
  readonly pictured?: string;
  /** An examiner or a voter has played a scene. */
  readonly usedPage?: true;
  /** All so far, the most doubtful first. */
  readonly decisions: readonly Decision[];
  readonly overruled?: readonly Overruling[];
  readonly probes: readonly string[];
  readonly comparison: Comparison;
}

/** A vote that changes nothing. It approves the patch unless it has an objection. */
export interface Vote {
  readonly kind: "vote";
  /** Its blocking findings, and its rare ones. */
  readonly objections: readonly Objection[];
  readonly rare: readonly Claim[];
  /** The doubts of earlier agents that it has settled. */
  readonly lifted?: readonly Claim[];
  readonly handover?: Handover;
  readonly limitations?: readonly string[];
  /** As in `Solution`, after this voter. */
  readonly unread?: readonly string[];
  /** From an examiner who may not correct the patch. */
  readonly decisions?: readonly Decision[];
  readonly accepted?: readonly (Claim & { readonly kind: "asked" | "harmless" })[];
}

/** A claim in one line, such as "Zero is dropped: `f(0)` gives `[]`". */
export function claimLine({ says, call }: Claim): string {
  if (call === null) return says;
  const [input, result] = [clipText(call.input, 160), clipText(call.result, 120)];
  return `${says.replace(/\.$/u, "")}: \`${input}\` gives \`${result}\``;
}

/** Without the fields of its kind. */
export const bareClaim = ({ says, quote, call }: Claim): Claim => ({ says, quote, call });

/** A claim is known by its call or, without one, by its sentence. */
export const claimKey = ({ call, says }: Claim): string => call?.input ?? says;

export const isSameClaim = (a: Claim, b: Claim): boolean => claimKey(a) === claimKey(b);

export const distinctClaims = <C extends Claim>(claims: readonly C[]): readonly C[] =>
  claims.filter((one, i) => claims.findIndex((other) => isSameClaim(one, other)) === i);

/** Each of the claims once, unless it is among the others. */
export const withoutClaims = <C extends Claim>(claims: readonly C[], others: readonly Claim[]) =>
  distinctClaims(claims).filter((one) => !others.some((other) => isSameClaim(one, other)));

/** An input whose result the winner changes. */
export interface ChangedRow {
  readonly input: string;
  readonly today: string;
  readonly after: string;
  /**
   * `asked` by the issue, or `also` changed and accepted. Some ballots objected to a `doubted`
   * result, and most to a `refused` one; only migrated winners have such rows.
   */
  readonly kind: "asked" | "also" | "doubted" | "refused";
  /** The objection, for `doubted` and `refused`. */
  readonly why: string;
  /** It looks like a break, but uses an option that the patch brings, and today's code ignores. */
  readonly isNew?: true;
  /** The statements of its script that the call relies on; absent where it needs none. */
  readonly setup?: readonly string[];
}

/** An example of the brief for which a version gives another result. */
export interface Departure {
  readonly call: string;
  readonly today: string;
  readonly result: string;
  /** Empty where the brief says that the result stays. */
  readonly expected: string;
  /** A ballot objected to the result. */
  readonly isDoubted?: true;
}
