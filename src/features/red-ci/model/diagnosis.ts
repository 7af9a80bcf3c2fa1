// Who can cure a check that fails or waits. An agent says that, and fixed rules act on it.
import type { Check, UnreadChecks } from "../../../core/ci/ci-passed-or-failed.ts";
import { digest, type Sha } from "../../../core/kernel.ts";

/** `wording` is the title or description. `other check`: it only reports that another failed. */
export const cures = [
  "code",
  "commit message",
  "wording",
  "person",
  "second try",
  "newer base",
  "other check",
  "time",
] as const;
export type Cure = (typeof cures)[number];

export interface Diagnosis {
  /** The `keyOfCheck` of what was read. */
  readonly of: string;
  readonly check: string;
  readonly cure: Cure;
  /** What a person can do, in an agent's words; empty if none has said. */
  readonly step: string;
  /** For `wording`, in the agent's words, which are not safe to show. */
  readonly title?: string;
  readonly sections?: readonly { readonly heading: string; readonly text: string }[];
  readonly dropsBoxes?: true;
}

/** With the title and the description of their pull request. */
export interface ChecksToRead extends UnreadChecks {
  readonly title: string;
  readonly body: string;
}

/**
 * A job's log stays as it is, but an App's check may say something else each time. What a check
 * says while it waits means the same on every commit.
 */
export function keyOfCheck(head: Sha, check: Check): string {
  const { name, job, conclusion, summary, annotated } = check;
  const words = job ?? [conclusion && head, conclusion, summary, annotated];
  return digest(JSON.stringify([name, words])).slice(0, 12);
}

/** If no agent could read it, a failure is the code's, and what waits needs time. */
export const unreadCure = (hasFailed: boolean): Cure => (hasFailed ? "code" : "time");

/** commitlint has printed a message with Quorum's trailer, so no agent is needed. */
export const refusesOwnCommit = ({ log = "" }: Check): boolean =>
  /^⧗ +(?:--- )?input/mu.test(log) && /^Quorum-Run: /mu.test(log) && /^✖ +found [1-9]/mu.test(log);
