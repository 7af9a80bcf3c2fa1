// What a microagent is asked and what comes back: plain values on both sides of the Model port.
import type { Unit } from "../brief/brief.ts";
import type { Effort } from "../config/effort.ts";
import type { Task } from "../election/election.ts";
import type { Tree } from "../tree.ts";

/** The setup agent's question belongs to no election. */
export const setupTask = { role: "setup", round: 0, n: 0 } as const;

/** Neither does a question about people's words, such as what a comment asks for. */
export const messageTask = { role: "message", round: 0, n: 0 } as const;

/** Nor do the questions to the editor. */
export const editTask = { role: "edit", round: 0, n: 0 } as const;
export const describeTask = { role: "describe", round: 0, n: 0 } as const;

/** The judge of decisions is asked at the end of another agent's sample. */
export const judgeTask = { role: "judge", round: 0, n: 0 } as const;

/** What a prompt is about. An answer book looks its answers up by it; no model server gets it. */
export interface PromptSubject {
  /** Briefs, versions and findings stand in the order in which the prompt shows them. */
  readonly task:
    | Task
    | typeof setupTask
    | typeof messageTask
    | typeof editTask
    | typeof describeTask
    | typeof judgeTask;
  /** Null for the brief of a run. */
  readonly unit: Unit | null;
  /** In a child run, the title of the part that it works on. */
  readonly part: string | null;
  readonly tree: Tree;
}

/** A picture that the text of a prompt refers to by its name. */
export interface Image {
  readonly name: string;
  readonly mediaType: "image/png" | "image/jpeg" | "image/gif" | "image/webp";
  readonly base64: string;
}

interface Tool {
  readonly name: string;
  readonly description: string;
  /** The JSON Schema of an object. */
  readonly parameters: Readonly<Record<string, unknown>>;
}

export interface ToolCall {
  readonly id: string;
  readonly name: string;
  /** As the model wrote them, so not always valid JSON. */
  readonly arguments: string;
}

/** A reply in its API's own form, with the sealed reasoning that its model wants back. */
interface NativeReply {
  readonly model: string;
  readonly json: string;
  /** The digest of the history that it followed. After another, a server may refuse it. */
  readonly after?: string;
}

/** What the model replied, then what it was told: the results of its calls, and `feedback`. */
export interface Turn {
  readonly reply: string;
  readonly calls?: readonly (ToolCall & { readonly result: string })[];
  readonly native?: NativeReply;
  readonly feedback: string;
  /** What its tools showed. They follow the results, and come before `feedback`. */
  readonly images?: readonly Image[];
}

/** The input tokens of a call, as its server counted them. */
export interface CountedInput {
  readonly tokens: number;
  /** The digest of the model and the first messages, for which alone the count holds. */
  readonly of: string;
}

export interface Prompt {
  readonly about: PromptSubject;
  readonly system: string;
  readonly user: string;
  /** Shown before `user`. A model that takes no images is told that they were left out. */
  readonly images?: readonly Image[];
  /**
   * A cache mark: so many characters of `user` are the same in all samples of this question. The
   * end of the conversation is always marked.
   */
  readonly sharedChars?: number;
  readonly tools?: readonly Tool[];
  /** The conversation after `user`, oldest first. */
  readonly turns?: readonly Turn[];
  /** The most output tokens that an answer may take. */
  readonly outputTokensMax: number;
  /** Of the call that the last turn replies to. Earlier turns may have been dropped since. */
  readonly counted?: CountedInput;
  /** Reasoning has to fit into `outputTokensMax` too, because the budget covers no more. */
  readonly hasNoReasoningRoom?: true;
  /** Its effort is above `high`, so its reasoning gets more room. */
  readonly reasonsAtLength?: true;
}

/** How one sample is drawn. */
export interface Draw {
  /** Index into the configured models. */
  readonly model: number;
  /** Prompt variant, 0 or more; model and variant make the stratum. */
  readonly variant: number;
  readonly temperature: number;
  readonly seed: number;
  /** Absent: as the server does by default. */
  readonly effort?: Effort;
  /** The settings have chosen it for this role, which wins over a choice for the model. */
  readonly isEffortChosen?: true;
  /** A person waits for the reply, so no slower tier is used. */
  readonly isAwaited?: true;
  /** Waiting calls stand in a fair queue by repository. Absent in a local run. */
  readonly repository?: number;
  /** The slot of the model's limit that the sender of a job holds for it. */
  readonly slot?: string;
}

/** What the model did. Everything that went wrong is a value, never an exception. */
export type Sample =
  | {
      readonly kind: "answered";
      readonly text: string;
      /** `stop` = complete; `length` = cut off by the token limit; `filter` = withheld. */
      readonly finish: "stop" | "length" | "filter";
      /** The output limit, if the reply was cut off because thinking took most of it. */
      readonly thinkingCutAt?: number;
      /** Absent for none. The next turn gives each a result, and hands `native` back. */
      readonly calls?: readonly ToolCall[];
      readonly native?: NativeReply;
      /** For the next prompt of the conversation. */
      readonly counted?: CountedInput;
      /** The budget covers only a few more calls, which the next turn says. */
      readonly isHurried?: true;
      /** The model was not shown the prompt's own images. */
      readonly imagesLeftOut?: true;
      /** It was not shown some images of the turns. */
      readonly turnImagesLeftOut?: true;
      readonly usage: Usage;
    }
  | { readonly kind: "refused"; readonly text: string; readonly usage: Usage }
  /** The call failed or its outcome is unknown. Retried, never counted. */
  | {
      readonly kind: "failed";
      readonly because: string;
      readonly retryAfterMs: number | null;
      /** True when asking again cannot help before a person acts: key, quota, too long a prompt. */
      readonly lasting?: boolean;
      /** The prompt does not fit the model's context; `lasting` too, but a shorter one may do. */
      readonly tooLong?: true;
      /** The server is overloaded or at a rate limit, and its calls are paused. */
      readonly isBusy?: true;
      /** The most that it may have taken all the same; absent: nothing. */
      readonly usage?: Usage;
      /** The call completed, so `usage` is the server's own count. */
      readonly completed?: true;
      /** The worker that made the call is gone: it is made again, and counts as no failure. */
      readonly isWorkerLost?: true;
    };

export interface Usage {
  readonly inputTokens: number;
  /** Of `inputTokens`, those that the server took from its cache; absent for none. */
  readonly cachedInputTokens?: number;
  readonly outputTokens: number;
  /** Cost in millionths of a dollar. */
  readonly microUsd: number;
}
