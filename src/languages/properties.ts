// What a language provides so that contracts run as property tests on a repository's code.
import type { Install } from "./tooling.ts";
import type { Path, Tree } from "../core/tree.ts";

/** A property-testing library that the sandbox supplies to a job that names it. */
export type Library = "fast-check" | "hypothesis";

/**
 * A program that runs one contract. Before it loads any of the repository's code, it reads one run
 * of `contractJob` and a `key` from standard input, as JSON. It writes lines `KEY["kind", …]` to
 * descriptor 3:
 *
 * - `library`, name and version: once everything is loaded.
 * - `input`, the text of a call: before its `requires` are evaluated.
 * - `call`: they were met. `gave`, a text: the call has ended.
 * - `checked`: what the contract demands of it held. `skipped`: it demands nothing.
 * - `failed`, the line that was broken. Shrinking follows, so the last failure is the smallest.
 * - `done`, or `not run` with a cause and sentences.
 */
export interface PropertyRunner {
  /** Used where the repository has no copy of its own. */
  readonly library: Library;
  /** Installs the library outside the tree; absent where it is a dependency of Quorum. */
  readonly install?: Install;
  /** The program, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** The languages whose `programs` folders hold the program. */
  readonly programs?: readonly string[];
  /** A constant: the shell words that start it. */
  readonly program: string;
  /** What the program needs to import a file. */
  module(path: Path, tree: Tree): Readonly<Record<string, string>>;
}
