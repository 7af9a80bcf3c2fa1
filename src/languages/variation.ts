// What a language provides so that a change is compared on inputs that no model wrote.
import type { Path, Tree } from "../core/tree.ts";
import type { SyntaxTree } from "./syntax.ts";
import type { Library } from "./properties.ts";

/** A sandbox job as far as a language decides it. */
export interface ProbeJob {
  readonly tree: Tree;
  readonly command: string;
  readonly library?: Library;
  readonly programs?: readonly string[];
}

export interface Compared {
  readonly base: Tree;
  readonly head: Tree;
  /** The changed source files, with the numbers of their new lines, from 1. */
  readonly lines: ReadonlyMap<Path, readonly number[]>;
}

/** The part of the Syntax port that a language needs. */
export interface Parser {
  languageOf(path: Path): string | null;
  parse(language: string, text: string): SyntaxTree | null;
}

/** Starts each line that a `vary` job prints; JSON follows. */
export const variedMark = "@@quorum-varied ";

export interface Variation {
  /** The job of the tests, which then also prints the calls that they make into the repository. */
  record(tests: ProbeJob, change: Compared, syntax: Parser): ProbeJob;
  /**
   * A job that varies those calls, runs them on both sides for about `limitMs`, and shrinks what
   * differs. It prints `{"calls": 5210}`, and `{"setup": "…", "call": "…", "isExpected": false}`
   * for each difference, as `Harness.scriptOf` takes them. A difference is expected if the change's
   * tests make a call that fails in the same way; null leaves it unjudged.
   * @param tree the head, perhaps with markers of coverage.
   * @param recorded the output of the `record` job, and perhaps of one for the base's tests, whose
   * calls are tried too but expect nothing.
   * @returns null where nothing was recorded.
   */
  vary(
    tree: Tree,
    change: Compared,
    recorded: readonly string[],
    limitMs: number,
    syntax: Parser,
  ): ProbeJob | null;
}
