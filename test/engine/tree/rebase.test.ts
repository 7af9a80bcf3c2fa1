// What a child run changed, carried onto a line that moved on meanwhile.
import { describe, expect, it } from "vitest";
import { electedPhase } from "../../../src/core/run/unit/state.ts";
import { electedTests } from "../../../src/engine/actions/verification.ts";
import { rebaseChanges } from "../../../src/engine/tree/merge.ts";
import { treeOf } from "../../core/patch/trees.ts";
import { elect, opened, planOf, plus, stateOf, unit } from "../../core/run/facts.ts";

const base = treeOf({ "a.js": "a", "b.js": "b", "c.js": "c" });
const made = treeOf({ "a.js": "A", "c.js": "c", "d.js": "d" });

describe("what a child made", () => {
  it("is its own changes on top of everybody else's", () => {
    const onto = treeOf({ "a.js": "a", "b.js": "b", "c.js": "C", "e.js": "e" });
    const result = rebaseChanges(base, made, onto);
    const shown = result.ok && result.value.map(({ path, entry }) => [path, entry?.content]);
    expect(shown).toEqual([
      ["a.js", "A"],
      ["b.js", undefined],
      ["d.js", "d"],
    ]);
  });

  it.each([
    ["written", { "a.js": "other", "b.js": "b", "c.js": "c" }, "a.js"],
    ["deleted", { "b.js": "b", "c.js": "c" }, "a.js"],
    ["made", { "a.js": "a", "b.js": "b", "c.js": "c", "d.js": "other" }, "d.js"],
  ])("is refused where a file of it was %s otherwise", (_how, onto, path) => {
    const result = rebaseChanges(base, made, treeOf(onto));
    expect(result.ok || result.error).toBe(`${path} was changed on both branches`);
  });

  it("is nothing where the run branch has it already", () => {
    expect(rebaseChanges(base, made, made)).toEqual({ ok: true, value: [] });
  });

  it("is judged by the tests that it wrote", () => {
    const { phase } = stateOf(plus(opened(planOf(unit("u1"))), elect(0)), 0);
    const changes = ["src/a.ts", "test/a.test.ts"].flatMap((path) =>
      [...treeOf({ [path]: "" })].map(([name, entry]) => ({ path: name, entry })),
    );
    expect(electedTests(electedPhase(null), changes, base)).toEqual(["test/a.test.ts"]);
    expect(phase.kind === "elected" && electedTests(phase, changes, base)).toEqual([]);
  });
});
