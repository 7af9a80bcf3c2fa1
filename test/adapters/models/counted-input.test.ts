// A reservation starts from the server's last count, wherever that count still holds.
import { expect, it } from "vitest";
import { openModel } from "../../../src/adapters/models/model.ts";
import type { Prompt } from "../../../src/core/prompts/prompt.ts";
import { manualClock } from "./manual-clock.ts";
import { completion, draw, prompt, saying, settings } from "./questions.ts";

const first = { ...prompt, user: "function ".repeat(32_000) };
const uncounted = { ...first, turns: [{ reply: "ls", feedback: "x".repeat(998) }] };

function counting(prompt_tokens: number) {
  const body = completion(saying("ls"), { usage: { prompt_tokens, completion_tokens: 1 } });
  const chosen = settings({ QUORUM_MODEL: "gpt-6.2-sol,other", QUORUM_PRICE_IN: "" });
  return openModel(chosen, manualClock(), null, undefined, async () => Response.json(body));
}

async function promptAfter(tokens: number): Promise<Prompt> {
  const sample = await counting(tokens).sample(first, draw);
  return { ...uncounted, ...("counted" in sample && { counted: sample.counted }) };
}

/** Another client, as after a restart. */
const reservedFor = (asked: Prompt, model = 0) => counting(0).costMax(asked, { ...draw, model });

it("reserves a cache miss of the counted tokens and new bytes, in their tier", async () => {
  expect(reservedFor(await promptAfter(80_000))).toBe((80_000 + 1000 + 5 * 32) * 2.5 + 100 * 10);
  expect(reservedFor(uncounted)).toBeGreaterThan(288_000 * 5);
});

it("counts bytes for another model, other first messages, and after a placeholder", async () => {
  const next = await promptAfter(80_000);
  expect(reservedFor(next, 1)).toBe(reservedFor(uncounted, 1));
  expect(reservedFor({ ...next, system: "Be quick." })).toBe(reservedFor(uncounted));
  expect(reservedFor(await promptAfter(1234))).toBe(reservedFor(uncounted));
});
