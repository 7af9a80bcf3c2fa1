// Answering a run's question on this machine: with `--choose`, or on the terminal.
import { createInterface } from "node:readline";
import { answerTo, type Question } from "../core/brief/brief.ts";
import { answerProblem } from "../core/command/arguments.ts";
import { noSuchOption, questionText } from "../core/report/blocked.ts";

/** Why a text does not answer a question; null where it does. */
export const unanswered = (question: Question, text: string): string | null =>
  answerProblem(text) ?? (answerTo(question, text) === null ? noSuchOption(question) : null);

/** Asks until the answer fits. Null after an empty line, at the end of input, and once stopped. */
export async function askOnTerminal(
  question: Question,
  stop: AbortSignal,
  input: NodeJS.ReadableStream = process.stdin,
  output: NodeJS.WritableStream = process.stderr,
): Promise<string | null> {
  const how = question.options.length > 0 ? "A letter or your own words" : "Your answer";
  const prompt = `${how} (Enter alone to answer later): `;
  // Without raw mode Ctrl-C stays a signal, which ends the run in order.
  const lines = createInterface({ input, terminal: false, signal: stop });
  output.write(`\n${questionText(question)}\n${prompt}`);
  try {
    for await (const line of lines) {
      if (line.trim() === "") break;
      const problem = unanswered(question, line);
      if (problem === null) return line.trim();
      output.write(`That was not used: ${problem}.\n${prompt}`);
    }
    return null;
  } finally {
    lines.close();
  }
}
