// Design notes: how a brief states them, who reads them, and how a later brief replaces one.
import { expect, it } from "vitest";
import type { Brief } from "../../../src/core/brief/brief.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import { briefText } from "../../../src/core/brief/text.ts";
import { assert } from "../../../src/core/kernel.ts";
import { briefMarkdown } from "../../../src/core/report/brief.ts";
import { releaseDependents } from "../../../src/core/run/unit/plan.ts";
import type { UnitState } from "../../../src/core/run/unit/state.ts";
import type { ParentRun } from "../../../src/features/child-runs/run/event.ts";
import { addDesign, designOf, replacedDesign } from "../../../src/features/modules/run.ts";
import { line, opened, planOf, unit } from "../../core/run/facts.ts";

const errors = { topic: "errors", says: "Throw ParseError." };
const tests = { topic: "tests", says: "Tables of cases." };
const results = { topic: "errors", says: "Return a result." };

function read(text: string): Extract<Brief, { kind: "change" }> {
  const brief = readBrief(text, []);
  assert(brief.ok && brief.value.kind === "change", "the brief is a change");
  return brief.value;
}

it.each([
  "design: errors => Throw ParseError.\ndesign: Tests => Tables of cases.",
  "**design:**\n- errors => Throw ParseError.\n- tests => Tables of cases.",
  "design: errors=>Throw ParseError.\n  tests=>Tables of cases.",
])("reads one note for each topic: %j", (text) => {
  const brief = read(`${text}\nunit: A\nfiles: a.js`);
  expect(brief.design).toEqual([errors, tests]);
  expect(briefText(brief)).toContain("errors => Throw ParseError.\ntests => Tables of cases.");
});

it("loses nothing of notes with the same topic or a long one", () => {
  const [stack, memory] = ["on the operand stack", "in linear memory and tables"].map(
    (where) => `how values are represented ${where}`,
  );
  const lines = [
    "errors => Throw.",
    `${stack} => Words.`,
    `${memory} => Bytes.`,
    "errors => Once.",
  ];
  const text = lines.join("\ndesign: ");
  expect(read(`design: ${text}\nunit: A\nfiles: a.js`).design).toEqual([
    { topic: "errors", says: "Throw.\nOnce." },
    { topic: stack, says: "Words." },
    { topic: memory, says: "Bytes." },
  ]);
});

it("leaves a sentence that begins with the word in the unit's description", () => {
  const brief = read("unit: A\ndoes: Add f.\nDesign: as simple as possible\nfiles: a.js");
  expect(brief.design).toBeUndefined();
  expect(brief.units[0]?.does).toContain("as simple as possible");
});

it("passes up only the notes that a part replaced, once it is merged", () => {
  const begun = opened(planOf(unit("u1"), unit("u2", ["u1"])));
  const top = { ...begun, plan: addDesign(begun.plan, [errors, tests]) };
  const own = { topic: "tokens", says: "Plain objects." };
  const child = {
    ...begun,
    started: { ...begun.started, parent: { design: designOf(top) } as ParentRun },
    plan: addDesign(begun.plan, [own, results]),
  };
  expect(designOf(child)).toEqual([results, tests, own]);
  const state = { phase: { kind: "merged" }, child: { view: replacedDesign(child) } } as UnitState;
  const after = releaseDependents({ ...top, units: top.units.with(0, state) }, 0, line);
  expect(designOf(after)).toEqual([results, tests]);
  expect(briefMarkdown(after, 5000)).toContain("**Design**\n- errors: Return a result.");
});
