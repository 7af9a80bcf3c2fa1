// Amounts as people type them.
import { expect, it } from "vitest";
import { parseBudget } from "../../../src/core/command/table.ts";

it.each([
  ["runUsd", 10, ["10", "$10", "$ 10", "10$", "10 USD", "usd 10", "US$10", "10 dollars."]],
  ["runUsd", 2.5, ["2.50", "$2.5 USD"]],
  ["runUsd", 1000, ["$1,000"]],
  ["runTokens", 1_100_000, ["1100000 tokens", "1,100,000 tokens", "1100k tokens", "1.1M Tokens"]],
  ["unitUsd", 0.5, ["$.50 per unit"]],
  ["unitTokens", 90, ["90  tokens per unit"]],
])("reads %s of %d", (limit, amount, texts) => {
  expect(texts.map(parseBudget)).toEqual(texts.map(() => ({ ok: true, value: { limit, amount } })));
});

it.each([
  ["new total", ["", "ten", "-1", "+5", "2,50", "0,500", "€10", "1e3", "10k", "10 per day"]],
  ["at most 10000 dollars", ["0", "10001", "9".repeat(400)]],
  ["whole number", ["0 tokens", "1.5 tokens", "9999999m tokens"]],
])("refuses with “%s”", (words, texts) => {
  const refused = { ok: false, error: expect.stringContaining(words) };
  expect(texts.map(parseBudget)).toEqual(texts.map(() => refused));
});
