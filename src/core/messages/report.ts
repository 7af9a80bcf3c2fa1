// The replies to messages: what Quorum understood, and what happens next or what the person can do.
import { paragraphs, prose, sentence } from "../report/markdown.ts";
import { blockedUnits } from "../run/next.ts";
import { allQuestions } from "../run/question.ts";
import type { Run } from "../run/state.ts";
import { fixablePulls } from "../review-comments/run/rounds.ts";
import { messageCharsMax, type MessageWords, type Wish } from "./model/message.ts";
import type { Message, ReplyCause } from "./run/state.ts";
import { isBeforeSolving } from "./run/transitions.ts";

const messagesMax = 200;

/** Why the run does not take these words; null if it does. */
export function messageProblem({ messages = [] }: Run, { text }: MessageWords): string | null {
  if (text.length > messageCharsMax) {
    return (
      `Nothing was done: Quorum reads at most ${messageCharsMax} characters of a comment or an ` +
      "edit. Say it in a shorter comment."
    );
  }
  return messages.length < messagesMax
    ? null
    : `Nothing was done: a run reads at most ${messagesMax} comments. Commands still work.`;
}

export const heldReply = (run: Run): string =>
  `Quorum has kept your words, and reads them when it may call a model again. ${haltText(run)}`;

/** Null where the message wanted nothing. */
export function messageReply(run: Run, message: Message, cause: ReplyCause): string | null {
  const parts = cause === "ended" ? [endedText] : readingTexts(run, message);
  if (parts.length === 0) return null;
  const { source, text, by } = message;
  const subject = source === "issueEdit" ? "Your edit of the issue" : prose(text, 120);
  // A block of code must begin its line.
  const body = parts.join("\n\n").replace(/^(?=```)/u, "\n");
  return `> ${subject}\n\n@${by.login.replace(/[^\w-]/gu, "")} ${body}`;
}

const endedText =
  "This was not carried out, because the run ended first. To have it done, write it in an open " +
  "issue and comment `/quorum run` there.";

function readingTexts(run: Run, message: Message): readonly string[] {
  const { reading: { reply, demand, wish, otherWishes = [], failure } = {}, results = [] } =
    message;
  const understood = demand?.says ? `Understood: ${sentence(demand.says, 600)}` : passedOnText;
  const texts = [
    failure && `Quorum could not interpret this: ${sentence(failure, 300)}`,
    demand ? `${understood} ${nextText(run, message)}`.trim() : failure && leftOutText,
    ...results,
    // Directly below the quoted comment, a "No" would read as the refusal of its request.
    reply && paragraphs(reply, 2000),
    ...new Set([wish, ...otherWishes].map((one) => one && wishText(run, one, results))),
  ].flatMap((text) => text || []);
  const expectsReply = message.isAddressed && message.source !== "issueEdit";
  return texts.length === 0 && expectsReply ? [nothingText] : texts;
}

const passedOnText = "The agents get your words as you wrote them.";

const leftOutText =
  "Nothing was done. To have something changed, comment `/quorum fix` with the change. To ask " +
  "again, comment `/quorum` and your question.";

const nothingText = "Noted. Quorum sees no request or question in this, so it changes nothing.";

/** A reply names the command once. */
const namesApproval = (results: readonly string[]): boolean =>
  results.some((one) => one.includes("`/quorum approve"));

function nextText(run: Run, { route, reading, results = [] }: Message): string {
  if (reading?.wish === "stop") return "";
  const halt = haltText(run);
  if (halt) return halt;
  if (route === "plan") return "A new plan follows.";
  if (route === "round") return "The result follows on the pull request.";
  const isSaidBelow =
    reading?.wish === "approve" || reading?.wish === "merge" || namesApproval(results);
  if (run.phase.kind === "approval" && !isSaidBelow)
    return "It is now part of the work, which `/quorum approve` starts.";
  return route === "solvers" || isBeforeSolving(run)
    ? "It is now part of the work."
    : "An agent sees to it before the pull request is ready.";
}

/** What a person must do before agents work again; empty if nothing. */
function haltText(run: Run): string {
  const { phase } = run;
  if (phase.kind === "waiting") return `The run waits for another issue. ${startAnywayText(run)}`;
  if (phase.kind === "stopped") return "The run is stopped: `/quorum retry` resumes it.";
  if (phase.kind === "blocked" && phase.budget) return `The budget is used up. ${budgetText}`;
  if (allQuestions(run).length > 0) return "The run still waits for an answer to its question.";
  return phase.kind === "blocked" || blockedUnits(run).length > 0
    ? "The run is blocked: `/quorum why` shows the cause, and `/quorum retry` resumes it."
    : "";
}

const budgetText =
  "To raise it, comment `/quorum budget` with the new total, as in `/quorum budget 20`.";

const mergeText =
  "A comment approves or merges no pull request. Review and merge it on GitHub; `/quorum why` " +
  "shows what the run still waits for.";

/** Empty for a wish that is carried out, and so has a result. */
function wishText(run: Run, wish: Wish, results: readonly string[]): string {
  switch (wish) {
    case "approve":
    case "merge":
      if (run.phase.kind === "approval")
        return namesApproval(results)
          ? "Only that command approves the plan."
          : "Only a command approves the plan. To start the work, comment `/quorum approve`.";
      if (run.phase.kind === "briefing") return "There is no plan to approve yet.";
      if (wish === "merge") return mergeText;
      return haltText(run) || (fixablePulls(run).length > 0 ? mergeText : "The work is under way.");
    case "budget":
      return `Only a command changes the budget. ${budgetText}`;
    case "run":
      return "This issue has a run. To start over, comment `/quorum stop`, then `/quorum run`.";
    case "stop":
    case "retry":
      return "";
  }
}

export const resultTexts = {
  stopped: "The run is stopped. `/quorum retry` resumes it.",
  kept: "What you confirmed stays as it is.",
  retried: "The run goes on.",
  chosen: (text: string): string => `Understood as the answer: ${sentence(text, 600)}`,
};

export const startAnywayText = ({ started: { mode } }: Run): string =>
  `To start without waiting, comment \`/quorum run ${mode === "auto" ? "auto " : ""}anyway\`.`;
