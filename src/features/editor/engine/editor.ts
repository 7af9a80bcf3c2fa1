// The editor's conversation: it plans a series, and hears once what is wrong with it.
import { no, ok, type Result } from "../../../core/kernel.ts";
import { editTask } from "../../../core/prompts/prompt.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { CallModel, Workplace } from "../../../engine/agents/agents.ts";
import { editorGuide, issueOf } from "../../../engine/agents/assignment.ts";
import { refuseMalformed, type Dialogue } from "../../../engine/agents/conversation.ts";
import { converseAsReader, type ReaderPlace } from "../../../engine/agents/reader.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { commitLinesMax, type Editing, type PlannedCommit } from "../model/series.ts";
import { editorFeedback, editorQuestion, readCommits } from "../prompts.ts";
import { sizesOf, testSeries } from "./test-steps.ts";

interface Edited {
  readonly kind: "edited";
  readonly commits: readonly PlannedCommit[];
}

const failuresMax = 3;

/** @param first gets the series of the first answer. */
function openDialogue(
  { unit, patch, test, isLate }: Editing,
  { run, tree }: Workplace,
  first: { commits?: Edited["commits"] },
): Dialogue<Edited> {
  const largestOf = (commits: Edited["commits"]) => Math.max(...sizesOf(patch, commits));
  const about = [
    editorGuide({ run, tree }),
    ["issue", issueOf(run)],
    ["what the patch does", winnerOf(run.units[unit])?.summary ?? ""],
  ] as const;
  return {
    asked: editorQuestion(about, patch),
    effort: 1,
    memory: { first },
    async check({ body }) {
      const planned = readCommits(body);
      if (planned.length === 0) return refuseMalformed("The reply has no line `commit:`.");
      const { commits, failures } = await testSeries(patch, planned, test);
      if (first.commits) {
        const isWorse = largestOf(commits) > largestOf(first.commits);
        return { answer: { kind: "edited", commits: isWorse ? first.commits : commits } };
      }
      first.commits = commits;
      const answer = { kind: "edited", commits } as const;
      if (isLate() || largestOf(commits) <= commitLinesMax) return { answer };
      const problems = [
        ...sizesOf(patch, planned).flatMap((count, at) =>
          count > commitLinesMax ? editorFeedback.tooLarge(planned[at]?.subject ?? "", count) : [],
        ),
        ...failures
          .slice(0, failuresMax)
          .map((one) => editorFeedback.fails(one.subject, clipText(one.failure, 3000))),
      ];
      return { answer, feedback: { problem: problems.join("\n\n"), next: editorFeedback.next } };
    },
  };
}

/** @returns commits that have passed their tests. Lets errors of `call` through. */
export async function askEditor(
  editing: Editing,
  place: ReaderPlace,
  call: CallModel,
): Promise<Result<readonly PlannedCommit[], string>> {
  const first: { commits?: Edited["commits"] } = {};
  const dialogue = openDialogue(editing, place, first);
  const unit = place.run.plan.units[editing.unit] ?? null;
  const subject = { key: `edit/${editing.unit}`, task: editTask, unit };
  const answer = await converseAsReader(dialogue, subject, place, call).catch((error: unknown) => {
    // The first series is paid for and tested.
    if (!first.commits || !(error instanceof OutsideError)) throw error;
    return { kind: "edited", commits: first.commits } as const;
  });
  return answer.kind === "edited" ? ok(answer.commits) : no("the editor gave no usable answer");
}
