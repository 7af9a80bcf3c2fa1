// Ballots as models write them: no approval, fault or objection may get lost.
import { describe, expect, it } from "vitest";
import type { Finding } from "../../../src/core/election/election.ts";
import { askResultBallot, readResultBallot } from "../../../src/core/prompts/ballot.ts";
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

describe("a ballot on results", () => {
  const findings = Array.from({ length: 9 }, (_, i): Finding => {
    return { kind: "version", id: `${i + 1}`, versions: [], required: i < 2 };
  });
  const read = (text: string) => {
    const marks = readResultBallot(text, findings);
    return marks.ok
      ? marks.value.map((one) => `${one.finding} ${one.verdict} ${one.why}`.trim())
      : null;
  };

  it.each([
    "fine: 1 2",
    "Fine: 1–2.",
    "- **fine**: [1], [2]",
    "fine: 1 and 2",
    "fine: 1-2\nmisses: none\nopen:",
  ])("reads %j", (text) => {
    expect(read(text)).toEqual(["1 fine", "2 fine"]);
  });

  it.each([
    "breaks: 3 4 - 0 is lost",
    "breaks: 3 and 4: 0 is lost",
    "breaks: #3, #4 — 0 is lost",
    "breaks: 3 - 0 is lost\n4 - 0 is lost",
    "breaks:\n- 3: 0 is lost\n  - [4] - 0 is lost",
    "breaks: 3 - 0 is lost; 4: 0 is lost",
  ])("lets the objections in %j prevail", (text) => {
    expect(read(`${text}\nfine: 1-4`)?.slice(2)).toEqual([
      "3 breaks 0 is lost",
      "4 breaks 0 is lost",
    ]);
  });

  it("keeps the sign of a number that begins a reason", () => {
    expect(read("fine: 1\nmisses: 2 - -3 is wanted")?.[1]).toBe("2 misses -3 is wanted");
  });

  it.each([
    "Looks good.",
    "fine: 1",
    "fine: 0-2",
    "fine: 1-10",
    "fine: 1 2\nbreaks: version B drops null",
  ])("is asked for again after %j", (text) => {
    expect(read(text)).toBeNull();
  });

  it("must say of a failing test whether it is right, and not pass over it in a range", () => {
    const about = { suite: "s", name: "keeps 0", error: "1 != 0" };
    const all: Finding[] = [
      ...findings.slice(0, 1),
      { kind: "case", id: "2", versions: [], required: true, ...about },
    ];
    expect(readResultBallot("asked: 1-2", all)).toEqual({
      ok: false,
      error: expect.stringMatching(/^Finding 2 is a failing test/u),
    });
    expect(readResultBallot("asked: 1-2\nfine: 2 - 0 may change", all).ok).toBe(true);
  });

  it("gives each version its place in an order that names them all", () => {
    const three = findings.slice(0, 3);
    const placesIn = (order: string) => {
      const marks = readResultBallot(`fine: 1\nbreaks: 2 - it hangs\norder: ${order}`, three);
      return marks.ok && marks.value.map(({ verdict, place }) => `${verdict} ${place}`);
    };
    expect(placesIn("[3] > [1] > [2] - 3 is in 1 place")).toEqual(["fine 2", "breaks 3", "fine 1"]);
    expect(placesIn("3 1")).toEqual(["fine undefined", "breaks undefined"]);
  });

  it("may be its form's example", () => {
    const task = {
      role: "review",
      round: 0,
      n: 0,
      versions: [],
      suites: [],
      scripts: [],
      findings,
    } as const;
    expect(read(example(askResultBallot([], task)))).not.toBeNull();
  });
});

it("gives each finding less room where there are many", () => {
  const sizeOfEach = (length: number): number => {
    const findings = Array.from({ length }, (_, i): Finding => {
      const row = { row: `${i}`, script: 1, input: "f()", today: "0", result: "x".repeat(900) };
      return { kind: "result", id: `${i}`, versions: [], required: true, ...row };
    });
    const task = { role: "review", round: 0, n: 0, versions: [], suites: [], scripts: [] } as const;
    return askResultBallot([], { ...task, findings }).sections.join().length / length;
  };
  expect(sizeOfEach(200)).toBeLessThan(sizeOfEach(20) / 2);
});

function findingsText(...results: readonly (readonly [number, string, string])[]) {
  const findings = results.map(([script, version, result]): Finding => {
    const row = { row: "r", script, input: "label", today: "", result };
    return { kind: "result", id: result, versions: [version], required: true, ...row };
  });
  const task = { role: "review", round: 0, n: 0, versions: [], suites: [], scripts: [] } as const;
  return askResultBallot([], { ...task, findings }).sections.join();
}

it("separates two scripts' calls that share a label", () => {
  expect(findingsText([1, "a", "x"], [2, "a", "y"])).toContain("in a later script) label\n  [2]");
  expect(findingsText([1, "a", "x"], [1, "b", "y"])).not.toContain("later script");
});

it("escapes invisible characters in results", () => {
  expect(findingsText([1, "a", "é \u007f\u2028\u{10ffff}"])).toContain(
    "é \\u007f\\u2028\\u{10ffff}",
  );
});
