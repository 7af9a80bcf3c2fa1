// Runs only the tests near a change, where the whole suite is too long.
import { hasProvers } from "../../features/proofs/run.ts";
import type { Run } from "../../core/run/state.ts";
import type { Path, Tree } from "../../core/tree.ts";
import { partFor, recordOf, type Part } from "../../core/verify/part.ts";
import { changesBetween } from "../tree/trees.ts";
import { judge, type Candidate, type Judged } from "./judge.ts";
import { testsOn, withoutFiles, type RunSandbox } from "./sandbox.ts";

/** Null where the whole suite runs. @param affected test files; null where any may be. */
export function partOf(
  { findings, started }: Run,
  { base, tree }: { readonly base: Tree; readonly tree: Tree },
  affected: readonly string[] | null,
  required: readonly Path[] = [],
): Part | null {
  if (!findings?.test.part) return null;
  const changed = [...changesBetween(base, tree).map(({ path }) => path), ...required];
  const { command, part } = findings.test;
  return partFor({ base, tree, changed }, affected, {
    command,
    folder: started.project?.path,
    ...part,
  });
}

/** Judges a candidate by the whole suite, or by the same part of it on the base and the change. */
export async function judgeWithinLimit(
  run: Run,
  given: Candidate,
  sandbox: RunSandbox,
  affected: readonly string[] | null = null,
): Promise<Judged> {
  const candidate = {
    ...given,
    mayLackTests: run.findings?.test.time !== undefined && !hasProvers(run.started),
  };
  const part = partOf(run, candidate, affected);
  if (part === null) return judge(candidate, testsOn(sandbox, candidate.base));
  const deletions = { unaffected: [], others: candidate.deletions?.others ?? [] };
  const tests = testsOn(withoutFiles(sandbox, part.deletions), candidate.base);
  const judged = await judge({ ...candidate, deletions }, tests);
  return judged.verdict === "passed" ? { ...judged, part: recordOf(part) } : judged;
}
