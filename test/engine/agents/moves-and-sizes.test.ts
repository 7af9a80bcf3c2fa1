// Moves, long files, and the red flags on code that is usual in parsers and interpreters.
import { expect, it } from "vitest";
import { assert } from "../../../src/core/kernel.ts";
import { treeAfterEdits } from "../../../src/core/patch/apply.ts";
import { writeEdits } from "../../../src/core/patch/format.ts";
import type { Tree } from "../../../src/core/tree.ts";
import { pathAt, treeOf } from "../../core/patch/trees.ts";
import { ask, coding, fenced, source, suite, workplace } from "./workplace.ts";

it("moves a long file with its mode, and counts no line", async () => {
  const entry = { mode: "100755", content: "echo a\n".repeat(500) } as const;
  const tree = treeOf({ "a.sh": entry });
  const move = "@@ a.sh move to tools/b.sh";
  const { answer } = await ask({ ...workplace(), tree }, coding, move);
  expect(answer).toMatchObject({ lines: 0, flags: [] });
  assert(answer.kind === "code", "the move counts");
  expect([...treeAfterEdits(tree, answer.edits)]).toEqual([[pathAt("tools/b.sh"), entry]]);
  expect(writeEdits(answer.edits)).toBe(move);
});

it.each([
  [source, ".github/workflows/a.yml"],
  ["package.json", "a.json"],
  [suite, "src/a.mjs"],
  [source, "src/money.mjs"],
])("applies no half of a refused move from %s to %s", async (from, to) => {
  const place = workplace({ files: { "package.json": "{}" } });
  const { answer, told } = await ask(place, coding, `@@ ${from} move to ${to}`);
  expect(answer.kind).toBe("spoiled");
  expect(told[0]).toContain("No edit is applied.");
});

it("still flags the move of released exports", async () => {
  const { answer } = await ask(workplace(), coding, `@@ ${source} move to src/b.mjs`);
  expect(answer).toMatchObject({ flags: ["api-broken"] });
});

it("flags the exports of a backlog only if its base branch has their file", async () => {
  const [place, move] = [workplace(), `@@ ${source} move to src/b.mjs`];
  const flagsOn = async (base: Tree | null) => {
    const { answer } = await ask(
      { ...place, backlog: { base, limits: [] } },
      coding,
      move,
      "ANSWER as it is",
    );
    return answer.kind === "code" && answer.flags;
  };
  expect(await flagsOn(place.tree)).toEqual(["api-broken"]);
  expect([await flagsOn(treeOf({})), await flagsOn(null)]).toEqual([[], []]);
});

it("raises no flag on a cursor, a token's name or a method named eval", async () => {
  const text = `export class Reader {
  escape() {
    const code = this.text.charCodeAt(this.at++);
    if (code === 98) return "backspace";
    return { token: "left-bracket" };
  }
  eval(node) {
    return node.value;
  }
}`;
  const { answer } = await ask(workplace(), coding, `@@ src/a.mjs new\n${fenced(text)}`);
  expect(answer).toMatchObject({ kind: "code", flags: [] });
});

it.each([
  [{}, 800, { flags: [], warned: [] }],
  [{}, 801, { flags: [], warned: ["large"] }],
  [{ patchLinesMax: 200 }, 201, { flags: ["large"], warned: [] }],
])("with the limits %j, takes a module of %d lines at once", async (limits, lines, marks) => {
  const place = workplace({ unit: { files: ["a.txt"] }, limits });
  const long = `@@ a.txt new\n${fenced(`${"a".repeat(70)}\n`.repeat(lines))}`;
  const { answer, told } = await ask(place, coding, long);
  expect(told).toEqual([]);
  expect(answer).toMatchObject(marks);
  expect("diff" in answer && answer.diff.match(/^\+a{70}$/gmu)).toHaveLength(lines);
});

it.each([
  [{}, []],
  [{ "api-broken": "person" }, ["api-broken"]],
] as const)("follows the settings %j for exports of a new project", async (redFlags, flags) => {
  const usual = workplace({ config: { redFlags } });
  const baseTests = { ...usual.run.baseTests, withoutCode: "it has no code" };
  const place = { ...usual, run: { ...usual.run, baseTests } };
  const move = `@@ ${source} move to src/b.mjs`;
  expect((await ask(place, coding, move, "ANSWER as it is")).answer).toMatchObject({ flags });
});
