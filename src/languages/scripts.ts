// What each language provides so that scripts can run on a repository's code.
import type { Tree } from "../core/tree.ts";
import type { ProbeJob } from "./variation.ts";

export interface Harness {
  readonly language: string;
  /** For the prompt, in at most 130 tokens: where the script lives, how to import, how to show. */
  readonly instructions: string;
  /** The import line of the instructions alone. */
  readonly setupExample: string;
  /** What the sandbox runs. The script is only ever a file: the command is a constant. */
  job(tree: Tree, script: string): ProbeJob;
  /** A script that shows each expression, labelled with its text; a bad one fails only its row. */
  scriptOf(setup: string, calls: readonly string[]): string;
}

/** Starts each line of the protocol: `input`, `ms`, `result` or `end`, then a JSON string. */
export const mark = "@@quorum-row ";
export const rowsMax = 60;
export const timedOut = "did not end in time";
export const crashed = "crashed the process";
