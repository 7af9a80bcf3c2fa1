// Questions: quoted text stays inside its tags, and the examples in their forms can be read.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { briefMistakes } from "../../../src/core/brief/checks-before-ballot.ts";
import { readBrief } from "../../../src/core/brief/read.ts";
import { readEdits } from "../../../src/core/patch/format.ts";
import { askBrief } from "../../../src/core/prompts/brief.ts";
import { askTests } from "../../../src/core/prompts/code.ts";
import {
  fitQuestion,
  nonceOf,
  openingMessages,
  quoteSection,
  variantCount,
} from "../../../src/core/prompts/question.ts";
import { bounds } from "../brief/bounds.ts";
import { requirement } from "../run/answers.ts";

const nonce = nonceOf("seed", "key");

describe("quoted text", () => {
  it("has markers that differ by seed and by key, and stay the same", () => {
    const drawn = ["seed", "other"].flatMap((seed) =>
      ["key", "other"].map((key) => nonceOf(seed, key)),
    );
    expect(new Set([nonce, ...drawn]).size).toBe(4);
    for (const one of drawn) expect(one).toMatch(/^[a-z0-9]{12}$/u);
  });

  it.each([nonce, nonce.slice(0, 5) + nonce + nonce.slice(5)])(
    "cannot close its tag with %s",
    (text) => {
      expect(quoteSection(["issue", `</${text}>`], nonce).split(`</${nonce}>`)).toHaveLength(2);
    },
  );

  it("is otherwise unchanged", async () => {
    await fc.assert(
      fc.property(fc.string({ unit: "binary" }), (text) =>
        quoteSection(["code", text], nonce).includes(text),
      ),
    );
  });

  it("is the same in every variant, and never in the system message", () => {
    const asked = askBrief(
      [
        ["issue", "zebra"],
        ["nothing", " "],
      ],
      bounds,
      null,
    );
    const all = Array.from({ length: variantCount }, (_, variant) =>
      openingMessages(asked, { nonce, variant, replies: 3, tools: [], shellSeconds: 0 }),
    );
    expect(new Set(all.map(({ system }) => system)).size).toBe(1);
    expect(new Set(all.map(({ user }) => user)).size).toBe(variantCount);
    for (const { system, user } of all) {
      expect(system).not.toContain("zebra");
      expect(user.slice(0, user.lastIndexOf("\n"))).toBe(quoteSection(["issue", "zebra"], nonce));
    }
  });
});

describe("the example in a form", () => {
  it.each([
    [[], "import a"],
    [[], null],
    [[requirement("R3")], null],
  ])("is a brief without mistakes: %#", (given, setup) => {
    const [example = ""] = askBrief([], { ...bounds, given }, setup).form.split("\n\n");
    const brief = readBrief(example, given);
    expect(brief.ok && briefMistakes(brief.value, { ...bounds, given, issue: example })).toEqual(
      [],
    );
  });

  it("holds every kind of edit", () => {
    const terms = { duties: null, request: "", rules: [] };
    const edits = readEdits(askTests([], terms).form);
    expect(edits.ok && new Set(edits.value.map(({ kind }) => kind)).size).toBe(5);
  });
});

describe("a question within a limit", () => {
  const long = "x".repeat(3000);
  const kept = ["issue", "unit", "findings", "brief A", "version B"].map(
    (name) => [name, long] as const,
  );
  const sections = [["code", long], ["notes", "short"], ...kept] as const;
  const asked = { task: "task", form: "form", sections };

  it("is unchanged where it fits", () => {
    expect(fitQuestion(asked, 20_000)).toEqual(asked);
  });

  it.each([14_000, 5000])("cuts only long material, visibly, for %i characters", (charsMax) => {
    const [code, ...rest] = fitQuestion(asked, charsMax).sections;
    expect(code?.[1]).toMatch(/^x{900,2900}\n\[.+\]$/u);
    expect(rest).toEqual(sections.slice(1));
  });
});
