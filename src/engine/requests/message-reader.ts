// What the reader of a message is shown: all that the person saw.
import { helpReply } from "../../core/command/replies.ts";
import type { Section } from "../../core/prompts/question.ts";
import { isSingle } from "../../core/pull-request/state.ts";
import type { LiveStatus } from "../../core/report/activity.ts";
import { statusComment } from "../../core/report/status-comment.ts";
import { explainRun } from "../../core/report/why.ts";
import { winnerOf } from "../../core/run/unit/state.ts";
import { clipText } from "../../core/text/clip.ts";
import { issueOf } from "../agents/assignment.ts";
import { readingTask, sectionCharsMax } from "../agents/reader.ts";
import { listedDecisions } from "../../core/decisions/run/listed.ts";
import { pointMarkdown } from "../../core/open-points/report.ts";
import { openPointsIn } from "../../core/open-points/run.ts";
import type { PullPage } from "../../features/pull-page/model.ts";
import { withPage } from "../../features/pull-page/prompts.ts";
import { decisionsText } from "../../core/review-comments/prompts.ts";
import { parseReading, readerQuestion } from "../../core/messages/prompts.ts";
import type { Message } from "../../core/messages/run/state.ts";

export function readerTaskFor(message: Message, status: LiveStatus, page?: PullPage) {
  const asked = withPage(readerQuestion(message, sectionsFor(status, message)), page);
  return readingTask(message.key, asked, parseReading);
}

function sectionsFor({ run, wait }: LiveStatus, { on }: Message): readonly Section[] {
  const unit = isSingle(run) ? undefined : run.active.find((i) => run.units[i]?.pull === on);
  const patches = run.units
    .filter((_, i) => i === (unit ?? i))
    .flatMap((state) => state.pushedWon ?? winnerOf(state) ?? [])
    .map(({ summary = "", limitations = [], diff }) => [summary, ...limitations, diff].join("\n"));
  const decisions = listedDecisions(run, unit);
  const earlier = (run.messages ?? []).flatMap(({ by, text, reading }) =>
    reading ? `${by.login}: ${clipText(text, 2000)}\nRead as: ${JSON.stringify(reading)}` : [],
  );
  // The status no longer shows them after the approval, and decisions take over their numbers.
  const points = run.phase.kind === "approval" || decisions[0] ? [] : openPointsIn(run);
  return [
    ["issue", issueOf(run)],
    ["Quorum's status and plan", clipText(statusComment(run, wait), sectionCharsMax)],
    ["what the run waits for", clipText(explainRun(run, run.at), 4000)],
    ["the commands that a maintainer can write", helpReply(null)],
    ["open points of the approved plan", points.map(pointMarkdown).join("\n")],
    ["the patches so far", clipText(patches.join("\n\n"), sectionCharsMax)],
    ["decisions that the pull request lists", decisionsText(decisions)],
    ["earlier comments", earlier.slice(-8).join("\n\n")],
  ];
}
