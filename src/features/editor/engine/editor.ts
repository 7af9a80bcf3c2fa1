// The editor's conversation: it plans a series, and hears once what is wrong with it.
import { no, ok } from "../../../core/kernel.ts";
import { editTask } from "../../../core/prompts/prompt.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { Workplace } from "../../../engine/agents/agents.ts";
import { editorGuide, issueOf } from "../../../engine/agents/assignment.ts";
import type { ReaderTask } from "../../../engine/agents/reader.ts";
import { commitLinesMax, type Editing, type PlannedCommit } from "../model/series.ts";
import { editorFeedback, editorQuestion, readCommits } from "../prompts.ts";
import { sizesOf, testSeries } from "./test-steps.ts";

const failuresMax = 3;

/** Its result is commits that have passed their tests. */
export function editorTaskFor(
  { unit, patch, test, isLate }: Editing,
  { run, tree }: Workplace,
): ReaderTask<readonly PlannedCommit[]> {
  const first: { commits?: readonly PlannedCommit[] } = {};
  const largestOf = (commits: readonly PlannedCommit[]) => Math.max(...sizesOf(patch, commits));
  const about = [
    editorGuide({ run, tree }),
    ["issue", issueOf(run)],
    ["what the patch does", winnerOf(run.units[unit])?.summary ?? ""],
  ] as const;
  return {
    key: `edit/${unit}`,
    about: { task: editTask, unit: run.plan.units[unit] ?? null },
    asked: editorQuestion(about, patch),
    memory: { first },
    earlier: () => first.commits,
    failure: "the editor gave no usable answer",
    async parse(body) {
      const planned = readCommits(body);
      if (planned.length === 0) return no("The reply has no line `commit:`.");
      const { commits, failures } = await testSeries(patch, planned, test);
      if (first.commits) {
        const isWorse = largestOf(commits) > largestOf(first.commits);
        return ok({ value: isWorse ? first.commits : commits });
      }
      first.commits = commits;
      if (isLate() || largestOf(commits) <= commitLinesMax) return ok({ value: commits });
      const problems = [
        ...sizesOf(patch, planned).flatMap((count, at) =>
          count > commitLinesMax ? editorFeedback.tooLarge(planned[at]?.subject ?? "", count) : [],
        ),
        ...failures
          .slice(0, failuresMax)
          .map((one) => editorFeedback.fails(one.subject, clipText(one.failure, 3000))),
      ];
      const feedback = { problem: problems.join("\n\n"), next: editorFeedback.next };
      return ok({ value: commits, feedback });
    },
  };
}
