// What journals up to format 3 store about the verification of a whole program.
import type { Unit } from "../../core/brief/brief.ts";
import type { Suite } from "../../core/election/election.ts";

/** The purpose of a unit that verified or finished the program. */
export type Duty =
  | { readonly kind: "conformance" | "readme" | "refactoring" | "threshold" }
  /** Names of the conformance tests that must pass. */
  | { readonly kind: "fix"; readonly cases: readonly string[] }
  /** The repeated or unused declarations, as `path#symbol`. */
  | { readonly kind: "cleanup"; readonly refs: readonly string[] };

/** What the run branch showed, besides test results. */
export interface Survey {
  readonly readings: readonly { readonly value: number | null }[];
  /** What is wrong with the README's examples. */
  readonly readme: readonly string[];
  readonly leftovers: readonly {
    readonly kind: "repeated" | "unused" | "tested";
    readonly refs: readonly string[];
  }[];
}

/** A failing case with the ballots' reason. */
interface JudgedCase {
  readonly name: string;
  readonly why: string;
}

/** The outcome of an election of the conformance unit. */
export interface Round {
  readonly kind: "round";
  /** By batch; null where no author wrote usable tests. */
  readonly suites: readonly (Suite | null)[];
  /** By measured requirement; empty where no author wrote a usable script. */
  readonly scripts: readonly string[];
  /** The code is wrong. */
  readonly upheld: readonly JudgedCase[];
  /** The test was wrong, and was corrected or removed. */
  readonly rejected: readonly JudgedCase[];
  readonly survey: Survey;
  readonly refactorings: readonly Unit[];
  /** Why a batch could not be finished. */
  readonly stuck: readonly string[];
}
