// The real editor for agents whose other answers are made up. Only its model's words are replaced.
import type { Agents } from "../../src/engine/agents/agents.ts";
import { askReader } from "../../src/engine/agents/reader.ts";
import { describerTaskFor } from "../../src/engine/editor/describe.ts";

export const editorWords = "The editor has read this:";

const read = () => Promise.reject(new Error("The editor looks nothing up."));

/** Repeats what the authors say, so that a test can tell which work is described. */
function replyTo(question: string): string {
  const [, , summaries = ""] =
    /^<what the authors say (\S+)>\n([^]*?)\n<\/\1>/mu.exec(question) ?? [];
  return `ANSWER\n<overview>\n${editorWords}\n\n${summaries}\n</overview>`;
}

/** Agents that have an editor keep it. */
export const withEditor = (agents: Agents): Agents => ({
  describe: (action, place, call) =>
    askReader(describerTaskFor(action, place), { ...place, read }, async (prompt) => ({
      ...(await call(prompt)),
      text: replyTo(prompt.user),
    })),
  ...agents,
});
