// The Model port whose calls any worker makes, and the worker's side of it.
import { randomUUID } from "node:crypto";
import type { CallWait, WaitListener } from "../../../core/prompts/call-waits.ts";
import type { Draw, Prompt, Sample } from "../../../core/prompts/prompt.ts";
import { usageMaxOf } from "../../../engine/budget/tokens.ts";
import type { Model } from "../../../engine/ports.ts";
import type { ServerKnowledge } from "../../../engine/stores.ts";
import type { AskWorker, Performer } from "./ask-and-perform.ts";
import { jobChannel, type QueueWorker } from "./queue.ts";

interface ModelRequest {
  /** Begins each notification that says what the call waits for. */
  readonly id: string;
  readonly prompt: Prompt;
  readonly draw: Draw;
  readonly learned: ServerKnowledge | undefined;
}

interface ModelResponse {
  readonly sample: Sample;
  readonly learned: ServerKnowledge | undefined;
}

const failedSample = (because: string) =>
  ({ kind: "failed", because, retryAfterMs: null }) as const;

/** Prices and estimates are the local client's, which learns what the performers have learned. */
export function queuedModel({ db, member }: QueueWorker, ask: AskWorker, local: Model): Model {
  const listeners = new Map<string, WaitListener | undefined>();
  const unlisten = db.listen(jobChannel, (payload) => {
    const [id = "", cause = null] = payload?.split(" ") ?? [];
    listeners.get(id)?.(cause as CallWait | null);
  });
  member.lost.addEventListener("abort", unlisten);
  return {
    ...local,
    async sample(given, draw, ended, onWait) {
      const prompt = { ...given, about: { ...given.about, tree: new Map() } };
      const most = usageMaxOf(local, prompt, draw);
      const request: ModelRequest = {
        id: randomUUID(),
        prompt,
        draw,
        learned: local.learned?.(draw),
      };
      listeners.set(request.id, onWait);
      const answer = await ask<ModelResponse>({ queue: "model", repository: "" }, request, ended);
      listeners.delete(request.id);
      const again = !member.lost.aborted && ({ isWorkerLost: true } as const);
      switch (answer.kind) {
        case "withdrawn":
          return failedSample("Quorum was stopped before the model was asked");
        case "failed":
          return { ...failedSample(`the model call failed: ${answer.because}`), usage: most };
        case "lost":
          return {
            ...failedSample("the worker that made the model call is gone"),
            usage: most,
            ...again,
          };
        case "done": {
          const { sample, learned } = answer.value;
          if (learned) local.learned?.(draw, learned);
          const isCutOff = answer.isInterrupted && sample.kind === "failed";
          return isCutOff ? { ...sample, ...again } : sample;
        }
      }
    },
  };
}

/** It takes every call: the model's limit has admitted each before it was sent. */
export const modelPerformer = (place: QueueWorker, local: Model): Performer<ModelRequest> => ({
  queue: "model",
  batch: 4,
  capacity: () => Infinity,
  async perform({ id, prompt, draw, learned }, signal): Promise<ModelResponse> {
    if (learned) local.learned?.(draw, learned);
    const sample = await local.sample(prompt, draw, signal, notifyOfWaits(place, id));
    return { sample, learned: local.learned?.(draw) };
  },
});

/** Sends each change, in order. One that is lost only leaves a progress line out of date. */
function notifyOfWaits({ db }: QueueWorker, id: string): WaitListener {
  let last: CallWait | null = null;
  let sent: Promise<unknown> = Promise.resolve();
  return (cause) => {
    if (cause === last) return;
    last = cause;
    const values = [jobChannel, cause ? `${id} ${cause}` : id];
    sent = sent.then(() => db.query("select pg_notify($1, $2)", values)).catch(() => {});
  };
}
