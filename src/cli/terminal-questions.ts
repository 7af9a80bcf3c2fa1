// A person's answers and approvals in a local run, from the command line or on the terminal.
import { createInterface } from "node:readline";
import { answerTo, type Question } from "../core/brief/brief.ts";
import { answerProblem } from "../core/command/table.ts";
import { noSuchOptionText, questionText } from "../core/report/blocked.ts";
import { visible } from "../core/report/markdown.ts";
import { awaitedReviewsOf, type AwaitedReview } from "./ending.ts";
import type { Event } from "../core/run/event.ts";
import type { RunId } from "../core/run/names.ts";
import type { Run } from "../core/run/state.ts";
import { contractAnswerProblem } from "../features/contracts/run/edits.ts";
import { formatPackage, type Package } from "../languages/packages.ts";

/** Why a text does not answer a question; null where it does. */
export const replyProblem = (question: Question, text: string): string | null =>
  answerProblem(text) ??
  contractAnswerProblem(question, text) ??
  (answerTo(question, text) === null ? noSuchOptionText(question) : null);

/** The questions to the person at the terminal, which end with `stop`. */
export function openDialog(
  stop: AbortSignal,
  input: NodeJS.ReadableStream = process.stdin,
  output: NodeJS.WritableStream = process.stderr,
) {
  /** Asks until the answer fits. Null after an empty line, at the end of input, or once stopped. */
  async function readAnswer(text: string, prompt: string, check: (line: string) => string | null) {
    // Without raw mode Ctrl-C stays a signal, which ends the run in order.
    const lines = createInterface({ input, terminal: false, signal: stop });
    output.write(`\n${text}\n${prompt}`);
    try {
      for await (const line of lines) {
        if (line.trim() === "") break;
        const problem = check(line);
        if (problem === null) return line.trim();
        output.write(`That was not used: ${problem}.\n${prompt}`);
      }
      return null;
    } finally {
      lines.close();
    }
  }

  function ask(question: Question): Promise<string | null> {
    const how = question.options.length > 0 ? "A letter or your own words" : "Your answer";
    const prompt = `${how} (Enter alone to answer later): `;
    return readAnswer(questionText(question), prompt, (line) => replyProblem(question, line));
  }

  /** Whether a person approves a new package by typing its name. Null without an answer. */
  async function confirm(wanted: Package): Promise<boolean | null> {
    const answer = await readAnswer(
      `New package: ${visible(formatPackage(wanted))}\nA model chose it: check the registry.`,
      "Type its name to approve, or no to reject (Enter alone to answer later): ",
      (line) => ([wanted.name, "no"].includes(line.trim()) ? null : "it is not the name"),
    );
    return answer === null ? null : answer !== "no";
  }

  /** Whether a person approves what the text shows by typing the name; otherwise it stays open. */
  async function approves(text: string, name: string): Promise<boolean> {
    const prompt = `Type ${name} to approve (Enter alone to decide later): `;
    const check = (line: string) =>
      [name, "no"].includes(line.trim()) ? null : `it is not ${name}`;
    return (await readAnswer(text, prompt, check)) === name;
  }

  return { ask, confirm, approves };
}

/**
 * Keeps the approving reviews of a local run. The gate reads them from the pull request.
 * @param store absent where reviews are given elsewhere.
 * @param isStored is asked once the run is done, when no gate reads reviews any more.
 */
export function openReviews(
  read: (id: RunId) => Run | null,
  store?: (review: AwaitedReview) => void,
  isStored?: (review: AwaitedReview) => boolean,
) {
  const approved = new Set<string>();
  const waiting = (run: Run): readonly AwaitedReview[] =>
    (store ? awaitedReviewsOf(run, read) : []).filter(
      (one) => run.phase.kind !== "done" || !isStored?.(one),
    );

  /** Repeats approvals for rebased units. Returns whether a run that looks idle will continue. */
  function renew(run: Run): boolean {
    const given = waiting(run).filter(({ subject }) => approved.has(subject));
    for (const review of given) store?.(review);
    return given.length > 0;
  }

  return {
    waiting,
    approve(review: AwaitedReview): void {
      approved.add(review.subject);
      store?.(review);
    },
    renew,
    /** Other units may work for hours, so an approval is not kept waiting until all are idle. */
    watch(event: Event, run: Run): void {
      if (event.kind === "pullPolled" && approved.size > 0) queueMicrotask(() => renew(run));
    },
  };
}
