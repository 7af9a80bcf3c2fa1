// The editor's text is checked by the numbers of its facts, and shows only Quorum's results.
import { expect, it } from "vitest";
import { inTerminal, onGitHub } from "../../../src/core/report/medium.ts";
import { readDescription, type Fact } from "../../../src/core/editor/model/description.ts";
import { describerQuestion } from "../../../src/core/editor/prompts.ts";
import { descriptionText } from "../../../src/core/editor/report.ts";

const facts: readonly Fact[] = [
  {
    kind: "change",
    key: "a",
    says: "",
    call: { input: "run(1)", setup: ["const run = (n) => f(n);"], before: "1", after: "a | b" },
  },
  { kind: "limit", key: "b", says: "Days are refused." },
  { kind: "rare", key: "c", says: "Huge numbers overflow." },
  { kind: "call", key: "d", says: "", call: { input: "g()", setup: [], after: "[]" } },
];
const read = (answer: string) => readDescription(answer, facts);
const shown = (answer: string): string => descriptionText(read(answer).text, onGitHub);
const noFlaws = {
  missing: [],
  repeated: [],
  unknown: [],
  unfolded: [],
  obscure: [],
  hasOwnTable: false,
};

it("shows the editor each helper of the calls once", () => {
  const { sections } = describerQuestion([], [...facts, ...facts], 100);
  expect(sections.at(-1)?.[1]).toBe("const run = (n) => f(n);");
});

it("shows the editor where today's result differs from the new one", () => {
  const page = (middle: string) => `${"a".repeat(500)}${middle}${"z".repeat(500)}`;
  const call = { input: "f()", setup: [], before: page("OLD"), after: page("NEW") };
  const { sections } = describerQuestion([], [{ kind: "change", key: "", says: "", call }], 100);
  expect(sections[0]?.[1]).toMatch(/before: .*OLD.* now: .*NEW/u);
});

it.each([
  ["- **It breaks.** [F1]", "- **It breaks.**"],
  ["- **Days break.** [F2]", "- Days break."],
  ["- **Numbers break** in `f(**a, **b)` [F3]", "- Numbers break in `f(**a, **b)`"],
  ["**All breaks.**", "All breaks."],
  ["Keep: the F1 key.", "Keep: the F1 key."],
])("leaves only a confirmed change in bold: %j", (answer, text) => {
  expect(shown(answer)).toBe(text);
});

it("takes the citations out, and knows which facts are told", () => {
  expect(read("It changes [F1, F2]. That is all.")).toEqual({
    text: { parts: ["It changes. That is all."], told: ["a", "b"] },
    flaws: noFlaws,
  });
});

it.each([
  ["It changes [F1].", { missing: [2] }],
  ["It is limited [F2].\n[F1]", { missing: [1] }],
  ["It changes [F1 F2].\nAgain [F2].", { repeated: [2] }],
  ["It changes [F1 F2 F9].", { unknown: [9] }],
  ["It changes [F1].\ncovered: F2, F3", {}],
  ["It is limited [F2].\ncovered: F1", { missing: [1] }],
  ["It is limited [F2].\nrow F1: `f(1)`", {}],
  ["It is limited [F2].\nrow F1: `run(1)`", { missing: [1], obscure: [1] }],
  ["It changes [F1 F2].\n- Big numbers break [F3].", { unfolded: [3] }],
  ["It reads `list[F1]` [F2].\n```\nlist[F1]\n```", { missing: [1] }],
])("finds the flaws of %j", (answer, flaws) => {
  expect(read(answer).flaws).toEqual({ ...noFlaws, ...flaws });
});

it("fills a table with the results that Quorum has seen", () => {
  expect(
    shown(
      "First.\nrow F1: `f(1)` for @octo\n**row F4:** `other()`\nrow F4: `g()`\n" +
        "row F2: no call\n\nLast.",
    ),
  ).toBe(
    [
      "First.\n",
      "| Call | Before | After |",
      "| --- | --- | --- |",
      "| `f(1)` for @&#8203;octo | `1` | <code>a &#x7c; b</code> |",
      "| `g()` | – | `[]` |\n",
      "Last.",
    ].join("\n"),
  );
});

it("shows words in place of a call that needs a helper", () => {
  expect(shown("row F1: run(1)\nrow F1: Open it twice")).toMatch(/--- \|\n\| Open it twice \|.*$/u);
});

it("drops a table of the editor's own", () => {
  const answer = "First [F1 F2].\n| Call | Result |\n|---|---|\n| `f(1)` | `7` |";
  expect([shown(answer), read(answer).flaws.hasOwnTable]).toEqual(["First.", true]);
});

it("keeps a block of code as it was written", () => {
  const block = "```md\n<!-- toc -->\n\n| a [F1] |\nrow F1: x\ncovered: F2\n```";
  expect(shown(`Use it so:\n\n${block}`)).toBe(`Use it so:\n\n${block}`);
});

it("lets no control character reach a terminal", () => {
  expect(descriptionText(read("It is \u001b[2Jnew.").text, inTerminal)).not.toContain("\u001b");
});

function rowOf(results: { readonly before?: string; readonly after: string }) {
  const call = { input: "f()", setup: [], ...results };
  return readDescription("row F1: f()", [{ kind: "call", key: "", says: "", call }]);
}

it.each([String.raw`prints "  \"ready\": 3,\n  \"starting\": 2,\n"`, "x".repeat(81)])(
  "drops a row whose result is %s, and tells the editor",
  (after) => {
    expect(rowOf({ after })).toMatchObject({ text: { parts: [] }, flaws: { obscure: [1] } });
  },
);

it.each(["'-'", "usage: tool [-h]", "error: unknown option '--all'"])(
  "shows no earlier result that says as little as %s",
  (before) => {
    expect(rowOf({ before, after: "3" }).text.parts).toEqual([[{ label: "f()", after: "3" }]]);
  },
);
