// The editor's conversation: it plans a series, and hears once what is wrong with it.
import { no, ok } from "../../core/kernel.ts";
import { editTask } from "../../core/prompts/prompt.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipText } from "../../core/text/clip.ts";
import type { Workplace } from "../agents/agents.ts";
import { editorGuide, issueOf } from "../agents/assignment.ts";
import type { ReaderTask } from "../agents/reader.ts";
import {
  commitLinesMax,
  type Editing,
  type PlannedCommit,
} from "../../core/editor/model/series.ts";
import { editorFeedback, editorQuestion, readCommits } from "../../core/editor/prompts.ts";
import { sizesOf, testSeries } from "./test-steps.ts";

const failuresMax = 3;

/** Its result is commits that have passed their tests. */
export function editorTaskFor(
  { unit, patch, test, isLate }: Editing,
  { run, tree }: Workplace,
): ReaderTask<readonly PlannedCommit[]> {
  const first: Partial<Record<"commits" | "planned", readonly PlannedCommit[]>> = {};
  const largestOf = (commits: readonly PlannedCommit[]) => Math.max(...sizesOf(patch, commits));
  /** The test of the first plan has stopped at a failure, so its later steps are still open. */
  const finishFirst = async () =>
    first.planned && !isLate()
      ? (await testSeries(patch, first.planned, test)).commits
      : first.commits;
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
    earlier: finishFirst,
    failure: "the editor gave no usable answer",
    async parse(body) {
      const planned = readCommits(body);
      if (planned.length === 0) return no("The reply has no line `commit:`.");
      const { commits, failures } = await testSeries(patch, planned, test, !first.commits);
      if (first.commits) {
        const earlier = largestOf(commits) > commitLinesMax && (await finishFirst());
        return ok({
          value: earlier && largestOf(earlier) < largestOf(commits) ? earlier : commits,
        });
      }
      Object.assign(first, { commits, planned });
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
