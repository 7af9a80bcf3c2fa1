// The editor's conversation: it plans a series, and hears once what is wrong with it.
import { lookUp } from "../../../core/context/requests.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { editTask } from "../../../core/prompts/prompt.ts";
import { conversationTokens, nonceOf } from "../../../core/prompts/question.ts";
import { winnerOf } from "../../../core/run/unit/state.ts";
import { clipText } from "../../../core/text/clip.ts";
import type { CallModel, Workplace } from "../../../engine/agents/agents.ts";
import { issueOf, type AgentContext } from "../../../engine/agents/assignment.ts";
import {
  converseIn,
  inShrinkingRoom,
  refuseMalformed,
  type Dialogue,
  type Surroundings,
} from "../../../engine/agents/conversation.ts";
import { OutsideError } from "../../../engine/ports.ts";
import { commitLinesMax, type Editing, type PlannedCommit } from "../model/series.ts";
import { editorFeedback, editorQuestion, readCommits } from "../prompts.ts";
import { sizesOf, testSeries } from "./test-steps.ts";

interface Edited {
  readonly kind: "edited";
  readonly commits: readonly PlannedCommit[];
}

const [repliesMax, failuresMax, lookUpCharsMax] = [4, 3, 12_000];

/** @param first gets the series of the first answer. */
function openDialogue(
  { unit, patch, test, isLate }: Editing,
  { run }: Workplace,
  first: { commits?: Edited["commits"] },
): Dialogue<Edited> {
  const largestOf = (commits: Edited["commits"]) => Math.max(...sizesOf(patch, commits));
  const about = [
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
  place: Workplace & Pick<AgentContext, "read">,
  call: CallModel,
): Promise<Result<readonly PlannedCommit[], string>> {
  const { run, tree, read, windowTokens = null } = place;
  const { config, seed } = run.started;
  const first: { commits?: Edited["commits"] } = {};
  const dialogue = openDialogue(editing, place, first);
  const surroundings: Omit<Surroundings, "room"> = {
    ...place,
    about: { task: editTask, unit: run.plan.units[editing.unit] ?? null, part: null, tree },
    limits: { ...config.limits, repliesMax },
    lookUp: (lines, files, charsMax) =>
      read(files, (sources) => lookUp(lines, sources, Math.min(charsMax, lookUpCharsMax))),
  };
  const terms = { nonce: nonceOf(seed, `edit/${editing.unit}`), variant: null, workspace: "" };
  const tokens = conversationTokens(config, windowTokens);
  const answer = await inShrinkingRoom(tokens, call, (room, measured) =>
    converseIn(dialogue, { ...surroundings, room }, terms, measured),
  ).catch((error: unknown) => {
    // The first series is paid for and tested.
    if (!first.commits || !(error instanceof OutsideError)) throw error;
    return { kind: "edited", commits: first.commits } as const;
  });
  return answer.kind === "edited" ? ok(answer.commits) : no("the editor gave no usable answer");
}
