// What an election has come to, as the journal records it.
import type { Brief } from "../brief/brief.ts";
import type { Edit } from "../patch/edit.ts";
import type { BlockedElection, Patch } from "./election.ts";
import type {
  ChangedRow,
  Claim,
  Decision,
  Departure,
  Finding,
  Overruling,
  Surprise,
} from "./examination.ts";

export type { ChangedRow, Departure };

export type BriefOutcome =
  /** `index`: its place among the usable proposals of its round. */
  | {
      readonly kind: "elected";
      readonly brief: Brief;
      readonly round: number;
      readonly index: number;
    }
  | BlockedElection;

export type UnitOutcome =
  | { readonly kind: "elected"; readonly won: Winner }
  | BlockedElection
  /** Only in journals of earlier releases: the unit was no longer needed. */
  | { readonly kind: "skipped"; readonly cause: string };

/** How the versions of a unit's code stood when they were last counted. */
export interface Count {
  /** Samples of code, spoiled ones included. */
  readonly samples: number;
  /** The key of the best version, even if that is out; null before any is judged. */
  readonly leader: string | null;
  readonly versions: readonly CountedVersion[];
  /** What ballots refused, a line each. */
  readonly faults: readonly string[];
}

interface CountedVersion {
  readonly key: string;
  /** The same for versions that behave alike; null where it is out. */
  readonly class: string | null;
  /** Those of its whole class. */
  readonly votes: number;
  /** The first thing that ballots refused in it. */
  readonly fault?: string;
}

export const emptyCount: Count = {
  samples: 0,
  leader: null,
  versions: [],
  faults: [],
};

/** A call on which versions differ and the ballots accept each: the issue leaves it open. */
export interface OpenResult {
  readonly input: string;
  readonly chosen: string;
  readonly others: readonly string[];
  readonly setup?: readonly string[];
}

export interface Behaviour {
  readonly changed: readonly ChangedRow[];
  /** Inputs that were tried and give the same as today. */
  readonly unchanged: number;
  /** What was refused in other versions and is right in this one; a line for each reason. */
  readonly caught: readonly string[];
  /** Objections to the winner that are about no changed row; a line each. */
  readonly objections: readonly string[];
  readonly open?: readonly OpenResult[];
}

/** What a winner takes over from its patch. */
type FromPatch = Pick<Patch, "key" | "diff" | "withheld" | "generation" | "flagged" | "docs"> &
  Pick<Patch, "summary" | "choices" | "limitations" | "lifted" | "stated" | "outdated"> &
  Pick<Patch, "breaks" | "mendsBreak">;

export interface Winner extends Behaviour, FromPatch {
  readonly code: readonly Edit[];
  readonly tests: readonly Edit[];
  /** Names of the new tests, which every verification demands. */
  readonly cases: readonly string[];
  /** New tests that the runner skips here, as for a missing package. */
  readonly skipped?: readonly string[];
  /** Present if it answers remarks of reviewers. */
  readonly notes?: { readonly code: Patch["notes"]; readonly tests: Patch["notes"] };
  /** Changed lines of code. */
  readonly lines: number;
  /** Approvals since the last ordinary fault, and objections since one was last corrected. */
  readonly votes: number;
  readonly runnerUp: number;
  /** Samples of code that were drawn, and how many texts were among them. */
  readonly samples: number;
  readonly versions: number;
  /** By the index of their model: solutions that did as well as the one taken, and worse ones. */
  readonly agreed: readonly number[];
  readonly disagreed: readonly number[];
  readonly repaired: boolean;
  /** An example of the brief gives another result than the brief says. */
  readonly departs: boolean;
  readonly departures?: readonly Departure[];
  /** As in `Observation`. */
  readonly unreached?: readonly string[];
  /** As in `Comparison`. */
  readonly reachedPercent?: number;
  /**
   * It was only read by ballots: no test fails without it or, lacking tests, no script shows it.
   */
  readonly read: boolean;
  /** Flags that ask for a person at the gate, and those that are only shown. */
  readonly flags: readonly string[];
  readonly warned: readonly string[];
  /** The files with changes that no judging agent was shown. Absent without any. */
  readonly unread?: readonly string[];
  /** Absent where nobody examined it. Its votes are then solutions that behaved alike. */
  readonly examined?: {
    /** A revision runs the calls of the blocking ones again. */
    readonly findings: readonly Finding[];
    /** False where no agent gave a usable examination. */
    readonly isComplete: boolean;
    /** False for a small fix on which all agreed. Its votes are then its solutions. */
    readonly isVotedOn: boolean;
    readonly surprises?: readonly Surprise[];
    /** What the voter did as a user, the most typical task first. */
    readonly tasks?: readonly Claim[];
    /** The scene that takes the pull request's pictures. */
    readonly pictured?: string;
    /** An examiner or a voter has played a scene. */
    readonly usedPage?: true;
    readonly decisions: readonly Decision[];
    readonly overruled?: readonly Overruling[];
    readonly probes: readonly string[];
  };
}

/** The flags of a winner with a known fault: it breaks a call, or misses the issue. */
export const [regressionFlag, unmetFlag] = ["regression", "unmet"] as const;

/** The flag of a winner whose vote reached `vote.votesMax` before it had its approvals. */
export const unsettledFlag = "unsettled";

/** The flag of a winner with changed lines that no examiner or voter was shown. */
export const unreadFlag = "unread";

export const hasLostVote = ({ flags }: Winner): boolean =>
  [regressionFlag, unmetFlag, unsettledFlag].some((id) => flags.includes(id));
