// `/quorum choose`: answers the question that a run has asked.
import { misused, type Command } from "./command.ts";

/** An answer goes into every later prompt; a longer one is refused, never cut. */
export const answerCharsMax = 4000;

/** What is wrong with an answer whatever the question; null where nothing is. */
export function answerProblem(text: string): string | null {
  if (text.trim() === "") return "it needs the letter of an option, or your own words";
  return text.length > answerCharsMax
    ? `an answer may have at most ${answerCharsMax} characters`
    : null;
}

export const choose: Command = {
  verb: "choose",
  usage: "choose <letter or your own words>",
  needs: "write",
  help: "Answers the question that Quorum asked; your own words may continue on following lines.",
  multiline: true,
  effect(args) {
    // A letter alone on its line is the whole answer: replies by email have more below it.
    const text = /^\(?[a-z][.)]?(?= *\n)/iu.exec(args)?.[0] ?? args;
    const problem = answerProblem(text);
    return problem === null ? { kind: "choose", text } : misused(problem);
  },
};
