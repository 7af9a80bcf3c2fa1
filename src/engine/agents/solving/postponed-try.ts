// Of the solutions, the examiner takes one and usually changes it. So Quorum does not repeat the
// tests that a solver has just run itself: the try is left to the version that is taken. In the
// same way, the tests of an examiner's patch run while its voter works.
import { isDocument } from "../../../core/context/documents.ts";
import { callsRunner } from "../../../core/recipe/job.ts";
import type { Path } from "../../../core/tree.ts";

const hereDocument = /<<-?\s*["']?(\w{1,40})\b[^\n]*\n[^]*?(?:^\t*\1$|(?![^]))/gmu;

/** Whether a shell command starts a test runner. The files that it writes may only mention one. */
export const runsTests = (command: string): boolean =>
  command
    .replace(hereDocument, "")
    .split(/[\n;&|]/u)
    .map((part) => part.trim().slice(0, 200))
    .some(
      (part) =>
        !/^(?:cat|echo|find|git|grep|head|ls|rg|sed|tail)\b/u.test(part) && callsRunner(part),
    );

/** Agents cut a runner's output with `tail`, which hides its exit code and leaves its summary. */
export function countFailures(output: string): number {
  const summaries = output.matchAll(/\b(\d{1,6}) (?:fail|error)|\bfail(?:ures)?[ =:]+(\d{1,6})/giu);
  const counts = Array.from(summaries, ([, before, after]) => Number(before ?? after));
  return counts.reduce((a, b) => Math.max(a, b), Number(/\bFAIL/u.test(output)));
}

/** Whether an earlier run of the tests says nothing once these files have changed. */
export const outdatesTests = (files: readonly { readonly path: Path }[]): boolean =>
  files.some(({ path }) => !isDocument(path));
