// Each method chooses by its own evidence, and none by the hidden tests.
import { describe, expect, it } from "vitest";
import type { Checked } from "../../../lab/exercises/check.ts";
import * as methods from "../../../lab/exercises/methods.ts";
import { fullVote } from "../../../lab/panels.ts";
import { defaultConfig } from "../../../src/core/config/settings.ts";

/** @param seen a letter for each result, in upper case where its assertion holds. */
const answer = (key: string, isRight: boolean, seen: string): Checked => ({
  key,
  isRight,
  seen: Array.from(seen, (got) => ({ got, holds: got < "a" })),
});

const right = (key: string) => answer(key, true, "AB");
const subtle = answer("subtle", false, "Ac");
const broken = answer("broken", false, "xB");

describe("the methods", () => {
  it("one agent delivers its answer, or nothing", () => {
    expect(methods.oneAgent([subtle, right("a")])).toEqual({ outcome: "wrong", calls: 1 });
    expect(methods.oneAgent([null, right("a")]).outcome).toBe("asked");
  });

  it("votes for text split between right answers, and tests do not", () => {
    const all = [right("a"), right("b"), right("c"), subtle, subtle];
    expect(methods.majorityByText(all)).toEqual({ outcome: "wrong", calls: 5 });
    expect(methods.bestByTests(all)).toEqual({ outcome: "solved", calls: 7 });
  });

  it("the best by tests gives the example", () => {
    expect(methods.bestByTests([broken, subtle]).outcome).toBe("wrong");
    expect(methods.bestByTests([broken, null]).outcome).toBe("asked");
  });

  it.each([
    ["stops at three alike", [right("a"), broken, right("b"), right("c"), subtle], "solved", 6],
    ["elects a shared mistake", [subtle, subtle, subtle, right("a")], "wrong", 5],
    ["asks without a lead", [right("a"), subtle, right("b"), right("c"), subtle], "asked", 7],
  ])("the stop rule %s", (_, all, outcome, calls) => {
    expect(methods.countedByResults(all, { ...defaultConfig, vote: fullVote })).toEqual({
      outcome,
      calls,
    });
  });
});
