// Readings, outlines, the sections of a brief, and citations in test names.
import { describe, expect, it } from "vitest";
import { readBrief, refsIn } from "../../../src/core/brief/read.ts";
import { readingAssignment } from "../../../src/features/specification/engine.ts";
import { assert } from "../../../src/core/kernel.ts";
import { planMistakes, withIssues } from "../../../src/features/specification/model/issues.ts";
import { lookUpSections, outlineText } from "../../../src/features/specification/model/outline.ts";
import {
  requirementsCitedIn,
  sectionsNamed,
  sectionsText,
  type SpecSection,
} from "../../../src/features/specification/model/section.ts";
import { readReadings, wholeReading } from "../../../src/features/specification/prompts.ts";
import { opened, planOf, unit } from "../../core/run/facts.ts";

function section(id: string): SpecSection {
  const unread = { id, title: "Title", path: "a.md", line: 1, text: "Months have two digits." };
  return { ...unread, reading: wholeReading(unread) };
}
const all = ["1", "1.1", "1.2", "2", "10"].map(section);

it("a requirement with an invented quote gives way to one for the whole section", () => {
  const text = "section: [§1]\nmust: A\nquote: two digits\nmust: B\nquote: three\nexamples: yes";
  const { readings, problems } = readReadings(text, all);
  expect(problems).toEqual(['§1 does not contain the quote for "B"']);
  expect(readings).toMatchObject([
    { requirements: [{ id: "1a", says: "A" }, { quote: "" }, { id: "1c", examples: true }] },
  ]);
});

it("a reader keeps the sections of its first reply through a restart", async () => {
  const task = { role: "reading", ids: ["1", "2"] };
  const run = { ...opened(planOf(unit("u1"))), features: { specification: { sections: all } } };
  const open = () => readingAssignment(task as never, { run } as never);
  const reply = (id: string) => ({ body: `section: §${id}\nmust: A\nquote: two digits` }) as never;
  const [first, resumed] = [open(), open()];
  await first.check(reply("1"));
  Object.assign(resumed.memory?.["read"] ?? {}, JSON.parse(JSON.stringify(first.memory)).read);
  const { answer } = await resumed.check(reply("2"));
  expect(answer).toMatchObject({ sections: [{ id: "1" }, { id: "2" }] });
});

it.each([(i: number) => `${i}`, (i: number) => `1.${i}`, (i: number) => `${i >> 6}.${i}`])(
  "an outline fits, and its ids reach every section (%#)",
  (idOf) => {
    const many = Array.from({ length: 2000 }, (_, i) => section(idOf(i)));
    const text = outlineText(many, 4000);
    expect(text.length).toBeLessThanOrEqual(4000);
    expect(sectionsNamed(many, text.match(/^\S+/gmu) ?? [])).toHaveLength(2000);
    expect(lookUpSections(["READ §1"], many, 1000).length).toBeLessThan(1100);
  },
);

it("a section that is cut names its place for an agent with a shell", () => {
  const long = { ...section("2"), line: 70, text: "Days too. ".repeat(100) };
  expect(sectionsText([section("1"), long], 400)).toMatch(
    /^\[§1\]\nMonths have two digits\.\n\n[^]*\[cut; READ §2, or see a\.md:70\]$/u,
  );
});

it("ids are read as agents write them", () => {
  expect(refsIn("§2.3 (Names, 7), `A.1`, 4 – 6 and d2.x1.")).toEqual([
    "2.3",
    "A.1",
    "4-6",
    "d2.x1",
  ]);
});

describe("a plan", () => {
  const bounds = { all, issue: "", charsMax: 50, issuesMax: 100 };
  function planOf(text: string) {
    const brief = readBrief(text, [], true);
    assert(brief.ok && brief.value.kind === "change", "the plan can be read");
    return brief.value;
  }
  const mistakes = (lines: string) =>
    planMistakes(withIssues(planOf(`part: A\ndoes: B\n${lines}`), bounds), bounds).join();

  it.each([
    ["sections: 1.1-2\nunassigned: 10 => no code", /^$/u],
    ["sections: 1", /No issue has the sections 2, 10\./u],
    ["sections: 1, 2\nunassigned: 10", /No issue has the sections 10\./u],
    ["sections: 3", /no section 3/u],
    ["sections: 1-10", /115 chars/u],
    ["sections: 1.1-10", /with introductions: 1 \(23\), 1\.1/u],
  ])("accounts for every section: %j", (lines, expected) => {
    expect(mistakes(lines)).toMatch(expected);
  });

  it("for a split issue keeps all its sections", () => {
    const [split] = planOf("part: A\nsections: 1").units;
    const parts = planOf("part: B\ndoes: C\nsections: 1.1\nunassigned: 1.2 => hard");
    expect(planMistakes(parts, { ...bounds, ...(split && { split }) }).join()).toContain(
      "sections 1.2.",
    );
  });

  it("tests a section once, also if several issues name it or its subsections", () => {
    const plan = planOf(
      "part: A\nsections: 10, 1.2\n\npart: B\nsections: 2, 1\n\npart: C\nsections: 1.1",
    );
    const tests = withIssues(plan, bounds).units.filter(({ newIssue }) => newIssue === "tests");
    expect(tests.map(({ sections }) => sections)).toEqual([
      ["1", "1.1", "1.2"],
      ["2", "10"],
    ]);
  });
});

it.each([
  ["a > b (spec 2.3a, 2.3.10b) > c", ["2.3a", "2.3.10b"]],
  ["test_month_spec_2_3a_4b[13]", ["2.3a", "4b"]],
  ["x (spec A.1c, spec d2.3.p2a, Ba)", ["a.1c", "d2.3.p2a", "ba"]],
  ["special cases of spec 2.3 in a.spec.ts", []],
])("%j cites %j", (name, ids) => {
  expect(requirementsCitedIn(name)).toEqual(ids);
});
