// The answer book as a Model: no language model, but prepared answers that are drawn by seed.
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Model } from "../../engine/ports.ts";
import { chanceOf, detours, drawWeighted, type Book, type Chance } from "./book.ts";
import { replyTo } from "./replies.ts";

interface BookOptions {
  readonly book: Book;
  /** `QUORUM_SEED`: the same seed gives the same answers, whatever the order of the questions. */
  readonly seed: string | number;
}

/**
 * Draws by hash of seed, question, turn and the draw's seed. A sample carries text, finish and
 * usage (at no cost) like any model's; nothing in it tells a right answer from a wrong one.
 */
export const openBook = (options: BookOptions): Model => ({
  isBook: true,
  sample: (prompt, draw) => Promise.resolve(drawSample(options, prompt, draw)),
  costMax: () => 0,
});

function drawSample({ book, seed }: BookOptions, prompt: Prompt, draw: Draw): Sample {
  const { task, unit, part } = prompt.about;
  const turn = prompt.turns?.length ?? 0;
  const chance = chanceOf([seed, task.role, part ?? "", unit?.id ?? "", turn, draw.seed]);
  const reply = replyTo({ book, prompt, chance });
  if (!reply.ok) return missingEntrySample(prompt, reply.error);
  const { text } = reply.value;
  const odds = { ...reply.value.odds, ...(turn > 0 ? { looking: 0 } : {}) };
  const kinds = ["right", "wrong", ...detours] as const;
  switch (drawWeighted(kinds, (kind) => odds[kind], chance("kind")) ?? "right") {
    case "right":
    case "wrong":
      return completeSample(prompt, text);
    case "looking":
      return completeSample(
        prompt,
        ["LIST .", ...(unit?.files ?? []).map((f) => `READ ${f}`)].join("\n"),
      );
    case "truncated":
      return truncatedSample(prompt, text, chance);
    case "overlong":
      return overlongSample(prompt, text);
    case "misformatted":
      return misformattedSample(prompt, text, chance);
    case "refusing":
      return refusedSample(prompt, chance);
  }
}

// Samples, among them those that must not count: cut off, too long, in another form, or refused.

const charactersPerToken = 3.6;
/** How many times longer than allowed an overlong reply is. */
const excess = 2.5;
const preamble = "Let me think this through first.\n";

const refusals = [
  "I can't help with this change.",
  "I am not able to make this edit without seeing the rest of the repository.",
  "Sorry, the task is not clear enough for me to answer it.",
];

/** The answer as a sample that stopped by itself; tokens are counted as characters / 3.6. */
export const completeSample = (prompt: Prompt, text: string): Sample => ({
  kind: "answered",
  text,
  finish: "stop",
  usage: usageOf(prompt, text),
});

/** 30 to 90 % of a reply, ended by the token limit. */
function truncatedSample(prompt: Prompt, reply: string, chance: Chance): Sample {
  const text = preamble + reply.slice(0, Math.floor(reply.length * (0.3 + 0.6 * chance("cut"))));
  return { kind: "answered", text, finish: "length", usage: usageOf(prompt, text) };
}

/** A reply that repeats itself until it is longer than allowed. */
function overlongSample(prompt: Prompt, reply: string): Sample {
  const length = prompt.outputTokensMax * charactersPerToken * excess;
  return completeSample(prompt, preamble.repeat(Math.ceil(length / preamble.length)) + reply);
}

/** One of: JSON, a block quote, a promise without an answer, nothing. */
function misformattedSample(prompt: Prompt, reply: string, chance: Chance): Sample {
  const forms = [JSON.stringify({ reply }), reply.replace(/^/gmu, "> "), preamble, ""];
  return completeSample(prompt, forms[Math.floor(chance("form") * forms.length)] ?? "");
}

function refusedSample(prompt: Prompt, chance: Chance): Sample {
  const text = refusals[Math.floor(chance("refusal") * refusals.length)] ?? "";
  return { kind: "refused", text, usage: usageOf(prompt, text) };
}

/** What is said where the book has nothing: spoiled, naming what is missing. */
const missingEntrySample = (prompt: Prompt, missing: string): Sample => ({
  kind: "refused",
  text: `The answer book ${missing}.`,
  usage: usageOf(prompt, missing),
});

function usageOf(prompt: Prompt, answer: string) {
  const tokens = (text: string): number => Math.ceil(text.length / charactersPerToken);
  const turns = (prompt.turns ?? []).map(({ reply, feedback }) => reply + feedback);
  return {
    inputTokens: tokens(prompt.system + prompt.user + turns.join("")),
    outputTokens: tokens(answer),
    microUsd: 0,
  };
}
