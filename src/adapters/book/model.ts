// The answer book as a Model: no language model, but prepared answers that are drawn by seed.
import type { Draw, Prompt, Sample } from "../../core/prompts/prompt.ts";
import type { Syntax } from "../../core/patch/syntax.ts";
import type { Model } from "../../engine/ports.ts";
import { detours, type Book } from "./book.ts";
import { chanceOf, drawn } from "./chance.ts";
import { replyTo } from "./replies.ts";
import { complete, misformatted, overlong, refused, truncated, unanswered } from "./spoil.ts";

interface BookOptions {
  readonly book: Book;
  /** `QUORUM_SEED`: the same seed gives the same answers, whatever the order of the questions. */
  readonly seed: string | number;
  /** Finds the symbols that a book of format 1 replaces. */
  readonly syntax: Syntax;
}

/**
 * Draws by hash of seed, question, turn and the draw's seed. A sample carries text, finish and
 * usage (at no cost) like any model's; nothing in it tells a right answer from a wrong one.
 */
export const openBook = (options: BookOptions): Model => ({
  sample: (prompt, draw) => Promise.resolve(answered(options, prompt, draw)),
  costMax: () => 0,
});

function answered({ book, seed, syntax }: BookOptions, prompt: Prompt, draw: Draw): Sample {
  const { task, unit, part } = prompt.about;
  const turn = prompt.turns?.length ?? 0;
  const chance = chanceOf([seed, task.role, part ?? "", unit?.id ?? "", turn, draw.seed]);
  const reply = replyTo({ book, prompt, syntax, chance });
  if (!reply.ok) return unanswered(prompt, reply.error);
  const { text } = reply.value;
  const odds = { ...reply.value.odds, ...(turn > 0 ? { looking: 0 } : {}) };
  const kinds = ["right", "wrong", ...detours] as const;
  switch (drawn(kinds, (kind) => odds[kind], chance("kind")) ?? "right") {
    case "right":
    case "wrong":
      return complete(prompt, text);
    case "looking":
      return complete(
        prompt,
        ["LIST .", ...(unit?.files ?? []).map((f) => `READ ${f}`)].join("\n"),
      );
    case "truncated":
      return truncated(prompt, text, chance);
    case "overlong":
      return overlong(prompt, text);
    case "misformatted":
      return misformatted(prompt, text, chance);
    case "refusing":
      return refused(prompt, chance);
  }
}
