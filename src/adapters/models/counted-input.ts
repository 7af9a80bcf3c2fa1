// Carries a server's count of input tokens from one call of a conversation to the next, whose
// reservation starts from it.
import { hash } from "node:crypto";
import type { Prompt } from "../../core/prompts/prompt.ts";
import { imageTokensMax, messagesOf } from "../../engine/budget/tokens.ts";
import { apiOf, type CallOutcome, type ModelServer } from "./server-state.ts";

/** A count below either bound may be a gateway's placeholder. */
const tokensMin = 1000;
const charsPerTokenMax = 12;

const digestOf = ({ system, user, tools, images = [] }: Prompt, server: ModelServer): string =>
  hash(
    "sha256",
    JSON.stringify([server.setting.name, apiOf(server), system, user, tools, images.length]),
  );

/** Adds the count to an answer, if it is plausible. */
export function attachCount(
  outcome: CallOutcome,
  prompt: Prompt,
  server: ModelServer,
): CallOutcome {
  const { sample, countedInput: tokens = 0 } = outcome;
  if (sample.kind !== "answered") return outcome;
  const chars = messagesOf(prompt).reduce((sum, { content }) => sum + content.length, 0);
  if (tokens < Math.max(tokensMin, chars / charsPerTokenMax)) return outcome;
  const unseen = sample.imagesLeftOut ? (prompt.images?.length ?? 0) * imageTokensMax : 0;
  const counted = { tokens: tokens + unseen, of: digestOf(prompt, server) };
  return { ...outcome, sample: { ...sample, counted } };
}

/** A count says nothing about another model's tokenizer, or about other first messages. */
export function dropForeignCount(prompt: Prompt, server: ModelServer): Prompt {
  const { counted, ...uncounted } = prompt;
  return counted && counted.of === digestOf(prompt, server) ? prompt : uncounted;
}
