// Answers that must not count: cut off, too long, in another form, or refused.
import type { Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Chance } from "./chance.ts";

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
export const complete = (prompt: Prompt, text: string): Sample => ({
  kind: "answered",
  text,
  finish: "stop",
  usage: usageOf(prompt, text),
});

/** 30 to 90 % of a reply, ended by the token limit. */
export function truncated(prompt: Prompt, reply: string, chance: Chance): Sample {
  const text = preamble + reply.slice(0, Math.floor(reply.length * (0.3 + 0.6 * chance("cut"))));
  return { kind: "answered", text, finish: "length", usage: usageOf(prompt, text) };
}

/** A reply that repeats itself until it is longer than allowed. */
export function overlong(prompt: Prompt, reply: string): Sample {
  const length = prompt.outputTokensMax * charactersPerToken * excess;
  return complete(prompt, preamble.repeat(Math.ceil(length / preamble.length)) + reply);
}

/** One of: JSON, a block quote, a promise without an answer, nothing. */
export function misformatted(prompt: Prompt, reply: string, chance: Chance): Sample {
  const forms = [JSON.stringify({ reply }), reply.replace(/^/gmu, "> "), preamble, ""];
  return complete(prompt, forms[Math.floor(chance("form") * forms.length)] ?? "");
}

/** The model declines. */
export function refused(prompt: Prompt, chance: Chance): Sample {
  const text = refusals[Math.floor(chance("refusal") * refusals.length)] ?? "";
  return { kind: "refused", text, usage: usageOf(prompt, text) };
}

/** What is said where the book has nothing: spoiled, naming what is missing. */
export const unanswered = (prompt: Prompt, missing: string): Sample => ({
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
