// The commits that people pushed to units' branches, each with its author.
import { shortSha } from "../../core/kernel.ts";
import { baseReadingOf } from "../../core/pull-request/state.ts";
import { neutral, titledList } from "../../core/report/markdown.ts";
import type { Run } from "../../core/run/state.ts";
import { manualCommits } from "./run.ts";

const title =
  "**Manual commits** (the description, the votes and the compared calls do not cover them)";

/** One block of Markdown for the run or for unit `only`; none without such commits. */
export function manualCommitList(run: Run, only?: number): readonly string[] {
  const lines = run.units.flatMap((state, i) =>
    (i === (only ?? i) ? manualCommits(state) : []).map(({ sha, by, subject }) => {
      const id = neutral(run.plan.units[i]?.id ?? "", 12);
      return `- ${shortSha(sha)} by ${neutral(by, 60)} in ${id}: ${neutral(subject, 100)}`;
    }),
  );
  // The final pull request also contains the manual commits of its units, which are listed already.
  const known = new Set(run.units.flatMap(manualCommits).map(({ sha }) => sha));
  // Commits that a person has only reworded change nothing.
  for (const { sha, by, subject } of (run.branch.foreign[0] && baseReadingOf(run)?.commits) || []) {
    if (!known.has(sha))
      lines.push(`- ${shortSha(sha)} by ${neutral(by, 60)}: ${neutral(subject, 100)}`);
  }
  return titledList(title, lines, 1200);
}
