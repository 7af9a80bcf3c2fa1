// Describes the red flags of elected code.
import { describe, expect, it } from "vitest";
import { flagLine, flagMeanings } from "../../../src/core/pull-request/report.ts";
import { elect, opened, planOf, plus, unit } from "../run/facts.ts";

describe("the report on red flags", () => {
  it("names the flags of elected code", () => {
    const run = opened(planOf(unit("u1")));
    expect(flagLine(run)).toBeNull();
    const flagged = plus(run, elect(0, 1, { warned: ["debug"] }));
    expect(flagLine(flagged)).toBe("red flags on elected code: debug");
  });

  it("says what flags mean, in the table's order, and nothing of unknown ones", () => {
    expect(
      flagMeanings(["large", "swallowed", "constructor"]).map((line) => line.slice(0, 14)),
    ).toEqual(["- `large`: The", "- `swallowed`:"]);
  });
});
