// What a language provides so that contracts run as property tests on a repository's code.
import type { Path, Tree } from "../tree.ts";

/** A property-testing library that the sandbox supplies to a job that names it. */
export type Library = "fast-check" | "hypothesis";

/**
 * A program that runs one contract. It reads one JSON object from standard input before it loads
 * any of the repository's code: the contract, with `call` and each string's `ranges` filled in,
 * and `key`, `seed`, `inputsMax`, `shrinks` and `module`. It writes lines `KEY ["kind", …]` to
 * descriptor 3:
 *
 * - `library`, name and version: once everything is loaded.
 * - `input`, the text of a call: before its `requires` are evaluated.
 * - `call`: they were met. `gave`, a text: the call has ended.
 * - `checked`: the contract demanded something of it, and that held. `skipped`: it demanded nothing.
 * - `failed`, the line that was broken. Shrinking follows, so the last failure is the smallest.
 * - `done`, or `not run` with a cause and sentences.
 */
export interface PropertyRunner {
  /** Used where the repository has no copy of its own. */
  readonly library: Library;
  /** The program, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** A constant: the shell words that start it. */
  readonly program: string;
  /** What the program needs to import a file. */
  module(path: Path, tree: Tree): Readonly<Record<string, string>>;
}
