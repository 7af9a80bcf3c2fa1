// Ballots on failing cases as models write them: no objection may get lost.
import { describe, expect, it } from "vitest";
import { readCaseBallot } from "../../../src/features/whole-program/model/case-ballot.ts";

describe("a ballot on failing cases", () => {
  const read = (text: string, cases = 2) => {
    const findings = Array.from({ length: cases }, (_, i) => ({ id: `${i + 1}` }));
    const marks = readCaseBallot(text, findings);
    return marks.ok
      ? marks.value.map((one) => `${one.finding} ${one.verdict} ${one.why}`.trim())
      : null;
  };

  it.each([
    "test: 1 2",
    "Test: 1–2.",
    "- **test**: [1], [2]",
    "test: 1 and 2",
    "test: 1-2\ncode: none",
  ])("reads %j", (text) => {
    expect(read(text)).toEqual(["1 fine", "2 fine"]);
  });

  it.each([
    "code: 3 4 - 0 is lost",
    "code: 3 and 4: 0 is lost",
    "code: #3, #4 — 0 is lost",
    "code: 3 - 0 is lost\n4 - 0 is lost",
    "code:\n- 3: 0 is lost\n  - [4] - 0 is lost",
    "code: 3 - 0 is lost; 4: 0 is lost",
  ])("lets the objections in %j prevail", (text) => {
    expect(read(`${text}\ntest: 1-4`, 4)?.slice(2)).toEqual([
      "3 misses 0 is lost",
      "4 misses 0 is lost",
    ]);
  });

  it("keeps the sign of a number that begins a reason", () => {
    expect(read("test: 1\ncode: 2 - -3 is wanted")?.[1]).toBe("2 misses -3 is wanted");
  });

  it.each([
    "Looks good.",
    "test: 1",
    "test: 0-2",
    "test: 1-10",
    "test: 1 2\ncode: version B drops null",
  ])("is asked for again after %j", (text) => {
    expect(read(text)).toBeNull();
  });
});
