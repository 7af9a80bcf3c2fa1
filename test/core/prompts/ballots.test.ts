// Ballots as models write them: no approval, fault or objection may get lost.
import { describe, expect, it } from "vitest";
import { askApproval, readApproval } from "../../../src/core/prompts/brief.ts";

const example = ({ form }: { readonly form: string }): string => form.split("\n\n", 1)[0] ?? "";

describe("a ballot on briefs", () => {
  it.each([
    ["approve: A B", [true, true]],
    ["**Approve:** Briefs A and B.", [true, true]],
    ["approve: `B`\n\nA is close.", [false, true]],
    ["approve: A\napprove: None", [false, false]],
  ])("reads %j", (text, approvals) => {
    expect(readApproval(text, 2)).toMatchObject({
      value: approvals.map((approved) => ({ approved })),
    });
  });

  it.each(["A", "approve:", "approve: C", "approve: A, not B"])("does not guess at %j", (text) => {
    expect(readApproval(text, 2).ok).toBe(false);
  });

  it.each(["", "B:none", "B: -", "B:missing", "B:(not covered)"])(
    "counts no demand for %j",
    (said) => {
      const text = `demand: x => x + 1 => A:R1 ${said}\ndemand: y => A: R2,R3 B:reply\napprove: A B`;
      expect(readApproval(text, 2)).toMatchObject({ value: [{ covered: 2 }, { covered: 1 }] });
    },
  );

  it.each([
    ["fault: Brief B: forgets ceil\napprove: A", ["", "forgets ceil"]],
    ["fault: Both forget ceil\napprove: none", ["Both forget ceil", "Both forget ceil"]],
    ["fault: none\napprove: A B", ["", ""]],
  ])("keeps the faults of %j", (text, faults) => {
    expect(readApproval(text, 2)).toMatchObject({ value: faults.map((fault) => ({ fault })) });
  });

  it("may be its form's example", () => {
    expect(readApproval(example(askApproval([], [])), 2).ok).toBe(true);
  });
});
