// A reply of any API as a sample, with what cut it short if something did.
import type { Usage } from "../../core/prompts/prompt.ts";
import type { Answered } from "../../core/prompts/reply.ts";
import type { Reply, Request } from "./wire.ts";

/**
 * An unknown ending counts as cut off, because a part must never be taken for the whole.
 * @param reasoningTokens as the server counted them; 0 where it did not.
 */
export function sampleOfReply(
  reply: Reply,
  { prompt, model, images, outputTokensMax: limit }: Request,
  usage: Usage,
  reasoningTokens: number,
): Answered {
  const { text, thought, ending, native } = reply;
  if (reply.refusal !== null) return { kind: "refused", text: reply.refusal, usage };
  // Many servers hide thinking. At a generous 2 characters a token, the answer is under half.
  const isShort = text.length < limit && (text === "" || usage.outputTokens >= 0.9 * limit);
  const thinks = isShort || thought.length > text.length || reasoningTokens > limit / 2;
  // A call that was cut off is incomplete, and one that nobody offered cannot be answered.
  const calls = ending === "stop" && prompt.tools?.length ? reply.calls : [];
  const hasCalls = calls.length > 0;
  return {
    kind: "answered",
    text,
    finish: ending === "stop" || ending === "filter" ? ending : "length",
    usage,
    ...(ending === "limit" && thinks && { thinkingCutAt: prompt.outputTokensMax }),
    ...(hasCalls && { calls }),
    ...(hasCalls && native !== undefined && { native: { model, json: JSON.stringify(native) } }),
    ...((prompt.images?.length ?? 0) > images.length && { imagesLeftOut: true }),
  };
}
