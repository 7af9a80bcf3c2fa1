// All that examiners and voters need to know of the work before them. A run makes one for each of
// its units, and a vote or a check for other people's patches.
import type { Example, Requirement } from "../../../core/brief/brief.ts";
import type { Patch, Review, Solution, Suite, SuiteRun } from "../../../core/election/election.ts";
import type { ChangedRow, Decision, Examination } from "../../../core/election/examination.ts";
import type { Syntax } from "../../../core/patch/syntax-port.ts";
import type { Section } from "../../../core/prompts/question.ts";
import type { Tree } from "../../../core/tree.ts";
import type { DecisionAnswer } from "../../../core/decisions/model.ts";
import type { Prober } from "./probe-tool.ts";

export interface ExaminedWork {
  /** Today's code. */
  readonly tree: Tree;
  readonly syntax: Syntax;
  /** The words that a claim may quote. */
  readonly demands: string;
  readonly hasShell: boolean;
  /** Whether an examiner that has run no probe is reminded. */
  readonly needsProbe: boolean;
  /** What is asked for, and then the versions. */
  sections(versions: readonly Solution[]): readonly Section[];
  /** @param versions their paths choose the language of probes. */
  openProber(versions: readonly Patch[]): Prober;
  /** Runs an author's tests on this code. It or its result is null where none can run. */
  readonly runTests:
    ((suite: Suite, code: Tree) => Promise<Pick<SuiteRun, "failed" | "skipped"> | null>) | null;
  readonly brief?: {
    readonly requirements: readonly Requirement[];
    /** Those that still bind. */
    readonly examples: readonly Example[];
  };
  /** Present where agents can use the application in a browser. */
  readonly page?: {
    /** @param mayPicture false for a voter who only checks a correction. */
    sections(review: Review, mayPicture?: boolean): readonly Section[];
    /** Whether its author must leave a scene whose pictures a pull request can show. */
    owesPictures(review: Review): boolean;
  };
  /** What people have seen of the patch, and what they answered. */
  readonly shown?: {
    readonly decisions: readonly Decision[];
    readonly examined:
      | Pick<Examination, "probes" | "findings" | "surprises" | "tasks" | "pictured" | "usedPage">
      | undefined;
    readonly changed: readonly ChangedRow[];
    /** A pull request lists the points of the plan already. */
    readonly isPublished?: boolean;
    readonly answers: readonly DecisionAnswer[];
  };
}

/** One agent's review of that work: what it is asked to do, and the probes that it has run. */
export interface ReviewSession extends ExaminedWork {
  readonly task: Review;
  readonly prober: Prober;
}
