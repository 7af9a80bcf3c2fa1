// The limits in a response's headers, also where they make no sense.
import { expect, it } from "vitest";
import { readAllowances } from "../../../src/adapters/models/announced-limits.ts";

const read = (name: string, limit: string, remaining: string, reset = "") =>
  readAllowances(
    new Headers(
      Object.entries({ limit, remaining, reset }).map(([part, text]): [string, string] => [
        name.replace("*", part),
        text,
      ]),
    ),
  );

it.each([
  ["x-ratelimit-*-tokens", "30s", "tokens", 1],
  ["x-ratelimit-*-tokens", "500ms", "tokens", 60],
  ["x-ratelimit-*-requests", "11h59m1.5s", "requests", 1],
  ["anthropic-ratelimit-input-tokens-*", "2027-01-01T00:00:30Z", "uncachedTokens", 1],
])("reads %s with the reset %s", (name, reset, measure, refillPerMs) => {
  expect(read(name, "60000", "30000", reset)).toEqual([
    { measure, max: 60_000, left: 30_000, refillPerMs },
  ]);
});

it.each([
  ["-1", "-1"],
  ["0", "0"],
  ["100", ""],
  ["", "0"],
  ["many", "1"],
  ["10", "11"],
])("ignores a limit of '%s' with '%s' left", (limit, left) => {
  expect(read("x-ratelimit-*-tokens", limit, left)).toEqual([]);
});
