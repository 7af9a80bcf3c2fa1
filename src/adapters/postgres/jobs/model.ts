// The Model port whose calls any worker makes, and the worker's side of it.
import type { Draw, Prompt, Sample } from "../../../core/prompts/prompt.ts";
import { usageMaxOf } from "../../../engine/budget/tokens.ts";
import type { Model } from "../../../engine/ports.ts";
import type { ServerKnowledge } from "../../../engine/stores.ts";
import type { Member } from "../worker-lease.ts";
import type { AskWorker, Performer } from "./ask-and-perform.ts";

interface ModelRequest {
  readonly prompt: Prompt;
  readonly draw: Draw;
  readonly learned: ServerKnowledge | undefined;
}

interface ModelResponse {
  readonly sample: Sample;
  readonly learned: ServerKnowledge | undefined;
}

const falteredSample = (because: string) =>
  ({ kind: "faltered", because, retryAfterMs: null }) as const;

/** Prices and estimates are the local client's, which learns what the performers have learned. */
export function queuedModel(member: Member, ask: AskWorker, local: Model): Model {
  return {
    ...local,
    async sample(given, draw, ended) {
      const prompt = { ...given, about: { ...given.about, tree: new Map() } };
      const most = usageMaxOf(local, prompt, draw);
      const request: ModelRequest = { prompt, draw, learned: local.learned?.(draw) };
      const answer = await ask<ModelResponse>({ queue: "model", repository: "" }, request, ended);
      const again = !member.lost.aborted && ({ isWorkerLost: true } as const);
      switch (answer.kind) {
        case "withdrawn":
          return falteredSample("Quorum was stopped before the model was asked");
        case "failed":
          return { ...falteredSample(`the model call failed: ${answer.because}`), usage: most };
        case "lost":
          return {
            ...falteredSample("the worker that made the model call is gone"),
            usage: most,
            ...again,
          };
        case "done": {
          const { sample, learned } = answer.value;
          if (learned) local.learned?.(draw, learned);
          const isCutOff = answer.isInterrupted && sample.kind === "faltered";
          return isCutOff ? { ...sample, ...again } : sample;
        }
      }
    },
  };
}

/** It takes every call: the model's limit has admitted each before it was sent. */
export const modelPerformer = (local: Model): Performer<ModelRequest> => ({
  queue: "model",
  batch: 4,
  capacity: () => Infinity,
  async perform({ prompt, draw, learned }, signal): Promise<ModelResponse> {
    if (learned) local.learned?.(draw, learned);
    const sample = await local.sample(prompt, draw, signal);
    return { sample, learned: local.learned?.(draw) };
  },
});
