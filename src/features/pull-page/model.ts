// What the page of a pull request shows. It is read when an agent begins, and never stored.
import type { Check } from "../../core/ci/ci-passed-or-failed.ts";
import type { Sha } from "../../core/kernel.ts";

export interface PullPage {
  readonly number: number;
  readonly threads: readonly OpenThread[];
  readonly checks: readonly ShownCheck[];
  /** Present if the merge queue has removed it. `checks`: those that failed there. */
  readonly queue?: { readonly because: string; readonly checks: readonly ShownCheck[] };
}

export interface ShownCheck extends Check {
  /** Each as `path:line: message`. */
  readonly annotations?: readonly string[];
}

/** A review thread that nobody has resolved. All texts are sanitized and redacted. */
export interface OpenThread {
  /** The id of its first comment. */
  readonly id: number;
  readonly path: string;
  /** Null for a whole file, or if the line has changed since. */
  readonly line: number | null;
  readonly isOutdated: boolean;
  readonly hunk: string;
  /** The words of a `stranger`, who has no write access, are left out. */
  readonly posts: readonly {
    readonly by: string;
    readonly author: "quorum" | "writer" | "bot" | "stranger";
    readonly text: string;
  }[];
}

/** The parts of the page that no other method of `Repository` reads. */
export interface PagePort {
  openThreads(pull: number): Promise<readonly OpenThread[]>;
  annotations(checkRun: number): Promise<readonly string[]>;
  /** The latest removal from the merge queue, with the commit that the queue had tested. */
  removal(pull: number): Promise<{ readonly because: string; readonly tested: Sha | null } | null>;
}
