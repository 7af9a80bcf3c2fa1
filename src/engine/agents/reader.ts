// Agents that can look code up, but run none: the reader of people's words, and the editor.
import { lookUp } from "../../core/context/requests.ts";
import { no, ok, type Result } from "../../core/kernel.ts";
import { messageTask, type PromptSubject } from "../../core/prompts/prompt.ts";
import { conversationTokens, nonceOf, type AgentQuestion } from "../../core/prompts/question.ts";
import type { CallModel, Workplace } from "./agents.ts";
import type { AgentContext } from "./assignment.ts";
import {
  converseIn,
  inShrinkingRoom,
  refuseMalformed,
  type Dialogue,
  type Surroundings,
} from "./conversation.ts";

/** These keep a reading cheap. */
const [tokensMax, repliesMax] = [40_000, 4];
export const sectionCharsMax = 24_000;

export interface ReaderTask<T> {
  /** Tells it from the run's other questions. */
  readonly key: string;
  readonly asked: AgentQuestion;
  /** Null for an answer that is not in the form. */
  readonly parse: (body: string) => T | null;
}

export type ReaderPlace = Workplace & Pick<AgentContext, "read">;

/** @returns why there is no reading, if the model gave none. Lets errors of `call` through. */
export async function askReader<T>(
  { key, asked, parse }: ReaderTask<T>,
  place: ReaderPlace,
  call: CallModel,
): Promise<Result<T, string>> {
  const dialogue: Dialogue<{ kind: "read"; reading: T }> = {
    asked,
    effort: 1,
    check({ body }) {
      const reading = parse(body);
      return reading
        ? { answer: { kind: "read", reading } }
        : refuseMalformed("the model's answer was not in the form");
    },
  };
  const subject = { key, task: messageTask, unit: null, tokensMax };
  const answer = await converseAsReader(dialogue, subject, place, call);
  return answer.kind === "read" ? ok(answer.reading) : no(answer.cause);
}

/** A short conversation without a shell. */
export function converseAsReader<A extends { readonly kind: string }>(
  dialogue: Dialogue<A>,
  subject: Pick<PromptSubject, "task" | "unit"> & { key: string; tokensMax?: number },
  place: ReaderPlace,
  call: CallModel,
) {
  const { key, task, unit, tokensMax = Infinity } = subject;
  const { run, tree, read, windowTokens = null } = place;
  const { config, seed } = run.started;
  const surroundings: Omit<Surroundings, "room"> = {
    ...place,
    about: { task, unit, part: null, tree },
    limits: { ...config.limits, repliesMax },
    lookUp: (lines, files, charsMax) =>
      read(files, (sources) => lookUp(lines, sources, Math.min(charsMax, sectionCharsMax))),
  };
  const terms = { nonce: nonceOf(seed, key), variant: null, workspace: "" };
  const tokens = Math.min(tokensMax, conversationTokens(config, windowTokens));
  return inShrinkingRoom(tokens, call, (room, measured) =>
    converseIn(dialogue, { ...surroundings, room }, terms, measured),
  );
}
