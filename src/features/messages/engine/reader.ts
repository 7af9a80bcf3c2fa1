// The agent that reads a message. It sees what the person saw, and can look code up, but runs none.
import { helpReply } from "../../../core/command/replies.ts";
import { lookUp } from "../../../core/context/requests.ts";
import { no, ok, type Result } from "../../../core/kernel.ts";
import { messageTask } from "../../../core/prompts/prompt.ts";
import { conversationTokens, nonceOf, type Section } from "../../../core/prompts/question.ts";
import { statusComment } from "../../../core/report/status-comment.ts";
import { explainRun } from "../../../core/report/why.ts";
import type { Run } from "../../../core/run/state.ts";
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
import { listedDecisions } from "../../decisions/run/listed.ts";
import { pointMarkdown } from "../../open-points/report.ts";
import { openPointsIn } from "../../open-points/run.ts";
import { decisionsText } from "../../review-comments/prompts.ts";
import type { Reading } from "../model/message.ts";
import { parseReading, readerQuestion } from "../prompts.ts";
import type { Message } from "../run/state.ts";

/** These keep a reading cheap. */
const [tokensMax, repliesMax, sectionCharsMax] = [40_000, 4, 24_000];

/** @returns why there is no reading, if the model gave none. Lets errors of `call` through. */
export async function interpretMessage(
  message: Message,
  place: Workplace & Pick<AgentContext, "read">,
  call: CallModel,
): Promise<Result<Reading, string>> {
  const { run, tree, read, windowTokens = null } = place;
  const { config, seed } = run.started;
  const dialogue: Dialogue<{ kind: "read"; reading: Reading }> = {
    asked: readerQuestion(message, sectionsFor(run, message)),
    effort: 1,
    check({ body }) {
      const reading = parseReading(body);
      return reading
        ? { answer: { kind: "read", reading } }
        : refuseMalformed("the model's answer was not in the form");
    },
  };
  const surroundings: Omit<Surroundings, "room"> = {
    ...place,
    about: { task: messageTask, unit: null, part: null, tree },
    limits: { ...config.limits, repliesMax },
    lookUp: (lines, files, charsMax) =>
      read(files, (sources) => lookUp(lines, sources, Math.min(charsMax, sectionCharsMax))),
  };
  const terms = { nonce: nonceOf(seed, message.key), variant: null, workspace: "" };
  const tokens = Math.min(tokensMax, conversationTokens(config, windowTokens));
  const answer = await inShrinkingRoom(tokens, call, (room, measured) =>
    converseIn(dialogue, { ...surroundings, room }, terms, measured),
  );
  return answer.kind === "read" ? ok(answer.reading) : no(answer.cause);
}

function sectionsFor(run: Run, { on }: Message): readonly Section[] {
  const unit = run.single ? undefined : run.active.find((i) => run.units[i]?.pull === on);
  const patches = run.units
    .filter((_, i) => i === (unit ?? i))
    .flatMap((state) => state.pushedWon ?? winnerOf(state) ?? [])
    .map(({ summary = "", limitations = [], diff }) => [summary, ...limitations, diff].join("\n"));
  const decisions = listedDecisions(run, unit, true);
  const earlier = (run.messages ?? []).flatMap(({ by, text, reading }) =>
    reading ? `${by.login}: ${clipText(text, 2000)}\nRead as: ${JSON.stringify(reading)}` : [],
  );
  // The status no longer shows them after the approval, and decisions take over their numbers.
  const points = run.phase.kind === "approval" || decisions[0] ? [] : openPointsIn(run);
  return [
    ["issue", issueOf(run)],
    ["Quorum's status and plan", clipText(statusComment(run), sectionCharsMax)],
    ["what the run waits for", clipText(explainRun(run, run.at), 4000)],
    ["the commands that a maintainer can write", helpReply(null)],
    ["open points of the approved plan", points.map(pointMarkdown).join("\n")],
    ["the patches so far", clipText(patches.join("\n\n"), sectionCharsMax)],
    ["decisions that the pull request lists", decisionsText(decisions)],
    ["earlier comments", earlier.slice(-8).join("\n\n")],
  ];
}
