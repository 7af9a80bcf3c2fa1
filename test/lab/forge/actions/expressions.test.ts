// Expressions in a workflow file.
import { describe, expect, it } from "vitest";
import { expand, holds } from "../../../../lab/forge/actions/expressions.ts";

const contexts = { github: { event: { labels: [{ name: "Bug" }], body: "${{ 1 }}" } } };

describe("an expression", () => {
  it.each([
    ["a ${{ github.event.labels[0].name }} b ${{ 2 > 1 }}", "a Bug b true"],
    ["${{ github.event.missing.name }}", ""],
    ["${{ format('{0}}}', 'x') }}", "x}"],
    ["${{ github.event.body }}", "${{ 1 }}"],
  ])("%s becomes %j", (text, value) => expect(expand(text, contexts)).toBe(value));

  it("cannot read a context that is not available there", () => {
    expect(() => expand("${{ secrets.KEY }}", contexts)).toThrow("secrets");
  });

  it.each([
    ["contains(github.event.labels.*.name, 'bug')", "success", true],
    ["${{ !github.event.labels }}", "success", false],
    ["${{ false }} && ${{ false }}", "success", true],
    ["true", "failure", false],
    ["always()", "failure", true],
    ["failure() && false", "failure", false],
  ] as const)("as a condition, %s after %s is %s", (condition, standing, value) => {
    expect(holds(condition, contexts, standing)).toBe(value);
  });
});
