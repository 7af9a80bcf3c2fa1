// Agents that can look code up, but run none: the reader of people's words, and the editor.
import { no, ok, type Result } from "../../core/kernel.ts";
import { messageTask, type PromptSubject } from "../../core/prompts/prompt.ts";
import { conversationTokens, nonceOf, type AgentQuestion } from "../../core/prompts/question.ts";
import { OutsideError } from "../ports.ts";
import type { CallModel, Workplace } from "./agents.ts";
import { serveRequests, type AgentContext } from "./assignment.ts";
import {
  converseIn,
  inShrinkingRoom,
  refuseMalformed,
  type CheckedAnswer,
  type Dialogue,
  type Surroundings,
} from "./conversation.ts";

/** These keep a reading cheap. */
const [readingTokensMax, repliesMax] = [40_000, 4];
export const sectionCharsMax = 24_000;

type ParsedAnswer<T> = Result<{ readonly value: T } & Pick<CheckedAnswer, "feedback">, string>;

export interface ReaderTask<T> extends Pick<Dialogue, "asked" | "memory"> {
  /** Tells it from the run's other questions. */
  readonly key: string;
  readonly about: Pick<PromptSubject, "task" | "unit">;
  readonly tokensMax?: number;
  /** The error tells the agent why its answer is not in the form. */
  parse(body: string): ParsedAnswer<T> | Promise<ParsedAnswer<T>>;
  /** What an answer that got feedback gave. It is paid for, so it stands if no other follows. */
  earlier?(): T | undefined | Promise<T | undefined>;
  /** What people are told if there is no usable answer; by default, the last one's flaw. */
  readonly failure?: string;
}

/** A task that reads people's words. @param parse null for an answer that is not in the form. */
export const readingTask = <T>(
  key: string,
  asked: AgentQuestion,
  parse: (body: string) => T | null,
): ReaderTask<T> => ({
  key,
  about: { task: messageTask, unit: null },
  tokensMax: readingTokensMax,
  asked,
  parse(body) {
    const value = parse(body);
    return value ? ok({ value }) : no("the model's answer was not in the form");
  },
});

/** A short conversation without a shell. Without an earlier answer, errors of `call` go through. */
export async function askReader<T>(
  task: ReaderTask<T>,
  place: Workplace & Pick<AgentContext, "read">,
  call: CallModel,
): Promise<Result<T, string>> {
  const { run, tree, windowTokens = null } = place;
  const { config, seed } = run.started;
  const dialogue: Dialogue<{ kind: "read"; reading: T }> = {
    ...task,
    effort: 1,
    async check({ body }) {
      const parsed = await task.parse(body);
      if (!parsed.ok) return refuseMalformed(parsed.error);
      const { value, ...feedback } = parsed.value;
      return { answer: { kind: "read", reading: value }, ...feedback };
    },
  };
  const surroundings: Omit<Surroundings, "room"> = {
    ...place,
    about: { ...task.about, part: null, tree },
    limits: { ...config.limits, repliesMax },
    lookUp: (lines, files, charsMax) =>
      serveRequests(lines, files, place, Math.min(charsMax, sectionCharsMax)),
  };
  const terms = { nonce: nonceOf(seed, task.key), variant: null, workspace: "" };
  const tokens = Math.min(task.tokensMax ?? Infinity, conversationTokens(config, windowTokens));
  try {
    const answer = await inShrinkingRoom(tokens, call, (room, measured) =>
      converseIn(dialogue, { ...surroundings, room }, terms, measured),
    );
    if (answer.kind === "read") return ok(answer.reading);
    const earlier = await task.earlier?.();
    return earlier ? ok(earlier) : no(task.failure ?? answer.cause);
  } catch (error) {
    const earlier = error instanceof OutsideError && (await task.earlier?.());
    if (!earlier) throw error;
    return ok(earlier);
  }
}
