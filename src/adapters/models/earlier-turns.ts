// How the earlier turns of a conversation are sent back. Servers want the reasoning of their own
// replies with them, but some accept it only after exactly the history that it followed.
import { hash } from "node:crypto";
import type { Prompt, Turn } from "../../core/prompts/prompt.ts";
import { turnAsText } from "../../core/prompts/question.ts";
import { openPrompts } from "../../core/text/templates.ts";
import { imagesField, openingParts, unshownNote, type History, type WireRequest } from "./wire.ts";

const prompts = openPrompts("src/adapters/models/earlier-turns.yaml");

/** A server that has refused a conversation so often would refuse every turn of every other. */
const refusalsMax = 2;

type PlannedRequest = Omit<WireRequest, "history">;

const digestOf = (...parts: readonly unknown[]): string => hash("sha256", JSON.stringify(parts));

function withoutNative({ reply, calls = [], feedback, images }: Turn): Turn {
  return { reply, calls, feedback, ...(images && { images }) };
}

function withoutImages({ images = [], ...turn }: Turn): Turn {
  return { ...turn, feedback: images.map(unshownNote).join("") + turn.feedback };
}

/** The request with its turns in a form that the server accepts, as far as that is known. */
export function withAcceptedTurns(planned: PlannedRequest): WireRequest {
  const { system, user, turns = [] } = planned.prompt;
  let key = digestOf(system, user);
  const keys = turns.map((turn) => (key = digestOf(key, withoutNative(turn))));
  const reasoning = refusedOf("reasoning", keys, planned);
  const messages = refusedOf("turns", keys, planned);
  const { shown, ...images } = withAcceptedImages(planned, keys, messages.count);
  const allowed = shown.map((turn, i) => (i < reasoning.count ? withoutNative(turn) : turn));
  const prompt = retellTurns({ ...planned.prompt, turns: allowed }, messages.count);
  const { sent, digest } = dropStaleReasoning({ ...planned, prompt });
  const isReplayed = sent.some(({ native }) => native) || planned.without.has(reasoning.next);
  const fallbacks: History["fallbacks"] =
    turns.length === 0 ? [] : [...(isReplayed ? [reasoning.next] : []), messages.next];
  return {
    ...planned,
    prompt: { ...prompt, turns: sent },
    history: { digest, fallbacks, ...images },
  };
}

/**
 * A refusal of images lasts for the rest of its conversation, and concerns no other. It first
 * spares the images before the newest, which were accepted and are in the cache.
 * @param retold so many of the first turns become text, which holds no images.
 */
function withAcceptedImages({ prompt, without }: PlannedRequest, keys: string[], retold: number) {
  const { system, user, images = [], turns = [] } = prompt;
  const all = `images ${digestOf(system, user)}` as const;
  const fields = keys.map((key) => `images ${key}` as const);
  const pictured = fields.filter((_, i) => turns[i]?.images?.length);
  const from = pictured.find((one) => without.has(one)) ?? pictured.at(-1) ?? all;
  const end = without.has(all) ? 0 : without.has(from) ? fields.indexOf(from) : turns.length;
  const isShown = (i: number): boolean => i >= retold && i < end;
  const imageFallbacks = [
    ...(pictured.indexOf(from) > 0 ? [from] : []),
    ...(pictured.length > 0 ? [all] : []),
    ...(images.length > 0 ? [imagesField(images)] : []),
  ];
  const lacksImages = turns.some((turn, i) => !isShown(i) && turn.images?.length);
  const shown = turns.map((turn, i) => (isShown(i) ? turn : withoutImages(turn)));
  return { shown, imageFallbacks, lacksImages };
}

/**
 * A refusal is remembered by the key of the conversation's last turn. So it concerns no other
 * conversation and no later turn, and what is sent after it stays the same for the cache.
 * @returns how many of the first turns were refused in this form, and what to remember next.
 */
function refusedOf(form: "reasoning" | "turns", keys: string[], { without }: PlannedRequest) {
  const fields = keys.map((key) => `${form} ${key}` as const);
  const earlierRefusals = fields.slice(0, -1).filter((field) => without.has(field)).length;
  const always = `earlier ${form}` as const;
  if (without.has(always)) return { count: keys.length, next: always };
  return {
    count: fields.findLastIndex((field) => without.has(field)) + 1,
    next: earlierRefusals >= refusalsMax ? always : (fields.at(-1) ?? always),
  };
}

/** Moves the first turns into the user's message, where no server asks for their reasoning. */
function retellTurns(prompt: Prompt, count: number): Prompt {
  const { user, turns = [] } = prompt;
  const retold = turns
    .slice(0, count)
    .map(turnAsText)
    .map(({ reply, feedback }) => prompts("retoldTurn", { reply, feedback }));
  return { ...prompt, user: [user, ...retold].join("\n\n"), turns: turns.slice(count) };
}

/**
 * Leaves out the reasoning that another model wrote, or that followed another history: turns were
 * trimmed since, or the conversation was resumed under a changed first message.
 */
function dropStaleReasoning(request: PlannedRequest) {
  const { api, model, prompt } = request;
  let digest = digestOf(api, prompt.system, prompt.tools ?? [], openingParts(request));
  const sent = (prompt.turns ?? []).map((turn) => {
    const { native } = turn;
    const isValid =
      native?.model === model && (native.after === digest || outlastsChanges(request, native.json));
    const kept = isValid ? turn : withoutNative(turn);
    digest = digestOf(digest, withoutNative(turn), kept.native?.json ?? null);
    return kept;
  });
  return { sent, digest };
}

/**
 * Over chat completions, Gemini and DeepSeek refuse a turn without its reasoning, whatever came
 * before it. Only Claude's thinking blocks, which gateways pass on, are bound to their history.
 */
const outlastsChanges = ({ api, model }: PlannedRequest, json: string): boolean =>
  api === "chat" && !/claude/i.test(model) && !/"thinking_blocks"|"format":"anthropic/.test(json);
